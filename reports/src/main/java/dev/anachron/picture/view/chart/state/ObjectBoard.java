package dev.anachron.picture.view.chart.state;

import dev.anachron.base.NodeId;
import dev.anachron.base.VersionNotation;
import dev.anachron.picture.model.Role;
import dev.anachron.player.HeldVersions;
import dev.anachron.player.StatesAtMoment;
import dev.anachron.player.StatesAtMoment.Held;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes the tiles for a node's objects: the version that it has of each, or the hint that it keeps
 * for another node.
 *
 * @param stills the states of all variants, which share their columns
 * @param siblings whether the store keeps concurrent versions, whose numbers then order nothing
 */
record ObjectBoard(List<StatesAtMoment> stills, VersionNotation notation, boolean siblings)
        implements Board {
    private static final String HINTS = "hints for ";

    @Override
    public String legend() {
        return siblings
                ? "framed: it has the versions of all nodes"
                : "framed: as new as any other node's";
    }

    @Override
    public String key() {
        return notation.isTime() || siblings ? "" : "2@1 means version 2, given by node 1";
    }

    @Override
    public List<Tile> tiles(StatesAtMoment still, NodeId node, int columns) {
        List<Tile> tiles = new ArrayList<>();
        List<String> objects = chosen(still, columns);
        for (String object : objects) {
            int at = objects.indexOf(object);
            Map<NodeId, Held> holders = still.objects().getOrDefault(object, new TreeMap<>());
            Held held = holders.get(node);
            Held hint = still.hints().getOrDefault(object, new TreeMap<>()).get(node);
            String hinted = hint == null || hint.value().isEmpty() ? "" : hint(still, node);
            if (hint != null
                    && !hinted.isEmpty()
                    && (held == null || held.value().isEmpty())) {
                String mark = object + " = " + hint.value();
                tiles.add(new Tile(at, Role.READ, "kept for another node", mark, hinted, false));
            } else if (held != null) {
                boolean empty = held.versions().versions().isEmpty();
                boolean newest = !empty && isNewest(held.versions(), holders);
                String best = siblings ? "all versions" : "the newest version";
                String other = siblings ? "not all versions" : "another version, or none";
                // Version vectors are only in the node's reported fields. Three siblings fit a
                // tile.
                int count = held.versions().count();
                String card =
                        count > 3 ? count + " siblings" : still.field(node, "version of " + object);
                tiles.add(new Tile(
                        at,
                        newest ? Role.UPDATE : Role.DOWN,
                        newest ? best : other,
                        object + " = " + (empty ? "–" : held.value()),
                        (card.isEmpty() ? held.versions().text(notation) : card)
                                + (hinted.isEmpty() ? "" : "; " + hinted),
                        newest));
            }
        }
        return tiles;
    }

    /**
     * The label of a hint. It names the receiver only if there is just one, since nodes do not
     * report which hint is for whom.
     */
    private static String hint(StatesAtMoment still, NodeId node) {
        Set<String> homes = still.details(node).keySet();
        homes.removeIf(name -> !name.startsWith(HINTS));
        return homes.size() == 1 ? homes.iterator().next().replace(HINTS, "hint for ") : "hint";
    }

    /** The objects to show. Those on which nodes disagree come first. */
    private List<String> chosen(StatesAtMoment still, int columns) {
        return stills.stream()
                .filter(moment -> moment.atNanos() == still.atNanos())
                .flatMap(moment -> Stream.of(moment.objects(), moment.hints()))
                .flatMap(objects -> objects.entrySet().stream())
                .sorted(Comparator.comparing(object -> agreed(object.getValue())))
                .map(Map.Entry::getKey)
                .distinct()
                .limit(columns)
                .sorted()
                .toList();
    }

    private static boolean agreed(SortedMap<NodeId, Held> holders) {
        return holders.values().stream().map(Held::versions).distinct().count() == 1;
    }

    private boolean isNewest(HeldVersions versions, Map<NodeId, Held> holders) {
        return holders.values().stream()
                .map(Held::versions)
                .allMatch(other -> siblings
                        ? other.count() <= versions.count()
                                && versions.versions().containsAll(other.versions())
                        : other.newest().compareTo(versions.newest()) <= 0);
    }
}
