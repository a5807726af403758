package dev.anachron.search.explore;

import dev.anachron.base.NodeId;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Message;
import dev.anachron.spi.Timer;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;
import dev.anachron.trace.TraceStore;

import java.util.Arrays;
import java.util.List;

/**
 * Builds the first state of the search by replaying a simulated run up to the moment at which the
 * search begins. Clients take part until then, and their messages may arrive later.
 */
final class Prologue {
    private final Space space;
    private final List<NodeId> nodes;
    private final Flights flights = new Flights();
    private final WokenNodes woken;
    private State state;

    Prologue(Space space, Setup setup) {
        this.space = space;
        this.nodes = setup.cluster().nodes();
        this.woken = new WokenNodes(nodes, setup.durationNanos());
        this.state = space.start();
    }

    void follow(Setup setup, long seed) {
        if (setup.durationNanos() > 0) {
            Run run = Simulation.of(setup, seed).into(TraceStore.inMemory()).run();
            for (TraceEvent event : run.trace().events()) {
                if (!woken.skips(event)) {
                    follow(event);
                }
            }
        }
        // Violations before this moment do not count.
        state = new State(0, state.locals, state.envelopes, state.memory, 0, 0, 1);
    }

    State state() {
        return state;
    }

    Flights flights() {
        return flights;
    }

    WokenNodes woken() {
        return woken;
    }

    private void follow(TraceEvent event) {
        switch (event) {
            case Sent sent
            when !sent.from().equals(sent.to()) -> {
                Envelope envelope =
                        space.archive().envelope(sent.from(), sent.to(), sent.message());
                flights.sent(sent.from(), sent.to(), envelope.number(), sent.atNanos());
                if (!nodes.contains(sent.from())) {
                    state = withEnvelopes(state.envelopesAfter(-1, new Envelope[] {envelope}));
                }
            }
            case Delivered delivered -> deliver(delivered);
            case Dropped dropped
            when nodes.contains(dropped.to()) -> {
                int lost = indexOf(dropped.from(), dropped.to(), dropped.message(), dropped);
                state = withEnvelopes(state.envelopesAfter(lost, new Envelope[0]));
            }
            case TimerFired fired
            when nodes.contains(fired.node()) -> {
                Party party = party(fired.node());
                LocalState local = state.locals[party.index];
                step(-1, party.fire(local, indexOf(fired.timer(), local, fired)));
            }
            case ProcessChanged changed
            when changed.change() == Change.CRASHED -> {
                Party party = party(changed.node());
                step(-1, party.restart(state.locals[party.index]));
            }
            default -> {}
        }
    }

    private void deliver(Delivered event) {
        NodeId from = event.from();
        NodeId to = event.to();
        Envelope envelope = space.archive().envelope(from, to, event.message());
        if (from.equals(to)) { // an instruction of an operator
            state = withEnvelopes(state.envelopesAfter(-1, new Envelope[] {envelope}));
        } else {
            flights.arrived(from, to, envelope.number(), event.arrivedNanos());
        }
        if (nodes.contains(to)) {
            int taken = indexOf(from, to, event.message(), event);
            Party party = party(to);
            step(taken, party.take(state.locals[party.index], envelope));
        }
    }

    // 'taken' is the index of the message that the step consumes, or -1 for none.
    private void step(int taken, Transition step) {
        state = state.after(taken, step, space.remembered(state, step), 0);
    }

    private State withEnvelopes(Envelope[] envelopes) {
        return new State(0, state.locals, envelopes, state.memory, 0, 0, 0);
    }

    private Party party(NodeId node) {
        return space.party(nodes.indexOf(node));
    }

    private int indexOf(NodeId from, NodeId to, Message message, TraceEvent event) {
        Envelope envelope = space.archive().envelope(from, to, message);
        return requireFound(Arrays.asList(state.envelopes).indexOf(envelope), event);
    }

    private static int indexOf(Timer timer, LocalState local, TraceEvent event) {
        return requireFound(local.timers.indexOf(timer), event);
    }

    private static int requireFound(int index, TraceEvent event) {
        if (index < 0) {
            throw new UnexplorableException(
                    "what happens before goes by clocks, by chance or by lies,"
                            + " and cannot be followed: " + event.line());
        }
        return index;
    }
}
