package dev.anachron.protocol.paxos;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.protocol.paxos.Decree.ClientCommand;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.SessionStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Section 2.3: a learner finds out what is chosen, and executes it in the order of the instances
 * (section 3). A crash makes it forget all this, and it learns it again.
 */
final class Learner {
    private final Rules rules;
    private final SortedMap<Long, Proposal> chosen = new TreeMap<>();
    private final SessionStore state = new SessionStore();
    /** The learner knows what is chosen in every instance up to this one, and has executed it. */
    private long upTo;
    /** The requests that this node answers as soon as they are executed, by client. */
    private final Map<NodeId, Request> waiting = new LinkedHashMap<>();

    Learner(Rules rules) {
        this.rules = rules;
    }

    SessionStore state() {
        return state;
    }

    long upTo() {
        return upTo;
    }

    /**
     * The last instance that the learner has executed. Clients see no ballot: an instance has one
     * value under every ballot.
     */
    Version applied() {
        return new Version(0, upTo);
    }

    boolean knows(long instance) {
        return chosen.containsKey(instance);
    }

    /** The last instance whose value the learner knows; there may be gaps before it. */
    long lastInstance() {
        return chosen.isEmpty() ? 0 : chosen.lastKey();
    }

    List<Proposal> chosenFrom(long instance) {
        return List.copyOf(chosen.tailMap(instance).values());
    }

    /** Takes a chosen proposal, and executes all that it knows up to the next gap. */
    void learn(Proposal proposal, Outbox out) {
        if (chosen.putIfAbsent(proposal.instance(), proposal) != null) {
            return;
        }
        out.note(new Fact.Chosen(
                proposal.at(), proposal.value(), proposal.value().command()));
        Proposal next = rules.nextToExecute(proposal, chosen.get(upTo + 1));
        while (next != null) {
            execute(next, out);
            next = chosen.get(upTo + 1);
        }
    }

    private void execute(Proposal next, Outbox out) {
        upTo = next.instance();
        Version at = applied();
        if (next.value() instanceof ClientCommand asked) {
            boolean effective = state.apply(at, asked.client(), asked.serial(), asked.command());
            out.note(new Fact.Apply(at, asked, asked.command(), effective));
            answer(asked.client(), out);
        } else {
            state.skip(at);
            out.note(new Fact.Apply(at, next.value(), null, false));
        }
    }

    // Clients

    /**
     * The client gets its answer as soon as its command is executed, also if another node proposes
     * it.
     */
    void awaits(Request request) {
        waiting.put(request.client(), request);
    }

    /** The first request that is not answered yet; null when there is none. */
    @Nullable
    Request firstWaiting() {
        return waiting.isEmpty() ? null : waiting.values().iterator().next();
    }

    /** Whether this command, or a later one of its client, is executed. */
    boolean hasExecuted(Request request) {
        SessionStore.Session session = state.session(request.client());
        return session != null && request.serial() <= session.serial();
    }

    int clientsWaiting() {
        return waiting.size();
    }

    void answer(NodeId client, Outbox out) {
        Request request = waiting.get(client);
        SessionStore.Session session = state.session(client);
        if (request == null || session == null || request.serial() > session.serial()) {
            return;
        }
        waiting.remove(client);
        if (request.serial() == session.serial()) {
            out.reply(request, request.done(session.value(), session.version(), applied()));
        }
    }
}
