package dev.anachron.picture.view.chart.state;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.picture.model.Role;
import dev.anachron.player.StatesAtMoment;
import dev.anachron.player.StatesAtMoment.Entry;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Makes the tiles for a node's log: its last entries or, if the logs differ somewhere, the entries
 * around the first difference.
 *
 * @param stills the states of all variants, which share their columns
 * @param parting for each node, the first index at which the logs of its shard differ between nodes
 *     or moments; 0 if there is none
 */
record LogBoard(List<StatesAtMoment> stills, Shards shards, Map<NodeId, Long> parting)
        implements Board {
    /** Darker than the tiles of roles, and unlike the colour of any term. */
    private static final Role SNAPSHOT = Role.UPDATE;

    static LogBoard of(List<StatesAtMoment> stills, Shards shards) {
        Map<NodeId, Long> parting = new LinkedHashMap<>();
        stills.stream()
                .flatMap(still -> still.logs().keySet().stream())
                .distinct()
                .forEach(node -> parting.put(node, parting(node, stills, shards)));
        return new LogBoard(stills, shards, parting);
    }

    private static long parting(NodeId node, List<StatesAtMoment> stills, Shards shards) {
        SortedMap<Long, Long> terms = new TreeMap<>();
        SortedSet<Long> parted = new TreeSet<>();
        for (StatesAtMoment still : stills) {
            still.logs().forEach((other, log) -> {
                if (shards.together(node, other)) {
                    log.forEach((slot, entry) -> {
                        Long before = terms.putIfAbsent(slot, entry.term());
                        if (before != null && before != entry.term()) {
                            parted.add(slot);
                        }
                    });
                }
            });
        }
        return parted.isEmpty() ? 0 : parted.first();
    }

    @Override
    public String legend() {
        return "framed: the node knows it to be committed";
    }

    @Override
    public String key() {
        boolean ownIds = stills.stream()
                .flatMap(still -> still.logs().values().stream())
                .flatMap(log -> log.values().stream())
                .anyMatch(entry -> !entry.label().id().isEmpty());
        String era = stills.getFirst().eras().values().stream()
                .findFirst()
                .orElse("term")
                .split(" ", 2)[0];
        return ownIds ? "" : "each entry shows index@" + era;
    }

    @Override
    public List<Tile> tiles(StatesAtMoment still, NodeId node, int columns) {
        SortedMap<Long, Entry> log = still.logs().getOrDefault(node, new TreeMap<>());
        long firstDifference = parting.getOrDefault(node, 0L);
        long firstOfTail = lastIndex(still, node) - columns + 1;
        long first = Math.max(
                1, firstDifference > 0 ? Math.min(firstDifference - 2, firstOfTail) : firstOfTail);
        long snapshot = still.snapshot(node);
        List<Tile> tiles = new ArrayList<>();
        for (long slot = first; slot <= snapshot && slot < first + columns; slot++) {
            int at = (int) (slot - first);
            boolean committed = slot <= still.committed(node);
            tiles.add(new Tile(at, SNAPSHOT, "in a snapshot", "" + slot, "snapshot", committed));
        }
        SortedMap<Long, Entry> shown = log.subMap(first, first + columns);
        shown.forEach((slot, entry) -> {
            String id = entry.label().id();
            String mark = (slot == first && first > 1 ? "← " : "")
                    + (id.isEmpty() ? slot + "@" + entry.term() : id)
                    + (slot.equals(shown.lastKey()) && slot < log.lastKey() ? " →" : "");
            tiles.add(new Tile(
                    (int) (slot - first),
                    Role.coloured(entry.term()), // as on the page
                    "",
                    mark,
                    entry.label().brief(),
                    slot <= still.committed(node)));
        });
        if (tiles.isEmpty() && !log.isEmpty()) {
            log.tailMap(log.lastKey()).forEach((end, entry) -> {
                String version = end + "@" + entry.term();
                tiles.add(new Tile(0, Role.coloured(entry.term()), "", "ends at", version, false));
            });
        } else if (tiles.isEmpty() && snapshot > 0) {
            tiles.add(new Tile(0, SNAPSHOT, "in a snapshot", "ends at", "" + snapshot, false));
        }
        return tiles;
    }

    /** The last index of the longest log in the node's shard at this moment. */
    private long lastIndex(StatesAtMoment still, NodeId node) {
        return stills.stream()
                .filter(moment -> moment.atNanos() == still.atNanos())
                .flatMapToLong(moment -> moment.logs().entrySet().stream()
                        .filter(other -> shards.together(node, other.getKey()))
                        .mapToLong(other -> other.getValue().isEmpty()
                                ? moment.snapshot(other.getKey())
                                : other.getValue().lastKey()))
                .max()
                .orElse(0);
    }
}
