package dev.anachron.picture.view.chart.state;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.base.VersionNotation;
import dev.anachron.picture.model.Role;
import dev.anachron.player.StatesAtMoment;
import dev.anachron.player.StatesAtMoment.Held;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The version of each object on each node, and its hints.
 *
 * @param stills those of all variants, which share their columns
 * @param siblings whether the store keeps concurrent versions, whose numbers then order nothing
 */
record ObjectBoard(List<StatesAtMoment> stills, VersionNotation notation, boolean siblings)
        implements Board {
    private static final String HINTS = "hints for ";
    private static final String VERSION = "version of ";

    private record Column(String object, boolean hint) {}

    @Override
    public String legend() {
        return siblings
                ? "framed: it has the versions of all nodes"
                : "framed: as new as any other node's";
    }

    @Override
    public String key() {
        boolean spelled = notation.isTime()
                || stills.stream()
                        .allMatch(still -> still.objects().keySet().stream()
                                .allMatch(object -> isOnCards(still, object)));
        return spelled ? "below a value is its version" : "2@1 means version 2, given by node 1";
    }

    @Override
    public List<Tile> tiles(StatesAtMoment still, NodeId node, int columns) {
        List<Tile> tiles = new ArrayList<>();
        List<Column> chosen = chosen(still, columns);
        for (Column column : chosen) {
            SortedMap<NodeId, Held> holders =
                    (column.hint ? still.hints() : still.objects()).get(column.object);
            Held held = holders == null ? null : holders.get(node);
            if (holders == null
                    || held == null
                    || (column.hint && held.versions().count() == 0)) {
                continue;
            }
            int at = chosen.indexOf(column);
            String mark =
                    column.object + " = " + (held.versions().count() == 0 ? "–" : held.value());
            String versions = isOnCards(still, column.object)
                    ? still.field(node, VERSION + column.object)
                    : held.versions().text(notation);
            if (column.hint) {
                tiles.add(new Tile(
                        at, Role.READ, "kept for another node", mark, hint(still, node), false));
            } else if (isNewest(held, holders)) {
                tiles.add(new Tile(
                        at,
                        Role.UPDATE,
                        siblings ? "all versions" : "the newest version",
                        mark,
                        versions,
                        true));
            } else {
                tiles.add(new Tile(
                        at,
                        Role.DOWN,
                        siblings
                                ? "another node has a version that is not here"
                                : "another version, or none",
                        mark,
                        versions,
                        false));
            }
        }
        return tiles;
    }

    /** Only cards have vectors. One column has one notation, so all its nodes need them. */
    private static boolean isOnCards(StatesAtMoment still, String object) {
        return still.objects().getOrDefault(object, new TreeMap<>()).entrySet().stream()
                .allMatch(own -> own.getValue().versions().count() == 0
                        || !still.field(own.getKey(), VERSION + object).isEmpty());
    }

    /** The card names the nodes for which hints are kept, but not for which object. */
    private static String hint(StatesAtMoment still, NodeId node) {
        List<String> homes = still.details(node).keySet().stream()
                .filter(name -> name.startsWith(HINTS))
                .toList();
        return homes.size() == 1 ? "hint for " + homes.get(0).substring(HINTS.length()) : "hint";
    }

    /** The objects to show at this moment. Those on which nodes disagree come first, and then hints. */
    private List<Column> chosen(StatesAtMoment still, int columns) {
        List<StatesAtMoment> now =
                stills.stream().filter(one -> one.atNanos() == still.atNanos()).toList();
        Stream<Column> hints = now.stream()
                .flatMap(one -> one.hints().entrySet().stream())
                .filter(hint -> hint.getValue().values().stream()
                        .anyMatch(held -> held.versions().count() > 0))
                .map(hint -> new Column(hint.getKey(), true));
        return Stream.of(objects(now, false), hints, objects(now, true))
                .flatMap(some -> some)
                .distinct()
                .limit(columns)
                .sorted(Comparator.comparing(Column::hint).thenComparing(Column::object))
                .toList();
    }

    private static Stream<Column> objects(List<StatesAtMoment> now, boolean agreed) {
        return now.stream()
                .flatMap(one -> one.objects().entrySet().stream())
                .filter(object -> agreed(object.getValue()) == agreed)
                .map(object -> new Column(object.getKey(), false));
    }

    private static boolean agreed(SortedMap<NodeId, Held> holders) {
        return holders.values().stream().map(Held::versions).distinct().count() == 1;
    }

    private boolean isNewest(Held held, SortedMap<NodeId, Held> holders) {
        Set<Version> own = new TreeSet<>(held.versions().versions());
        return holders.values().stream()
                .map(Held::versions)
                .allMatch(other -> siblings
                        ? own.containsAll(other.versions())
                                && other.count() <= held.versions().count()
                        : other.newest().compareTo(held.versions().newest()) <= 0);
    }
}
