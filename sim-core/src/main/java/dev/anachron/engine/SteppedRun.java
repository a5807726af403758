package dev.anachron.engine;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.Envelope;
import dev.anachron.network.Flight;
import dev.anachron.network.Link;
import dev.anachron.network.LinkRule;
import dev.anachron.network.Network;
import dev.anachron.network.Topology;
import dev.anachron.observation.Observer;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Message;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceStore;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A run whose caller advances its time and adds events from outside. With it, the clients, links
 * and faults of a scenario can act on real servers.
 */
public final class SteppedRun {

    private final Kernel kernel;
    private final TraceStore store;
    private final Map<Topology.Link, Link> links = new LinkedHashMap<>();
    private boolean reached;

    /** Starts the nodes and clients at time 0. */
    public SteppedRun(Setup setup, long seed, TraceStore store, Observer observer) {
        this.store = store;
        this.kernel = new Kernel(setup, seed, true, store);
        kernel.observedBy(observer);
        kernel.start();
    }

    public long nowNanos() {
        return kernel.loop.nowNanos();
    }

    public boolean isOver() {
        return nowNanos() == kernel.setup.durationNanos();
    }

    /** Executes the events up to this instant, or to the end of the run. */
    public void advanceTo(long atNanos) {
        reached = false;
        at(Math.min(atNanos, kernel.setup.durationNanos()), () -> reached = true);
        kernel.loop.runUntil(() -> reached);
    }

    /** Schedules an action; for now if its instant is past. */
    public void at(long atNanos, Runnable action) {
        kernel.loop.at(Math.max(atNanos, nowNanos()), "an event from outside", action);
    }

    /** Gives a node a message without a network. It is lost if the node is down. */
    public void deliver(NodeId node, Message message) {
        kernel.transport.deliverLocally(kernel.processes.get(node), message);
    }

    /**
     * How long a message would travel now; {@link SimTime#NEVER} if a fault would lose or hold it.
     */
    public long transitNanos(NodeId from, NodeId to, Message message) {
        Link link = links.computeIfAbsent(
                new Topology.Link(from, to), _ -> kernel.transport.network.link(from, to));
        Transit transit = new Transit();
        kernel.transport.network.pass(
                new Flight(
                        new Envelope(0, from, to, message, nowNanos(), 0),
                        link.drawLatencyNanos(message)),
                transit);
        return transit.nanos;
    }

    private final class Transit implements Network.Carrier {
        long nanos = SimTime.NEVER;

        @Override
        public void onDecision(Flight flight, DeliveryDecision decision, LinkRule by, int fault) {
            kernel.recorder.faults.count(fault, decision.effect());
        }

        @Override
        public void onPassed(Flight flight) {
            nanos = flight.nanos();
        }
    }

    /** Ends the run at the time that it has reached. */
    public Run finish() {
        return kernel.finish(
                hash -> new Trace(store.events(), hash, kernel.setup.cluster().shards()));
    }
}
