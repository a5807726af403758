package dev.anachron.search.explore;

import dev.anachron.base.NodeId;
import dev.anachron.scenario.Setup;

import java.util.ArrayList;
import java.util.List;

/**
 * The state space of a cluster: gives its first state, and lists each state's possible steps (a
 * message arrives, a timer fires, a node restarts).
 */
final class Space {
    private final List<Party> parties = new ArrayList<>();
    private final Archive archive;
    private final Promises promises;
    private final Bounds bounds;

    /** Receives the possible steps from a state. */
    interface Visitor {
        /**
         * A possible step.
         *
         * @param choice the step's index among the possible steps, from 0
         * @param taken the index of the received message, or -1
         * @return whether to continue
         */
        boolean visit(State from, int choice, Transition step, int taken);
    }

    Space(Setup setup, Bounds bounds) {
        List<NodeId> names = new ArrayList<>(setup.cluster().nodes());
        setup.clients().forEach(client -> names.add(client.settings().id()));
        this.archive = new Archive(names);
        for (NodeId node : setup.cluster().nodes()) {
            parties.add(new Party(node, parties.size(), setup.cluster(), archive));
        }
        this.promises = new Promises(archive);
        this.bounds = bounds;
    }

    Archive archive() {
        return archive;
    }

    Promises promises() {
        return promises;
    }

    Party party(int index) {
        return parties.get(index);
    }

    /** The state after all nodes have started, one after the other. */
    State start() {
        LocalState[] locals = new LocalState[parties.size()];
        State state = new State(0, locals, new Envelope[0], promises.nothing(), 0, 0, 1);
        for (Party party : parties) {
            Transition start = party.start();
            Envelope[] envelopes = state.envelopesAfter(-1, start.sent);
            Memory memory = promises.after(state.memory, start.notes);
            locals[party.index] = start.next;
            state = new State(0, locals, envelopes, memory, 0, 0, 1);
        }
        return state;
    }

    /** What the promise checks remember after a step. */
    Memory remembered(State from, Transition step) {
        return promises.after(from.memory, step.notes);
    }

    /** Visits every possible step that has an effect. */
    void visit(State state, Visitor visitor) {
        int choice = 0;
        int previousNumber = -1;
        for (int i = 0; i < state.envelopes.length; i++) {
            Envelope envelope = state.envelopes[i];
            if (envelope.number() == previousNumber) {
                continue; // equal messages have the same effect
            }
            previousNumber = envelope.number();
            LocalState local = state.locals[envelope.to()];
            Transition step = parties.get(envelope.to()).take(local, envelope);
            // A step that changes nothing would only remove a message that may arrive later.
            if (!step.changesNothing(local) && !visitor.visit(state, choice++, step, i)) {
                return;
            }
        }
        for (Party party : parties) {
            LocalState local = state.locals[party.index];
            for (int i = 0; i < local.timers.size() && state.timeouts < bounds.timeouts(); i++) {
                if (!visitor.visit(state, choice++, party.fire(local, i), -1)) {
                    return;
                }
            }
            if (state.crashes < bounds.crashes()
                    && !visitor.visit(state, choice++, party.restart(local), -1)) {
                return;
            }
        }
    }
}
