package dev.anachron.protocol.transactions;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.protocol.transactions.Locks.Lock;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.internal.TransactionStep;

import java.util.List;

/**
 * Records in the trace why a node aborts a transaction or keeps it waiting. The explanation of a
 * run quotes these phrases; they change nothing.
 */
final class Reasons {
    private final NodeId self;
    private final NodeId oracle;
    private final boolean asksOracle;
    private final long patienceNanos;

    /** Every transaction may give this reason, so it is made once. */
    private final Described timestamp = to -> to.value(timestampText());

    Reasons(NodeContext context, Oracle oracle) {
        this.self = context.self();
        this.oracle = oracle.node();
        this.asksOracle = !oracle.isHere();
        this.patienceNanos = context.settings().duration("lock-timeout");
    }

    // Coordinators

    /** If only this node is missing, its participant says for which lock it waits. */
    void waitsForOthers(Running transaction, Outbox out) {
        if (transaction.proposes
                || transaction.awaited.size() > (transaction.awaited.contains(self) ? 1 : 0)) {
            out.waits(transaction.ticket.client(), transaction);
        }
    }

    void waitsForTimestamp(Running transaction, Outbox out) {
        out.waits(transaction.ticket.client(), timestamp);
    }

    private String timestampText() {
        return "a timestamp from " + oracle;
    }

    void waitsForClocks(NodeId client, Outbox out) {
        out.waits(
                client,
                to -> to.word("the time of the commit to be past on every clock (commit wait)"));
    }

    void refusesWhileOpen(NodeId client, Outbox out) {
        out.refuses(
                client,
                to -> to.word(
                        "it did not know yet whether the client's previous attempt had committed"));
    }

    void aborts(Running transaction, Reason why, Outbox out) {
        Steps.aborted(transaction, why, out);
        out.refuses(
                transaction.ticket.client(),
                to -> to.value("it aborted the transaction, " + because(why)));
    }

    void abortsByMajority(Running transaction, Outbox out) {
        Steps.aborted(transaction, TransactionStep.Ground.MAJORITY, out);
        out.refuses(
                transaction.ticket.client(),
                to -> to.word(
                        "it had learned that a majority had decided to abort the transaction"));
    }

    void abortsLate(Running transaction, Outbox out) {
        Steps.timedOut(transaction, self, asksOracle ? List.of(oracle) : List.of(), out);
        out.refuses(
                transaction.ticket.client(),
                to -> to.value("it aborted the transaction after waiting "
                        + SimTime.length(patienceNanos) + " for " + awaited(transaction)));
    }

    private String awaited(Running transaction) {
        if (transaction.awaited.isEmpty()) {
            return timestampText();
        }
        return List.of(self).containsAll(transaction.awaited) ? "a lock" : transaction.prose();
    }

    // Participants

    /**
     * Records why a participant stopped a transaction, unless the coordinator is this node, which
     * records the reason itself.
     */
    void stops(NodeId coordinator, Reason why, Outbox out) {
        if (!coordinator.equals(self)) {
            out.refuses(coordinator, to -> to.value("it stopped the transaction, " + because(why)));
        }
    }

    /**
     * Words a participant's reason. A participant never waits before it votes, so {@code Late} can
     * only mean that a lock was taken.
     */
    private static String because(Reason why) {
        return switch (why) {
            case Reason.Deadlock _ -> "which was in a deadlock with another one";
            case Reason.Overtaken overtaken ->
                "since another one had changed " + overtaken.key() + " after its snapshot";
            case Reason.Dangerous _ ->
                "which had missed a concurrent write and might not have been serializable";
            case Reason.Late _ -> "since another one had locked an object that its commit needed";
            case Reason.Forgotten _, Reason.Undecided _, Reason.NotATransaction _ ->
                "since a participant no longer had its earlier statements";
        };
    }

    void waitsForLock(Lock wanted, Participant participant, Outbox out) {
        out.waits(
                wanted.owner().client(),
                to -> to.value("the lock on " + wanted.pattern() + ", "
                        + holderText(wanted, participant)));
    }

    private static String holderText(Lock wanted, Participant participant) {
        for (Lock held : participant.locks.held()) {
            if (held.conflicts(wanted)) {
                Branch branch = participant.branches.get(held.owner());
                return "which a transaction of " + held.owner().client().owner() + " held"
                        + (branch != null && branch.prepared
                                ? " until the decision of its coordinator " + branch.coordinator
                                : "");
            }
        }
        return "for which a transaction of "
                + participant.locks.blockersOf(wanted.owner()).first().client().owner()
                + " had asked first";
    }

    void waitsForDecision(Branch branch, boolean ofMajority, Outbox out) {
        if (!ofMajority && branch.coordinator.equals(self)) {
            return;
        }
        Steps.add(branch.ticket, new TransactionStep.Inquired(ofMajority), out);
        out.waits(
                branch.ticket.client(),
                to -> to.value("the decision of "
                        + (ofMajority ? "a majority" : "the coordinator " + branch.coordinator)
                        + " on a transaction for which it had voted"));
    }

    void abandons(Branch branch, Outbox out) {
        Steps.add(branch.ticket, new TransactionStep.Abandoned(branch.coordinator), out);
        out.refuses(
                branch.ticket.client(),
                to -> to.value("it dropped the transaction, since its coordinator "
                        + branch.coordinator + " had been silent for too long"));
    }
}
