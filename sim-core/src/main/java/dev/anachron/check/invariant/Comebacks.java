package dev.anachron.check.invariant;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The versions that nodes of a store without a leader found on their disks when they started again.
 * The versions were on the disk since the crash, so a checker can look them up here when it comes
 * to the crash.
 */
final class Comebacks {
    private final SortedMap<NodeId, List<ReportedState>> byNode = new TreeMap<>();

    /**
     * The versions on a disk.
     *
     * @param noted whether the trace has them again, as facts that the node noted when it started
     */
    record Found(List<Fact.Stored> versions, boolean noted) {}

    private static final class ReportedState {
        final List<Fact.Stored> facts = new ArrayList<>();
        /** When the node reported these versions; -1 before. */
        long atNanos = -1;

        boolean noted = true;
        boolean complete;

        ReportedState(ProcessChanged restarted) {
            List<Fact.Stored> found = restarted.found();
            if (found != null) {
                facts.addAll(found);
                atNanos = restarted.atNanos();
                noted = false;
                complete = true;
            }
        }
    }

    Comebacks(Trace trace) {
        trace.events().insights().forEach(this::see);
        trace.aftermath().onDisks().forEach(this::see);
    }

    private void see(Insight event) {
        if (event instanceof ProcessChanged changed) {
            List<ReportedState> all =
                    byNode.computeIfAbsent(changed.node(), _ -> new ArrayList<>());
            if (changed.change() == Change.RESTARTED) {
                all.add(new ReportedState(changed));
            } else if (changed.change() == Change.CRASHED && !all.isEmpty()) {
                all.getLast().complete = true;
            }
        } else if (event instanceof Noted noted && byNode.containsKey(noted.node())) {
            List<ReportedState> all = byNode.get(noted.node());
            if (!all.isEmpty() && !all.getLast().complete) {
                take(noted, all.getLast());
            }
        }
    }

    /**
     * Adds a fact. A node reports all versions at the same instant, before it handles any input.
     */
    private static void take(Noted noted, ReportedState state) {
        if (state.atNanos < 0) {
            state.atNanos = noted.atNanos();
        }
        if (noted.atNanos() > state.atNanos || noted.cause() != TraceEvent.NO_INPUT) {
            state.complete = true;
        } else if (noted.fact() instanceof Fact.Stored stored) {
            state.facts.add(stored);
        }
    }

    /**
     * The versions that a node found on its disk after a crash; null if they are not known.
     *
     * @param crash the number of the node's crash, from 0
     */
    @Nullable
    Found after(NodeId node, int crash) {
        List<ReportedState> all = byNode.getOrDefault(node, List.of());
        for (int i = crash; i < all.size(); i++) {
            // A node may have crashed again before it reported its versions.
            if (all.get(i).atNanos >= 0 || i == all.size() - 1) {
                return new Found(all.get(i).facts, all.get(i).noted);
            }
        }
        return null;
    }
}
