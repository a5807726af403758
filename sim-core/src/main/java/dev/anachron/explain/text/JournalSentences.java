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

/** The sentence for each step in the journal of transactions, without its full stop. */
record JournalSentences(Notation say) {
    String sentence(TransactionStepClaim took) {
        TransactionStep step = took.step();
        return switch (step) {
            case Snapshot snapshot ->
                who(took)
                        + switch (snapshot.source()) {
                            case ORACLE -> " took its snapshot";
                            case CLOCK ->
                                " took its snapshot, with the timestamp "
                                        + SimTime.moment(Math.max(0, snapshot.time()))
                                        + " from the clock of " + node(took);
                            case PARTICIPANT -> " took a snapshot of " + node(took) + " alone";
                        };
            case Executed done ->
                who(took) + " " + did(done.actions())
                        + (done.guard() == Guard.SHORT_LOCK
                                ? ", and released the read lock at once"
                                : "");
            case Compared test ->
                who(took) + " needed a sum of at "
                        + (test.condition().least() ? "least " : "most ")
                        + test.condition().bound() + ", found " + test.sum()
                        + (test.condition().allows(test.sum())
                                ? ", and went on"
                                : ", and skipped the rest");
            case Slept sleep ->
                who(took) + " began its own wait of " + SimTime.length(sleep.nanos());
            case Waited wait ->
                who(took) + " waited at " + node(took) + " for the lock on " + wait.target()
                        + (wait.held()
                                ? ", which " + others(took) + " held"
                                : ", for which " + others(took) + " had asked first");
            case Victim _ -> node(took) + " found a deadlock, and aborted " + who(took);
            case Aborted _ -> who(took) + " was aborted, since " + ground(took);
            case Committed commit ->
                switch (commit.decision()) {
                    case NOT_NEEDED -> who(took) + " committed";
                    case LOG -> node(took) + " decided to commit " + who(took);
                    case MEMORY ->
                        node(took) + " decided to commit " + who(took)
                                + ", without logging the decision";
                    case MAJORITY ->
                        node(took) + " learned that a majority had decided to commit " + who(took);
                };
            case Prepared prepare ->
                node(took) + ", the coordinator of " + who(took) + ", asked "
                        + NodeId.list(prepare.participants()) + " to prepare";
            case Voted vote ->
                node(took) + " voted to commit " + who(took)
                        + (vote.logged() ? "" : ", without logging its vote");
            case Inquired asked ->
                node(took) + " asked "
                        + (asked.ofMajority() ? "the other nodes" : "the coordinator")
                        + " for the decision on " + who(took);
            case CommitWait wait ->
                node(took) + " held " + who(took) + " back for " + SimTime.length(wait.nanos())
                        + ", to let its timestamp pass (commit wait)";
            case Applied applied ->
                node(took) + " applied the commit of " + who(took)
                        + (applied.writes().isEmpty() ? "" : ": " + values(applied.writes()));
            case CommitIgnored _ ->
                node(took) + " was told to commit " + who(took) + ", but had no record of it";
            case PresumedAbort answer ->
                node(took) + " had no record of a decision on " + who(took) + ", and told "
                        + answer.participant() + " to abort";
            case AbortChosen _ ->
                node(took) + " learned that a majority had decided to abort " + who(took);
            case Abandoned given ->
                node(took) + " dropped " + who(took)
                        + ", since it had heard nothing about it from its coordinator "
                        + given.coordinator() + " for too long";
            case RolledBack _ ->
                node(took) + " rolled " + who(took) + " back, and released its locks";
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

    private static String did(List<Action> actions) {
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

    private static String others(TransactionStepClaim took) {
        return took.others().isEmpty()
                ? "another transaction"
                : Enumerations.all(took.others().stream()
                        .map(other -> other.equals(took.who())
                                ? "an earlier attempt of " + other.name()
                                : other.name())
                        .distinct()
                        .toList());
    }

    /** {@code T1 (ann)}. */
    String who(TransactionClaim.OfTransaction claim) {
        return claim.who().name() + " (" + say.name(claim.operation().client()) + ")";
    }

    String node(TransactionStepClaim took) {
        return say.name(took.entry().node());
    }
}
