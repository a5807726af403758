package dev.anachron.engine;

import dev.anachron.base.NodeId;
import dev.anachron.client.Router;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Node;
import dev.anachron.storage.Disk;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds out what is on the disks of nodes that are down at the end of a run, or have only just
 * started. Each of these nodes is started from its disk, and the facts that it records are kept.
 * Nothing else that it does takes effect.
 */
final class DiskSearch {
    private final Kernel kernel;
    private final List<Insight> found = new ArrayList<>();
    private final List<Node> nodes = new ArrayList<>();

    /** Searches the disks. The simulation must be over. */
    DiskSearch(Kernel kernel) {
        this.kernel = kernel;
        for (NodeId id : kernel.setup().cluster().nodes()) {
            SimProcess process = kernel.process(id);
            if (process.hasRecovered()) {
                nodes.add(process.node());
            } else {
                search(process);
            }
        }
        nodes.removeIf(Router.class::isInstance);
    }

    /** A restart and the recorded facts of each of these nodes. */
    List<Insight> found() {
        return found;
    }

    /** All nodes of the protocol that run or can be started. */
    List<Node> nodes() {
        return nodes;
    }

    private void search(SimProcess process) {
        long nowNanos = kernel.loop().nowNanos();
        ProcessChanged restarted = new ProcessChanged(nowNanos, process.id, Change.RESTARTED);
        if (!process.isUp() && process.disk.recover() != Disk.NOBODY) {
            found.add(restarted);
            return; // it cannot be read
        }
        Effects effects = new Effects(kernel.lists(), null);
        effects.open(TraceEvent.NO_INPUT);
        try {
            Node node = kernel.create(process);
            List<Fact.Stored> onDisk = node.found();
            node.start(effects);
            nodes.add(node);
            found.add(new ProcessChanged(nowNanos, process.id, Change.RESTARTED, onDisk));
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            found.add(restarted);
            return; // a node that fails when it starts brings nothing back
        }
        for (int i = 0; i < effects.factCount; i++) {
            found.add(new Noted(nowNanos, process.id, effects.lists.facts[i]));
        }
    }
}
