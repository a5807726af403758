package dev.anachron.explain.text;

import dev.anachron.base.Action;
import dev.anachron.base.Enumerations;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.TransactionClaim;
import dev.anachron.explain.TransactionClaim.TransactionStepClaim;
import dev.anachron.spi.internal.TransactionStep;
import dev.anachron.spi.internal.TransactionStep.Abandoned;
import dev.anachron.spi.internal.TransactionStep.AbortChosen;
import dev.anachron.spi.internal.TransactionStep.Aborted;
import dev.anachron.spi.internal.TransactionStep.Applied;
import dev.anachron.spi.internal.TransactionStep.CommitIgnored;
import dev.anachron.spi.internal.TransactionStep.CommitWait;
import dev.anachron.spi.internal.TransactionStep.Committed;
import dev.anachron.spi.internal.TransactionStep.Compared;
import dev.anachron.spi.internal.TransactionStep.Executed;
import dev.anachron.spi.internal.TransactionStep.Guard;
import dev.anachron.spi.internal.TransactionStep.Inquired;
import dev.anachron.spi.internal.TransactionStep.Prepared;
import dev.anachron.spi.internal.TransactionStep.PresumedAbort;
import dev.anachron.spi.internal.TransactionStep.RolledBack;
import dev.anachron.spi.internal.TransactionStep.Slept;
import dev.anachron.spi.internal.TransactionStep.Snapshot;
import dev.anachron.spi.internal.TransactionStep.Victim;
import dev.anachron.spi.internal.TransactionStep.Voted;
import dev.anachron.spi.internal.TransactionStep.Waited;

import java.util.List;

/**
 * Turns each step in the journal of transactions into a sentence without its full stop, such as "T1
 * (ann) committed".
 */
record JournalSentences(Notation say) {
    String sentence(TransactionStepClaim claim) {
        TransactionStep step = claim.step();
        return switch (step) {
            case Snapshot snapshot ->
                who(claim)
                        + switch (snapshot.source()) {
                            case ORACLE -> " took its snapshot";
                            case CLOCK ->
                                " took its snapshot, with the timestamp "
                                        + SimTime.moment(Math.max(0, snapshot.time()))
                                        + " from the clock of " + node(claim);
                            case PARTICIPANT -> " took a snapshot of " + node(claim) + " alone";
                        };
            case Executed done ->
                who(claim) + " " + actionWords(done.actions())
                        + (done.guard() == Guard.SHORT_LOCK
                                ? ", and released the read lock at once"
                                : "");
            case Compared test ->
                who(claim) + " needed a sum of at "
                        + (test.condition().least() ? "least " : "most ")
                        + test.condition().bound() + ", found " + test.sum()
                        + (test.condition().allows(test.sum())
                                ? ", and went on"
                                : ", and skipped the rest");
            case Slept sleep ->
                who(claim) + " began its own wait of " + SimTime.length(sleep.nanos());
            case Waited wait ->
                who(claim) + " waited at " + node(claim) + " for the lock on " + wait.target()
                        + (wait.held()
                                ? ", which " + others(claim) + " held"
                                : ", for which " + others(claim) + " had asked first");
            case Victim _ -> node(claim) + " found a deadlock, and aborted " + who(claim);
            case Aborted _ -> who(claim) + " was aborted, since " + ground(claim);
            case Committed commit ->
                switch (commit.decision()) {
                    case NOT_NEEDED -> who(claim) + " committed";
                    case LOG -> node(claim) + " decided to commit " + who(claim);
                    case MEMORY ->
                        node(claim) + " decided to commit " + who(claim)
                                + ", without logging the decision";
                    case MAJORITY ->
                        node(claim) + " learned that a majority had decided to commit "
                                + who(claim);
                };
            case Prepared prepare ->
                node(claim) + ", the coordinator of " + who(claim) + ", asked "
                        + NodeId.list(prepare.participants()) + " to prepare";
            case Voted vote ->
                node(claim) + " voted to commit " + who(claim)
                        + (vote.logged() ? "" : ", without logging its vote");
            case Inquired asked ->
                node(claim) + " asked "
                        + (asked.ofMajority() ? "the other nodes" : "the coordinator")
                        + " for the decision on " + who(claim);
            case CommitWait wait ->
                node(claim) + " held " + who(claim) + " back for " + SimTime.length(wait.nanos())
                        + ", to let its timestamp pass (commit wait)";
            case Applied applied ->
                node(claim) + " applied the commit of " + who(claim)
                        + (applied.writes().isEmpty() ? "" : ": " + values(applied.writes()));
            case CommitIgnored _ ->
                node(claim) + " was told to commit " + who(claim) + ", but had no record of it";
            case PresumedAbort answer ->
                node(claim) + " had no record of a decision on " + who(claim) + ", and told "
                        + answer.participant() + " to abort";
            case AbortChosen _ ->
                node(claim) + " learned that a majority had decided to abort " + who(claim);
            case Abandoned given ->
                node(claim) + " dropped " + who(claim)
                        + ", since it had heard nothing about it from its coordinator "
                        + given.coordinator() + " for too long";
            case RolledBack _ ->
                node(claim) + " rolled " + who(claim) + " back, and released its locks";
        };
    }

    /** Why an attempt was aborted, as a clause. */
    String ground(TransactionStepClaim abort) {
        Aborted step = (Aborted) abort.step();
        return switch (step.ground()) {
            case DEADLOCK -> "it was in a deadlock";
            case CHANGED ->
                others(abort) + " had committed a change of " + step.key() + " that was not in "
                        + abort.who().name() + "'s snapshot";
            case DANGEROUS ->
                "it had missed a write of " + others(abort)
                        + ", and the database had found a chain of two missed writes, which may be part of a cycle";
            case LOCKED -> "another transaction had locked an object that its commit needed";
            case TIME_OUT ->
                step.awaited().isEmpty()
                        ? "its timeout at " + node(abort) + " had ended"
                        : "its timeout ended before it "
                                + (step.key().isEmpty()
                                        ? "had an answer from " + NodeId.list(step.awaited())
                                        : "got the lock on " + step.key());
            case FORGOTTEN -> "a participant no longer had its earlier statements";
            case MAJORITY -> "a majority had decided so";
            case GIVEN_UP -> "its client had sent the next transaction";
        };
    }

    private static String actionWords(List<Action> actions) {
        Action first = actions.getFirst();
        if (first.kind() == Action.Kind.LOOKED) {
            return "searched for " + first.key() + " and found "
                    + (actions.size() == 1
                            ? "nothing"
                            : values(actions.subList(1, actions.size())));
        }
        return Enumerations.all(actions.stream()
                .map(action -> action.kind() == Action.Kind.APPEND
                        ? "appended " + action.value().text() + " to " + action.key()
                        : action.kind().verb() + " " + action.assignment().text())
                .toList());
    }

    private static String values(List<Action> actions) {
        return Enumerations.first(
                3, actions.stream().map(action -> action.assignment().text()).toList());
    }

    /** {@code T1's write x=1}. */
    static String write(TransactionStepClaim statement) {
        Action write = statement.entry().write().orElseThrow();
        return statement.who().name()
                + (write.kind() == Action.Kind.APPEND
                        ? "'s append of " + write.value().text() + " to " + write.key()
                        : "'s write " + write.assignment().text());
    }

    private static String others(TransactionStepClaim claim) {
        return claim.others().isEmpty()
                ? "another transaction"
                : Enumerations.all(claim.others().stream()
                        .map(other -> other.equals(claim.who())
                                ? "an earlier attempt of " + other.name()
                                : other.name())
                        .distinct()
                        .toList());
    }

    /** {@code T1 (ann)}. */
    String who(TransactionClaim.OfTransaction claim) {
        return claim.who().name() + " (" + say.name(claim.operation().client()) + ")";
    }

    String node(TransactionStepClaim claim) {
        return say.name(claim.entry().node());
    }
}
