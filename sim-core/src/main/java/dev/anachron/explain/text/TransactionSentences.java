package dev.anachron.explain.text;

import dev.anachron.base.Action;
import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.explain.TransactionClaim;
import dev.anachron.explain.TransactionClaim.AbortCount;
import dev.anachron.explain.TransactionClaim.Blocked;
import dev.anachron.explain.TransactionClaim.CommittedTwice;
import dev.anachron.explain.TransactionClaim.Deadlock;
import dev.anachron.explain.TransactionClaim.Dependency;
import dev.anachron.explain.TransactionClaim.DirtyRead;
import dev.anachron.explain.TransactionClaim.Forgotten;
import dev.anachron.explain.TransactionClaim.GaveUp;
import dev.anachron.explain.TransactionClaim.Missed;
import dev.anachron.explain.TransactionClaim.Named;
import dev.anachron.explain.TransactionClaim.NoSerialOrder;
import dev.anachron.explain.TransactionClaim.OwnWait;
import dev.anachron.explain.TransactionClaim.Reported;
import dev.anachron.explain.TransactionClaim.Retried;
import dev.anachron.explain.TransactionClaim.SkewedSnapshot;
import dev.anachron.explain.TransactionClaim.SplitSnapshot;
import dev.anachron.explain.TransactionClaim.TransactionStepClaim;
import dev.anachron.explain.TransactionClaim.Unchecked;
import dev.anachron.explain.TransactionClaim.Undelivered;
import dev.anachron.explain.TransactionClaim.Unvoted;
import dev.anachron.explain.transaction.LostCommitStory;
import dev.anachron.explain.transaction.TransactionCycle;
import dev.anachron.spi.Fact;
import dev.anachron.spi.internal.TransactionStep;
import dev.anachron.spi.internal.TransactionStep.Abandoned;
import dev.anachron.spi.internal.TransactionStep.Aborted;
import dev.anachron.spi.internal.TransactionStep.Applied;
import dev.anachron.spi.internal.TransactionStep.CommitWait;
import dev.anachron.spi.internal.TransactionStep.Committed;
import dev.anachron.spi.internal.TransactionStep.Executed;
import dev.anachron.spi.internal.TransactionStep.Slept;
import dev.anachron.spi.internal.TransactionStep.Snapshot;
import dev.anachron.spi.internal.TransactionStep.Voted;
import dev.anachron.spi.internal.TransactionStep.Waited;
import dev.anachron.trace.JournalEntry;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Turns each {@link TransactionClaim} into a sentence, for the {@link Narrator}.
 * {@link JournalSentences} words the single steps.
 */
final class TransactionSentences {

    private final Notation say;
    private final JournalSentences journal;

    TransactionSentences(Notation say) {
        this.say = say;
        this.journal = new JournalSentences(say);
    }

    String sentence(TransactionClaim claim) {
        return clause(claim) + ".";
    }

    private String clause(TransactionClaim claim) {
        return switch (claim) {
            case TransactionStepClaim took -> journal.sentence(took);
            case Reported step ->
                journal.who(step) + " "
                        + ((Fact.Progress) step.noted().fact()).what().text();
            case Retried retry ->
                journal.who(retry) + " began again, after " + Counts.of(retry.aborts(), "abort")
                        + (retry.afterOthers()
                                ? ". Other transactions had committed meanwhile"
                                : "");
            case GaveUp end ->
                say.name(end.operation().client()) + " gave up on " + end.who().name()
                        + (end.aborts() > 1 ? ", after " + end.aborts() + " aborts" : "");
            case Undelivered lost ->
                (lost.step().entry().is(Voted.class) ? "The vote of " : "The decision of ")
                        + say.name(lost.message().from()) + " did not reach "
                        + say.name(lost.message().to());
            case NoSerialOrder order ->
                "the results fit " + noOrder(order) + textbookName(order.cycle()) + ": "
                        + dependencies(order);
            case Missed missed -> Notation.capitalised(whyMissed(missed));
            case SkewedSnapshot skew ->
                skew.snapshot().who().name() + " took its snapshot after "
                        + skew.commit().who().name() + "'s commit, but " + clocks(skew);
            case SplitSnapshot split ->
                split.first().who().name() + " had no common snapshot: "
                        + journal.node(split.second())
                        + " took its part "
                        + SimTime.length(
                                split.second().atNanos() - split.first().atNanos())
                        + " later than " + journal.node(split.first());
            case Unchecked passed ->
                passed.commit().who().name() + " could commit, since " + validation(passed);
            case DirtyRead dirty ->
                journal.who(dirty.read()) + " read " + JournalSentences.write(dirty.write())
                        + (dirty.replaced()
                                ? ", which " + dirty.write().who().name()
                                        + " changed again before its commit"
                                : ", from an attempt that never committed")
                        + ": at read uncommitted, reads ignore the locks of writers";
            case Forgotten lost ->
                JournalSentences.write(lost.write()) + " was lost after the commit"
                        + (lost.partly() ? ", while another of its writes took effect" : "") + ": "
                        + forgetting(lost);
            case CommittedTwice twice ->
                twice.first().who().name() + " was committed twice: "
                        + journal.node(twice.second())
                        + (LostCommitStory.isLogged(twice.first().entry())
                                        || !twice.first()
                                                .entry()
                                                .node()
                                                .equals(twice.second().entry().node())
                                ? " did not know of the first commit, and ran the request again"
                                : " had not logged its first decision, and ran the request again");
            case Unvoted unvoted ->
                Counts.of(unvoted.attempts(), "attempt") + " of "
                        + say.name(unvoted.abort().operation().client())
                        + " got no further than the vote: the coordinator of a two-phase commit needs every vote";
            case Deadlock deadlock ->
                "there was a deadlock: " + waits(deadlock)
                        + (isDistributed(deadlock)
                                ? ". No node saw the whole cycle, so only a timeout ended it"
                                : isGivenUp(deadlock)
                                        ? ". No node broke it before a client gave up"
                                        : "");
            case Blocked blocked ->
                say.name(blocked.first().operation().client()) + " was blocked for "
                        + SimTime.length(blocked.untilNanos() - blocked.first().atNanos())
                        + (blocked.attempts() > 1
                                ? ", over " + blocked.attempts() + " attempts,"
                                : "")
                        + " by the locks of " + journal.who(blocked.holder()) + ": "
                        + obstacle(blocked);
            case OwnWait own ->
                say.name(own.sleep().operation().client()) + " waited "
                        + SimTime.length(own.waitedNanos()) + " for "
                        + own.sleep().who().name() + ": "
                        + "one of its own statements is a wait of "
                        + SimTime.length(((Slept) own.sleep().step()).nanos());
            case AbortCount count ->
                "The run had " + Counts.grouped(count.total(), "abort") + ", "
                        + (count.alike() == count.total()
                                ? "each"
                                : Digits.grouped(count.alike()) + " of them")
                        + switch (((Aborted) count.example().step()).ground()) {
                            case DEADLOCK -> " to end a deadlock";
                            case TIME_OUT -> " after a timeout";
                            default -> " for the same kind of reason";
                        };
        };
    }

    /**
     * {@code (write skew)} or {@code (a lost update)}, the two cycles of two transactions that
     * textbooks name; empty for others.
     */
    private static String textbookName(List<Dependency> cycle) {
        List<Dependency> misses = cycle.stream()
                .filter(edge -> edge.kind() == Dependency.Kind.MISSED)
                .toList();
        if (cycle.size() != 2 || misses.isEmpty()) {
            return "";
        }
        Dependency miss = misses.getFirst();
        Dependency back = cycle.get(1 - cycle.indexOf(miss));
        boolean lost = back.kind() == Dependency.Kind.OVERWRITTEN
                && back.from().equals(miss.to())
                && (back.to().equals(miss.from())
                        || back.to().entry().actions().getFirst().kind() == Action.Kind.WRITE);
        return misses.size() == 2 ? " (write skew)" : lost ? " (a lost update)" : "";
    }

    /**
     * The words for the order that does not exist. A cycle that needs real time may still be
     * serializable.
     */
    private static String noOrder(NoSerialOrder order) {
        return "no serial order"
                + (order.cycle().stream().anyMatch(edge -> edge.kind() == Dependency.Kind.EARLIER)
                        ? " that respects real time"
                        : "");
    }

    private static String dependencies(NoSerialOrder order) {
        return clauses(
                order.cycle().stream().map(TransactionSentences::dependency).toList());
    }

    private static String dependency(Dependency edge) {
        String from = edge.from().who().name();
        String to = edge.to().who().name();
        return switch (edge.kind()) {
            case SEEN -> to + " saw " + JournalSentences.write(edge.from());
            case OVERWRITTEN ->
                JournalSentences.write(edge.to()) + " took effect after " + from + "'s";
            case MISSED -> from + " missed " + JournalSentences.write(edge.to());
            case EARLIER -> to + " began after " + from + " had ended";
        };
    }

    private static String clauses(List<String> all) {
        return String.join(", ", all.subList(0, all.size() - 1)) + ", and " + all.getLast();
    }

    /**
     * Why a read missed a write: it used an older snapshot, or its isolation level took no lasting
     * lock.
     */
    private static String whyMissed(Missed missed) {
        String reader = missed.read().who().name();
        String writer = missed.write().who().name();
        String key = TransactionCycle.key(missed.write().entry());
        TransactionStepClaim snapshot = missed.snapshot();
        if (snapshot != null
                && ((Snapshot) snapshot.step()).source() == Snapshot.Source.PARTICIPANT) {
            return reader + " read from a snapshot that " + snapshot.entry().node()
                    + " took by itself, before it had " + writer + "'s commit";
        } else if (snapshot != null) {
            return reader + " read from a snapshot "
                    + (snapshot.entry().isBefore(missed.commit().entry())
                            ? "taken before " + writer + " committed"
                            : "with an earlier timestamp than " + writer + "'s commit");
        }
        String meanwhile = missed.write().entry().isBefore(missed.read().entry())
                ? ", so " + reader + "'s read did not wait for " + writer
                        + " to commit its write of " + key
                : ", so " + writer + " could write " + key + " before " + reader + " ended";
        return switch (((Executed) missed.read().step()).guard()) {
            case SHORT_LOCK -> reader + " released its read lock right after the read" + meanwhile;
            case FOUND_LOCKS ->
                "at repeatable read a search locks only the objects that it finds" + meanwhile;
            case READ_UNCOMMITTED -> "at read uncommitted a read takes no lock" + meanwhile;
            default ->
                "at read committed a read takes no lock"
                        + (missed.commit().entry().isBefore(missed.read().entry())
                                ? ", so it did not wait for " + writer + "'s commit to reach "
                                        + missed.read().entry().node()
                                : meanwhile);
        };
    }

    private String clocks(SkewedSnapshot skew) {
        List<String> errors = new ArrayList<>();
        if (skew.behindNanos() > 0) {
            errors.add(journal.node(skew.snapshot()) + " stamped the snapshot by a clock that was "
                    + SimTime.length(skew.behindNanos()) + " behind");
        }
        if (skew.aheadNanos() > 0) {
            errors.add(journal.node(skew.commit()) + " stamped the commit by a clock that was "
                    + SimTime.length(skew.aheadNanos()) + " ahead");
        }
        if (errors.size() == 2) {
            errors = List.of("the clock of " + journal.node(skew.snapshot())
                    + ", which stamped the snapshot, was "
                    + SimTime.length(skew.behindNanos() + skew.aheadNanos()) + " behind that of "
                    + journal.node(skew.commit()));
        }
        return (errors.isEmpty() ? "the timestamps came from uncertain clocks" : errors.getFirst())
                + (skew.waited()
                        ? ", and the commit wait did not cover that"
                        : ", and there was no commit wait");
    }

    private static String validation(Unchecked passed) {
        return switch (((Committed) passed.commit().step()).validation()) {
            case WRITES ->
                "snapshot isolation checks only whether two transactions wrote the same object";
            case RUNNING_READERS ->
                "the check for conflicts left out the reads of committed transactions";
            default -> "the database did not check for changes since the snapshot";
        };
    }

    private String forgetting(Forgotten lost) {
        JournalEntry entry = lost.step().entry();
        String node = journal.node(lost.step());
        String what = entry.is(Voted.class)
                ? "its vote"
                : entry.is(Applied.class) ? "the commit" : "its decision to commit";
        if (!LostCommitStory.isLogged(entry)) {
            return (entry.is(Voted.class) ? "the participant " : "the coordinator ") + node
                    + " had not logged " + what + ", and forgot it";
        }
        return lost.unflushed()
                ? node + (lost.powerCut() ? " lost power" : " crashed") + " before it had flushed "
                        + what + " to its disk"
                : node + " had logged " + what + ", but that record did not survive";
    }

    private static String waits(Deadlock deadlock) {
        List<TransactionStepClaim> waits = deadlock.waits();
        return clauses(IntStream.range(0, waits.size())
                .mapToObj(i -> {
                    TransactionStepClaim wait = waits.get(i);
                    Waited step = (Waited) wait.step();
                    Named next = waits.get((i + 1) % waits.size()).who();
                    return wait.who().name()
                            + (step.held() && wait.others().contains(next)
                                    ? " waited for " + next.name() + "'s lock on "
                                    : " waited behind " + next.name() + " for ")
                            + step.target();
                })
                .toList());
    }

    private static boolean isGivenUp(Deadlock deadlock) {
        return deadlock.end().step() instanceof Aborted abort
                && abort.ground() == TransactionStep.Ground.GIVEN_UP;
    }

    private static boolean isDistributed(Deadlock deadlock) {
        return deadlock.waits().stream()
                        .map(wait -> wait.entry().node())
                        .distinct()
                        .count()
                > 1;
    }

    /** Why the holder of a lock did not end. */
    private String obstacle(Blocked blocked) {
        TransactionStep step = blocked.holder().step();
        String holder = blocked.holder().who().name();
        ProcessChanged stop = blocked.stop();
        String state = stop == null
                ? ""
                : stop.change() == ProcessChanged.Change.PAUSED ? " was paused" : " had crashed";
        return switch (step) {
            case Voted _ ->
                "in two-phase commit " + journal.node(blocked.holder()) + " had voted for "
                        + holder
                        + " and could not unlock without the decision"
                        + (stop == null
                                ? ""
                                : ", but the coordinator " + say.name(stop.node()) + state);
            case Abandoned given ->
                journal.node(blocked.holder()) + " kept them while it heard nothing more about "
                        + holder + " from the coordinator " + given.coordinator()
                        + (stop == null ? "" : ", which" + state);
            case Slept sleep ->
                holder + " kept them during its own wait of " + SimTime.length(sleep.nanos());
            case CommitWait wait ->
                holder + " kept them during its commit wait of " + SimTime.length(wait.nanos());
            case Waited wait ->
                holder + " kept them while it waited for the lock on " + wait.target();
            default ->
                holder + " had locked " + ((Waited) blocked.first().step()).target()
                        + " first, and a transaction keeps its locks until it ends";
        };
    }
}
