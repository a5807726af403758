package dev.anachron.explain.text;

import dev.anachron.base.Action;
import dev.anachron.base.Counts;
import dev.anachron.base.Enumerations;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.TransactionClaim.AbortCount;
import dev.anachron.explain.TransactionClaim.Blocked;
import dev.anachron.explain.TransactionClaim.CommittedTwice;
import dev.anachron.explain.TransactionClaim.Deadlock;
import dev.anachron.explain.TransactionClaim.Dependency;
import dev.anachron.explain.TransactionClaim.DirtyRead;
import dev.anachron.explain.TransactionClaim.Forgotten;
import dev.anachron.explain.TransactionClaim.GaveUp;
import dev.anachron.explain.TransactionClaim.Missed;
import dev.anachron.explain.TransactionClaim.NoSerialOrder;
import dev.anachron.explain.TransactionClaim.OwnWait;
import dev.anachron.explain.TransactionClaim.Retried;
import dev.anachron.explain.TransactionClaim.SkewedSnapshot;
import dev.anachron.explain.TransactionClaim.SplitSnapshot;
import dev.anachron.explain.TransactionClaim.Took;
import dev.anachron.explain.TransactionClaim.Unchecked;
import dev.anachron.explain.TransactionClaim.Undelivered;
import dev.anachron.explain.TransactionClaim.Unvoted;
import dev.anachron.explain.transaction.TransactionCycle;
import dev.anachron.spi.internal.TransactionStep.Aborted;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Sums up a story about the statements, locks and commits of transactions. */
final class TransactionSummary implements Summary {
    private final TransactionSentences words;
    private final JournalSentences steps;

    TransactionSummary(Notation say) {
        this.words = new TransactionSentences(say);
        this.steps = new JournalSentences(say);
    }

    @Override
    public Optional<String> outcome(List<Claim> story) {
        return last(story, NoSerialOrder.class)
                .map(this::anomaly)
                .or(() -> last(story, DirtyRead.class).map(words::dirty))
                .or(() -> last(story, Forgotten.class).map(TransactionSentences::lost))
                .or(() -> last(story, CommittedTwice.class)
                        .map(twice -> steps.who(twice.first()) + " was committed twice"))
                .or(() -> last(story, Deadlock.class)
                        .map(deadlock -> aborted(
                                deadlock.end(), " in a deadlock" + waited(deadlock), story)))
                .or(() -> last(story, Blocked.class).map(words::blocked))
                .or(() -> last(story, OwnWait.class).map(words::waited))
                .or(() -> last(story, Unvoted.class).map(words::unvoted))
                .or(() -> abort(story).map(abort -> aborted(abort, "", story)));
    }

    @Override
    public Optional<String> cause(List<Claim> story) {
        return last(story, SkewedSnapshot.class)
                .map(words::clocks)
                .or(() -> last(story, SplitSnapshot.class).map(words::split))
                .or(() -> last(story, Missed.class)
                        .map(missed -> TransactionSentences.rule(missed)
                                + last(story, Unchecked.class)
                                        .map(passed ->
                                                ", and " + TransactionSentences.validation(passed))
                                        .orElseGet(() -> missed.snapshot() == null
                                                        && missed.read()
                                                                .entry()
                                                                .isBefore(missed.commit()
                                                                        .entry())
                                                ? ""
                                                : faults(story))))
                .or(() -> last(story, DirtyRead.class)
                        .map(dirty -> "at read uncommitted a read sees writes before their commit"))
                .or(() -> last(story, Forgotten.class)
                        .map(lost ->
                                words.forgetting(lost) + (lost.unflushed() ? "" : faults(story))))
                .or(() -> last(story, CommittedTwice.class)
                        .map(twice -> words.repetition(twice) + faults(story)))
                .or(() -> last(story, Deadlock.class)
                        .map(deadlock -> TransactionSentences.waits(deadlock)
                                + (TransactionSentences.isDistributed(deadlock)
                                        ? ", on different nodes"
                                        : TransactionSentences.isGivenUp(deadlock)
                                                ? ", until a client gave up"
                                                : "")))
                .or(() -> last(story, Blocked.class).map(blocked -> obstacle(blocked, story)))
                .or(() -> last(story, OwnWait.class).map(TransactionSentences::sleep))
                .or(() -> last(story, Unvoted.class)
                        .map(any -> TransactionSentences.EVERY_VOTE + ", but "
                                + last(story, Undelivered.class)
                                        .map(words::undelivered)
                                        .orElse("not all came in time")
                                + faults(story)))
                .or(() -> abort(story).map(abort -> steps.ground(abort) + faults(story)));
    }

    /** Cycles of two have names in textbooks. */
    private String anomaly(NoSerialOrder order) {
        List<Dependency> cycle = order.cycle();
        Dependency miss = cycle.stream()
                .filter(edge -> edge.kind() == Dependency.Kind.MISSED)
                .findFirst()
                .orElse(null);
        String members = Enumerations.all(cycle.stream()
                .map(Dependency::from)
                .sorted(Comparator.comparingInt(one -> one.who().number()))
                .map(steps::who)
                .toList());
        if (cycle.size() > 2 || miss == null) {
            return members + " committed with results that fit "
                    + TransactionSentences.noOrder(order);
        }
        Dependency back = cycle.get(1 - cycle.indexOf(miss));
        String reader = steps.who(miss.from());
        String write = JournalSentences.write(miss.to());
        return switch (back.kind()) {
            case MISSED -> members + " each missed the other's write (write skew)";
            case EARLIER -> reader + " missed " + write + ", which was committed before it began";
            case SEEN ->
                back.from().equals(miss.to())
                        ? reader + " looked for "
                                + TransactionCycle.key(miss.to().entry()) + " twice, and saw "
                                + write + " only once"
                        : reader + " saw " + JournalSentences.write(back.from()) + " but missed "
                                + write;
            case OVERWRITTEN ->
                back.from().equals(miss.to())
                                && (back.to().equals(miss.from())
                                        || back.to().entry().actions().get(0).kind()
                                                == Action.Kind.WRITE)
                        ? reader + " overwrote " + write + " without having seen it (a lost update)"
                        : reader + " missed " + write + ", and yet wrote "
                                + TransactionCycle.key(back.to().entry()) + " after it";
        };
    }

    private static String waited(Deadlock deadlock) {
        long nanos = deadlock.end().atNanos() - deadlock.waits().get(0).atNanos();
        return nanos > 0 ? " after waiting " + SimTime.length(nanos) : "";
    }

    /** In a chain of waits, the first holder is the cause. */
    private String obstacle(Blocked blocked, List<Claim> story) {
        Blocked root =
                last(story.subList(0, story.indexOf(blocked)), Blocked.class).orElse(blocked);
        return (root.equals(blocked)
                        ? ""
                        : blocked.holder().who().name() + " itself waited for the locks of "
                                + root.holder().who().name() + ", and ")
                + words.obstacle(root)
                + (root.stop() != null
                        ? ""
                        : last(story, Undelivered.class)
                                        .map(lost -> ", but " + words.undelivered(lost))
                                        .orElse("")
                                + faults(story));
    }

    private String aborted(Took abort, String how, List<Claim> story) {
        return steps.who(abort) + " was aborted" + how
                + last(story, Retried.class)
                        .filter(retry -> retry.who().equals(abort.who()))
                        .map(retry -> ", and had to run again")
                        .or(() -> last(story, GaveUp.class)
                                .filter(end -> end.who().equals(abort.who()))
                                .map(end -> ", and never committed"))
                        .orElse("")
                + last(story, AbortCount.class)
                        .map(count -> " (one of " + Counts.grouped(count.total(), "abort") + ")")
                        .orElse("");
    }

    private static Optional<Took> abort(List<Claim> story) {
        return new Claims(story)
                .all(Took.class)
                .filter(took -> took.entry().is(Aborted.class))
                .findFirst();
    }

    /** The faults that other runs have confirmed, if there is only one such set. */
    private static String faults(List<Claim> story) {
        return last(story, Conclusion.Cause.class)
                .filter(cause -> cause.ways().size() == 1)
                .map(cause -> cause.ways().get(0).faults())
                .filter(faults -> !faults.isEmpty())
                .map(faults -> " after "
                        + Enumerations.all(
                                faults.stream().map(Notation::faultAt).toList()))
                .orElse("");
    }

    private static <C> Optional<C> last(List<Claim> story, Class<C> kind) {
        return new Claims(story).last(kind);
    }
}
