package dev.anachron.engine.faults;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.loop.EventLoop;
import dev.anachron.engine.process.Processes;
import dev.anachron.fault.Cue;
import dev.anachron.fault.Trigger;
import dev.anachron.observation.Observer;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.trace.TraceEvent;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Watches the run for the events that faults wait for, such as a restart, and then begins or ends
 * the fault. That is scheduled as a new event, so the handler that triggered it is not interrupted.
 */
final class Triggers implements Observer {

    private final EventLoop loop;
    private final Processes processes;

    private final Map<Cue, List<Waiting>> waiting = new EnumMap<>(Cue.class);

    private static final class Waiting {
        final Trigger trigger;
        final long fromNanos;
        final FaultWorld world;
        final Consumer<NodeId> then;
        long seen;

        Waiting(Trigger trigger, long fromNanos, FaultWorld world, Consumer<NodeId> then) {
            this.trigger = trigger;
            this.fromNanos = fromNanos;
            this.world = world;
            this.then = then;
        }
    }

    Triggers(EventLoop loop, Processes processes) {
        this.loop = loop;
        this.processes = processes;
    }

    /** Plans a fault that has a trigger for its beginning, its end or both. */
    void plan(PlannedFault planned, FaultWorld world) {
        Trigger when = planned.when();
        if (when == null) {
            world.later(planned.atNanos(), () -> strike(planned, world));
        } else {
            await(new Waiting(when, planned.atNanos(), world, node -> {
                world.triggeredBy(node);
                strike(planned, world);
            }));
        }
    }

    private void strike(PlannedFault planned, FaultWorld world) {
        world.strike(planned.fault());
        if (planned.forNanos() != SimTime.NEVER) {
            world.later(planned.forNanos(), world::heal);
        }
        Trigger until = planned.until();
        if (until != null) {
            await(new Waiting(until, loop.nowNanos(), world, node -> world.heal()));
        }
    }

    private void await(Waiting waiter) {
        waiting.computeIfAbsent(waiter.trigger.cue(), _ -> new ArrayList<>()).add(waiter);
    }

    @Override
    public void noted(long atNanos, NodeId party, Fact fact) {
        Cue cue = Cue.of(fact);
        if (cue != null) {
            see(cue, atNanos, party, null);
        }
    }

    @Override
    public void sent(long atNanos, NodeId sender, Message message) {
        see(Cue.SENT, atNanos, sender, message);
    }

    @Override
    public void received(long atNanos, NodeId receiver, Message message) {
        see(Cue.RECEIVED, atNanos, receiver, message);
    }

    @Override
    public void processChanged(
            long atNanos, NodeId party, TraceEvent.ProcessChanged.Change change) {
        if (change == TraceEvent.ProcessChanged.Change.RESTARTED) {
            see(Cue.RESTART, atNanos, party, null);
        }
    }

    private void see(Cue cue, long atNanos, NodeId party, @Nullable Message message) {
        List<Waiting> waiters = waiting.get(cue);
        if (waiters == null || waiters.isEmpty()) {
            return;
        }
        String type = message == null ? null : message.type();
        for (int i = 0; i < waiters.size(); i++) {
            Waiting waiter = waiters.get(i);
            if (atNanos >= waiter.fromNanos
                    && matches(waiter, party, type)
                    && ++waiter.seen == waiter.trigger.nth()) {
                waiters.remove(i--);
                waiter.world.later(waiter.trigger.afterNanos(), () -> waiter.then.accept(party));
            }
        }
    }

    private boolean matches(Waiting waiter, NodeId party, @Nullable String type) {
        Trigger trigger = waiter.trigger;
        return (type == null || trigger.type().equals(type))
                && processes.get(party).party.isNode()
                && (trigger.on().isEmpty() || waiter.world.means(trigger.on(), party));
    }
}
