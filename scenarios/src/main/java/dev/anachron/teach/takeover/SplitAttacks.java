package dev.anachron.teach.takeover;

import static dev.anachron.teach.takeover.Offers.TREES;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds attacks on a quorum store: partition the nodes, write on one side and read on the other.
 * For every R + W ≤ N, one of these attacks gives a stale read (Gifford, 1979).
 */
record SplitAttacks(List<NodeId> nodes, long fromNanos) {
    private static final long WRITE_NANOS = SimTime.millis(100);
    private static final long READ_NANOS = SimTime.millis(1100);

    /**
     * A read that repairs needs W nodes in its second round, so the partition may also end this
     * long after the read began.
     */
    private static final List<Long> HEALING_MILLIS = List.of(0L, 2L, 5L, 13L, 32L, 80L, 200L);

    /**
     * Lists the attacks for each number of nodes that get the write. The two steps must ask
     * different nodes.
     */
    List<List<Tree.Mapping>> with(Tree.Mapping write, Tree.Mapping read) {
        List<String> names = new ArrayList<>(nodes.stream().map(NodeId::name).toList());
        names.removeAll(List.of(asked(write), asked(read)));
        names.addFirst(asked(write));
        names.add(asked(read));
        Tree.Mapping timedWrite = write.with(TREES.entry("at", after(WRITE_NANOS)));
        Tree.Mapping timedRead = read.with(TREES.entry("at", after(READ_NANOS)));
        List<List<Tree.Mapping>> attacks = new ArrayList<>();
        for (int size = 1; size < names.size(); size++) {
            List<String> writing = names.subList(0, size);
            List<String> reading = names.subList(size, names.size());
            Tree.Mapping split = TREES.map("at", after(0), "partition", List.of(writing, reading));
            attacks.add(List.of(split, timedWrite, timedRead));
            for (long millis : HEALING_MILLIS) {
                String length = Quantities.durationText(READ_NANOS + SimTime.millis(millis));
                attacks.add(List.of(split.with(TREES.entry("for", length)), timedWrite, timedRead));
            }
        }
        return attacks;
    }

    static String asked(Tree.Mapping step) {
        return Tree.textOf(step.value("asks"));
    }

    private String after(long nanos) {
        return Quantities.durationText(fromNanos + nanos);
    }
}
