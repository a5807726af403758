package dev.anachron.protocol.transactions;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.protocol.transactions.Participant.Wire;
import dev.anachron.protocol.transactions.TransactionMessage.Accept;
import dev.anachron.protocol.transactions.TransactionMessage.Accepted;
import dev.anachron.protocol.transactions.TransactionMessage.Ask;
import dev.anachron.protocol.transactions.TransactionMessage.Promise;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Stores the outcome of each transaction, commit or abort, on a majority of the nodes. So the
 * decision does not depend on the coordinator alone: if it is gone, other nodes can find out the
 * outcome, or decide it (Gray and Lamport, "Consensus on transaction commit", 2006, section 4).
 * Each outcome is one instance of Paxos, in which the coordinator has ballot 0.
 */
final class Register {
    private static final long NONE = -1;

    private final NodeContext context;
    private final Wire wire;
    private final Decided decided;
    private final SortedMap<TransactionKey, Vote> votes = new TreeMap<>();
    private final SortedMap<TransactionKey, Attempt> attempts = new TreeMap<>();
    private long round;

    /**
     * An outcome.
     *
     * @param time the commit's, if the isolation level has snapshots
     */
    record Outcome(boolean commits, long time) implements Described {
        static final Outcome ABORT = new Outcome(false, 0);

        @Override
        public void describe(Description to) {
            to.word(commits ? "commit" : "abort");
        }
    }

    /**
     * The promise of a node, and the outcome that it has accepted.
     *
     * @param ballot the ballot of the accepted outcome; -1 for none
     */
    record Vote(long promised, long ballot, @Nullable Outcome outcome) {
        static final Vote EMPTY = new Vote(0, NONE, null);
    }

    /** Called when a majority has accepted an outcome. */
    interface Decided {
        void take(TransactionKey ticket, Outcome outcome, Outbox out);
    }

    /** An attempt to get an outcome accepted. */
    private static final class Attempt {
        final long ballot;
        final SortedSet<NodeId> promised = new TreeSet<>();
        final SortedSet<NodeId> accepted = new TreeSet<>();
        long newest = NONE;
        Outcome outcome;

        Attempt(long ballot, Outcome outcome) {
            this.ballot = ballot;
            this.outcome = outcome;
        }
    }

    Register(NodeContext context, Wire wire, Decided decided) {
        this.context = context;
        this.wire = wire;
        this.decided = decided;
    }

    /**
     * Proposes the outcome when the coordinator has all votes. It needs no promises, since no other
     * node can have a lower ballot.
     */
    void propose(TransactionKey ticket, Outcome outcome, Outbox out) {
        attempts.put(ticket, new Attempt(0, outcome));
        toAll(new Accept(ticket, 0, outcome), out);
    }

    /**
     * Finds out an outcome that a node needs and has not received. If no node has accepted a
     * commit, it is an abort.
     */
    void find(TransactionKey ticket, Outbox out) {
        round++;
        int place = context.nodes().indexOf(context.self()) + 1;
        long ballot = round * context.nodes().size() + place;
        attempts.put(ticket, new Attempt(ballot, Outcome.ABORT));
        toAll(new Ask(ticket, ballot), out);
    }

    private void toAll(TransactionMessage message, Outbox out) {
        context.nodes().forEach(node -> wire.send(node, message, out));
    }

    // Acceptors

    Vote vote(TransactionKey ticket) {
        return votes.getOrDefault(ticket, Vote.EMPTY);
    }

    void onAsk(NodeId from, Ask ask, Outbox out) {
        Vote vote = vote(ask.ticket());
        if (ask.ballot() > vote.promised) {
            Vote promisedVote = new Vote(ask.ballot(), vote.ballot, vote.outcome);
            save(ask.ticket(), promisedVote, out);
            wire.send(
                    from,
                    new Promise(
                            ask.ticket(), ask.ballot(), promisedVote.ballot, promisedVote.outcome),
                    out);
        } else if (ask.ballot() < vote.promised) {
            refuse(from, out);
        }
    }

    void onAccept(NodeId from, Accept accept, Outbox out) {
        Vote vote = vote(accept.ticket());
        if (accept.ballot() >= vote.promised) {
            save(
                    accept.ticket(),
                    new Vote(accept.ballot(), accept.ballot(), accept.outcome()),
                    out);
            wire.send(from, new Accepted(accept.ticket(), accept.ballot()), out);
        } else {
            refuse(from, out);
        }
    }

    private void refuse(NodeId proposer, Outbox out) {
        if (!proposer.equals(context.self())) {
            out.refuses(proposer, to -> to.word("it had promised a higher ballot"));
        }
    }

    private void save(TransactionKey ticket, Vote vote, Outbox out) {
        votes.put(ticket, vote);
        out.save(new TransactionRecord.Registered(ticket, vote));
    }

    // Proposers

    void onPromise(NodeId from, Promise promise, Outbox out) {
        Attempt attempt = attempts.get(promise.ticket());
        if (attempt == null || attempt.ballot != promise.ballot()) {
            return;
        }
        if (promise.outcome() != null && promise.accepted() > attempt.newest) {
            attempt.newest = promise.accepted();
            attempt.outcome = promise.outcome();
        }
        boolean hadMajority = attempt.promised.size() >= context.majority();
        attempt.promised.add(from);
        if (!hadMajority && attempt.promised.size() >= context.majority()) {
            toAll(new Accept(promise.ticket(), attempt.ballot, attempt.outcome), out);
        }
    }

    void onAccepted(NodeId from, Accepted accepted, Outbox out) {
        Attempt attempt = attempts.get(accepted.ticket());
        if (attempt != null && attempt.ballot == accepted.ballot()) {
            attempt.accepted.add(from);
            if (attempt.accepted.size() >= context.majority()) {
                attempts.remove(accepted.ticket());
                decided.take(accepted.ticket(), attempt.outcome, out);
            }
        }
    }

    /** Restores data from the disk. */
    void restore(TransactionRecord saved) {
        if (saved instanceof TransactionRecord.Registered registered) {
            votes.put(registered.ticket(), registered.vote());
            round = Math.max(round, registered.vote().promised / context.nodes().size());
        }
    }
}
