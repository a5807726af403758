package dev.anachron.engine.transport;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.loop.EventLoop;
import dev.anachron.engine.process.LifeCycle;
import dev.anachron.engine.process.Processes;
import dev.anachron.engine.process.SimProcess;
import dev.anachron.engine.recording.FaultCounters;
import dev.anachron.network.Network;
import dev.anachron.spi.internal.Heartbeats.Silent;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Computes which nodes a listener no longer hears, and for how long, without simulating heartbeats.
 * Heartbeats may pass through other nodes, so a node is silent only since its last path to the
 * listener broke.
 */
record Silences(Network network, Processes processes, EventLoop loop) {
    List<Silent> at(NodeId listener, List<NodeId> nodes) {
        long[] brokenNanos = new long[nodes.size()];
        List<Integer> cutOff = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            brokenNanos[i] = brokenNanos(listener, nodes.get(i));
            if (brokenNanos[i] != SimTime.NEVER) {
                cutOff.add(i);
            }
        }
        if (!cutOff.isEmpty() && network.hasRules()) {
            findDetours(nodes, brokenNanos, cutOff);
        }
        long startedNanos = processes.get(listener).life.startedNanos();
        List<Silent> silent = new ArrayList<>();
        for (int i : cutOff) {
            if (brokenNanos[i] != SimTime.NEVER) {
                long nanos = loop.nowNanos() - Math.max(brokenNanos[i], startedNanos);
                NodeId node = nodes.get(i);
                boolean sinceStart = brokenNanos[i] < startedNanos;
                silent.add(new Silent(node, nanos, sinceStart, hasReset(node, listener)));
            }
        }
        return silent;
    }

    /** The faults that stop a silent node, or that break its direct link or a detour. */
    Set<Integer> causes(NodeId listener, NodeId silent) {
        Set<Integer> faults = new TreeSet<>();
        addBreaking(listener, silent, faults);
        if (!processes.get(silent).life.isStopped()) {
            for (SimProcess via : processes.all()) {
                if (via.party.isNode() && !via.id.equals(listener) && !via.id.equals(silent)) {
                    addBreaking(listener, via.id, faults);
                    addBreaking(via.id, silent, faults);
                }
            }
        }
        faults.remove(FaultCounters.NOBODY);
        return faults;
    }

    private void addBreaking(NodeId from, NodeId to, Set<Integer> faults) {
        LifeCycle life = processes.get(to).life;
        life.downBy.forEach(faults::add);
        life.pausedBy.forEach(faults::add);
        faults.addAll(network.cutters(from, to));
    }

    /**
     * Whether the listener got a TCP reset from a crashed node. The reset is lost if the link was
     * cut before the crash.
     */
    private boolean hasReset(NodeId node, NodeId listener) {
        LifeCycle life = processes.get(node).life;
        return life.refusesConnections && life.stoppedNanos() < network.cutNanos(node, listener);
    }

    /**
     * For each node whose direct link is broken, finds the path through other nodes that broke
     * last, and stores that time in {@code brokenNanos}.
     */
    private void findDetours(List<NodeId> nodes, long[] brokenNanos, List<Integer> cutOff) {
        boolean changed = true;
        while (changed) {
            changed = false;
            for (int to : cutOff) {
                for (int via = 0; via < nodes.size(); via++) {
                    if (brokenNanos[via] > brokenNanos[to]) {
                        long detourNanos = Math.min(
                                brokenNanos[via], brokenNanos(nodes.get(via), nodes.get(to)));
                        changed |= detourNanos > brokenNanos[to];
                        brokenNanos[to] = Math.max(brokenNanos[to], detourNanos);
                    }
                }
            }
        }
    }

    /**
     * When {@code to} stopped or the link was cut in either direction, since gossip needs both;
     * {@code NEVER} if the link works.
     */
    private long brokenNanos(NodeId from, NodeId to) {
        return from.equals(to)
                ? SimTime.NEVER
                : Math.min(
                        processes.get(to).life.stoppedNanos(),
                        Math.min(network.cutNanos(from, to), network.cutNanos(to, from)));
    }
}
