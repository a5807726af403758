package dev.anachron.picture.view.story;

import dev.anachron.base.Action;
import dev.anachron.base.Enumerations;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.explain.TransactionClaim;
import dev.anachron.explain.TransactionClaim.Dependency;
import dev.anachron.explain.TransactionClaim.GaveUp;
import dev.anachron.explain.TransactionClaim.Named;
import dev.anachron.explain.TransactionClaim.Reported;
import dev.anachron.explain.TransactionClaim.Retried;
import dev.anachron.explain.TransactionClaim.TransactionStepClaim;
import dev.anachron.picture.model.Role;
import dev.anachron.spi.Fact;
import dev.anachron.spi.internal.TransactionStep;
import dev.anachron.spi.internal.TransactionStep.Abandoned;
import dev.anachron.spi.internal.TransactionStep.AbortChosen;
import dev.anachron.spi.internal.TransactionStep.Aborted;
import dev.anachron.spi.internal.TransactionStep.Applied;
import dev.anachron.spi.internal.TransactionStep.CommitIgnored;
import dev.anachron.spi.internal.TransactionStep.CommitWait;
import dev.anachron.spi.internal.TransactionStep.Committed;
import dev.anachron.spi.internal.TransactionStep.Compared;
import dev.anachron.spi.internal.TransactionStep.Decision;
import dev.anachron.spi.internal.TransactionStep.Executed;
import dev.anachron.spi.internal.TransactionStep.Inquired;
import dev.anachron.spi.internal.TransactionStep.Prepared;
import dev.anachron.spi.internal.TransactionStep.PresumedAbort;
import dev.anachron.spi.internal.TransactionStep.Slept;
import dev.anachron.spi.internal.TransactionStep.Snapshot;
import dev.anachron.spi.internal.TransactionStep.Victim;
import dev.anachron.spi.internal.TransactionStep.Voted;
import dev.anachron.spi.internal.TransactionStep.Waited;

import java.util.List;

/**
 * Words the steps of transactions and the dependencies between them, in a few words each, for the
 * cells and arrows of a diagram of transactions.
 */
final class CellSentences {
    private CellSentences() {}

    /**
     * A step in a few words.
     *
     * @param note the lock or rule behind it; may be empty
     */
    record Cell(String text, String note, Role role) {}

    static Cell of(TransactionClaim.OfTransaction claim) {
        return switch (claim) {
            case TransactionStepClaim stepClaim -> statement(stepClaim);
            case Retried retry -> new Cell("begins again", aborts(retry.aborts()), Role.FAINT);
            case GaveUp end -> new Cell("client gives up", aborts(end.aborts()), Role.VIOLATION);
            default -> {
                Fact.Progress progress =
                        (Fact.Progress) ((Reported) claim).noted().fact();
                yield new Cell(progress.what().text(), "", Role.FAINT);
            }
        };
    }

    /** Says which node gave a step its timestamp. */
    static String stamped(long timeNanos, TransactionStepClaim step) {
        return "stamped " + SimTime.moment(Math.max(0, timeNanos)) + " by "
                + step.entry().node();
    }

    private static String aborts(long count) {
        return count > 1 ? "after " + count + " aborts" : "";
    }

    private static Cell statement(TransactionStepClaim stepClaim) {
        TransactionStep step = stepClaim.step();
        return switch (step) {
            case Executed done -> executed(done);
            case Snapshot snapshot ->
                new Cell(
                        "snapshot",
                        switch (snapshot.source()) {
                            case ORACLE -> "";
                            case CLOCK -> stamped(snapshot.time(), stepClaim);
                            case PARTICIPANT -> "of " + stepClaim.entry().node() + " alone";
                        },
                        Role.FAINT);
            case Compared test ->
                new Cell(
                        "sum " + test.sum() + (test.condition().least() ? " ≥ " : " ≤ ")
                                + test.condition().bound()
                                + (test.condition().allows(test.sum()) ? "? yes" : "? no"),
                        test.condition().allows(test.sum()) ? "" : "skips the rest",
                        Role.FAINT);
            case Slept sleep ->
                new Cell("wait " + SimTime.length(sleep.nanos()), "its own statement", Role.FAINT);
            case Waited wait ->
                new Cell(
                        "waits for " + wait.target(),
                        (wait.held() ? "locked by " : "behind ") + others(stepClaim),
                        Role.INDETERMINATE);
            case Victim _ -> new Cell("aborted", "victim of the deadlock", Role.VIOLATION);
            case Aborted abort -> new Cell("aborted", ground(abort, stepClaim), Role.VIOLATION);
            default -> commit(step);
        };
    }

    private static String ground(Aborted abort, TransactionStepClaim stepClaim) {
        return switch (abort.ground()) {
            case DEADLOCK -> "deadlock";
            case CHANGED -> others(stepClaim) + " changed " + abort.key() + " first";
            case DANGEROUS -> "missed a write of " + others(stepClaim);
            case LOCKED -> "an object was locked";
            case TIME_OUT -> "timeout";
            case FORGOTTEN -> "a participant lost its part";
            case MAJORITY -> "by a majority";
            case GIVEN_UP -> "client gave up";
        };
    }

    private static Cell commit(TransactionStep step) {
        return switch (step) {
            case Committed commit
            when commit.decision() == Decision.MEMORY ->
                new Cell("commit", "decision not logged", Role.VIOLATION);
            case Committed commit
            when commit.decision() == Decision.MAJORITY ->
                new Cell("commit", "decided by a majority", Role.FAINT);
            case Committed _ -> new Cell("commit", "", Role.FAINT);
            case Prepared _ -> new Cell("prepare?", "coordinator asks for votes", Role.FAINT);
            case Voted vote
            when vote.logged() -> new Cell("votes yes", "keeps its locks", Role.FAINT);
            case Voted _ -> new Cell("votes yes", "vote not logged", Role.VIOLATION);
            case Inquired asked ->
                new Cell(
                        "in doubt",
                        asked.ofMajority() ? "asks the other nodes" : "asks the coordinator",
                        Role.INDETERMINATE);
            case CommitWait wait ->
                new Cell("commit wait", SimTime.length(wait.nanos()), Role.INDETERMINATE);
            case Applied applied -> new Cell("applied", values(applied.writes()), Role.WRITE);
            case CommitIgnored _ -> new Cell("not applied", "no record of it", Role.VIOLATION);
            case PresumedAbort _ -> new Cell("abort", "no decision on record", Role.VIOLATION);
            case AbortChosen _ -> new Cell("abort", "decided by a majority", Role.VIOLATION);
            case Abandoned _ -> new Cell("rolled back", "coordinator silent", Role.FAINT);
            default -> new Cell("rolled back", "unlocks", Role.FAINT);
        };
    }

    private static Cell executed(Executed done) {
        List<Action> actions = done.actions();
        Action first = actions.getFirst();
        Action last = actions.getLast();
        String value = brief(last.value());
        String text = switch (last.kind()) {
            case READ -> "read " + last.key() + " → " + value;
            case LOOKED, FOUND ->
                "read " + first.key() + " → "
                        + (actions.size() == 1
                                ? "none"
                                : values(actions.subList(1, actions.size())));
            case WRITE ->
                actions.size() == 1
                        ? "write " + last.key() + " = " + value
                        : "update " + last.key() + ": " + Action.brief(first.value()) + " → "
                                + value;
            case APPEND -> "append " + value + " to " + last.key();
        };
        return new Cell(
                text,
                switch (done.guard()) {
                    case READ_UNCOMMITTED, READ_COMMITTED -> "no lock";
                    case SNAPSHOT -> last.kind().writes() ? "hidden until commit" : "from snapshot";
                    case SHORT_LOCK -> "unlocks at once";
                    case FOUND_LOCKS -> "locks only those found";
                    case READ_LOCK -> "read lock";
                    case WRITE_LOCK -> "write lock";
                },
                last.kind().writes() ? Role.WRITE : Role.READ);
    }

    /** Why the arrow's first transaction has to come before its second. */
    static String reason(Dependency edge) {
        String from = edge.from().who().name();
        String to = edge.to().who().name();
        return switch (edge.kind()) {
            case SEEN -> to + " saw " + from + "'s " + written(edge.from());
            case OVERWRITTEN -> to + " wrote " + key(edge.from()) + " after " + from;
            case MISSED -> from + " missed " + to + "'s " + written(edge.to());
            case EARLIER -> from + " ended before " + to + " began";
        };
    }

    static String undelivered(TransactionClaim.Undelivered lost) {
        return (lost.step().entry().is(Voted.class) ? "vote" : "decision") + " lost: "
                + lost.message().from() + " → " + lost.message().to();
    }

    static String forgotten(TransactionClaim.Forgotten lost) {
        return written(lost.write()) + " is lost for good";
    }

    static String waiting(TransactionStepClaim wait) {
        return wait.who().name() + " waits for " + ((Waited) wait.step()).target() + " at "
                + wait.entry().node();
    }

    /** Only the end of a list fits a cell. */
    private static String brief(Value value) {
        if (value instanceof Value.Listing list && list.values().size() > 2) {
            int size = list.values().size();
            return "[ … " + list.values().get(size - 2).text() + " "
                    + list.values().get(size - 1).text() + " ]";
        }
        return Action.brief(value);
    }

    private static String written(TransactionStepClaim step) {
        return values(step.entry().write().stream().toList());
    }

    private static String key(TransactionStepClaim write) {
        return write.entry().write().orElseThrow().key();
    }

    private static String values(List<Action> actions) {
        return Enumerations.first(
                2, actions.stream().map(action -> action.assignment().text()).toList());
    }

    private static String others(TransactionStepClaim stepClaim) {
        return stepClaim.others().isEmpty()
                ? "another"
                : Enumerations.first(
                        3, stepClaim.others().stream().map(Named::name).toList());
    }
}
