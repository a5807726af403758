package dev.anachron.explain.text;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.copy.MissedChange;
import dev.anachron.history.Operation;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Sums up a story about copies of a change. */
record CopySummary(Notation say) implements Summary {

    /** More would fill the headline. */
    private static final int FEW_ITEMS = 3;

    @Override
    public Optional<String> outcome(List<Claim> story) {
        return new Claims(story).first(Conclusion.class).map(this::outcome);
    }

    @Override
    public Optional<String> cause(List<Claim> story) {
        if (outcome(story).isEmpty()) {
            return Optional.empty();
        }
        Claims claims = new Claims(story);
        CopyFaultSummary faults = new CopyFaultSummary(say, claims);
        VersionSummary versions = new VersionSummary(say, claims, faults);
        ReplicationSummary replication = new ReplicationSummary(say, claims, faults);
        // A decision explains more than a loss, and a loss more than the lack that follows it.
        return new RequestSummary(say, claims, faults)
                .cause()
                .or(() -> claims.first(Conclusion.BothTook.class)
                        .map(new ConclusionSentences(say)::checkedThenWrote))
                .or(versions::conflict)
                .or(replication::loss)
                .or(versions::quorum)
                .or(replication::lag)
                .map(faults::withOthers);
    }

    private @Nullable String outcome(Conclusion conclusion) {
        if (conclusion instanceof Conclusion.Stale stale) {
            return stale(stale, stale.operation());
        } else if (conclusion instanceof Conclusion.WentBack back) {
            return wentBack(back, back.operation(), back.before());
        } else if (conclusion instanceof Conclusion.Lost lost) {
            return lost.change().operation() == null
                    ? "a new leader lacked an entry that had been committed"
                    : (ConclusionSentences.isOneOfSum(lost)
                                    ? "an addition"
                                    : say.own(lost.change()))
                            + " was acknowledged and then lost";
        } else if (conclusion instanceof Conclusion.BothTook both) {
            return say.names(List.of(both.other().client(), both.operation().client()))
                    + " both took " + both.operation().command().key();
        } else if (conclusion instanceof Conclusion.Apart apart) {
            return say.own(apart.other()) + " and " + say.own(apart.operation())
                    + " were each answered as if the other had not happened";
        } else if (conclusion instanceof Conclusion.Returned returned) {
            return returned.item().text() + " came back after "
                    + say.name(returned.removal().client()) + " had removed it";
        } else if (conclusion instanceof Conclusion.DoneAgain again) {
            return say.own(again.operation()) + " took effect " + Notation.times(again.count());
        } else if (conclusion instanceof Conclusion.TookEffectLate late) {
            return say.own(late.operation()) + " appeared after it had timed out and "
                    + got(late.missed(), null);
        } else if (conclusion instanceof Conclusion.Diverged diverged) {
            return "the replicas still disagreed " + SimTime.length(diverged.quietNanos())
                    + " after the last change"
                    + (diverged.operation().value() instanceof Value.Text
                                    || Value.items(diverged.operation().value()).size() > FEW_ITEMS
                            ? " of " + diverged.operation().command().key()
                            : " (" + got(diverged.other(), null) + ", "
                                    + got(diverged.operation(), null) + ")");
        } else if (conclusion instanceof Conclusion.Unwritten unwritten) {
            return got(unwritten.operation(), null) + ", which no client had written";
        } else if (conclusion instanceof Conclusion.Altered altered) {
            return got(altered.operation(), null);
        } else if (conclusion instanceof Conclusion.Unexplained odd) {
            return got(odd.operation(), null)
                    + (odd.operation().value() instanceof Value.Siblings
                            ? ", several values at once"
                            : ", which does not fit the other answers");
        }
        return null;
    }

    private String stale(Conclusion.Stale stale, Operation answer) {
        Command missed = stale.change().command();
        return got(answer, missed == null ? null : MissedChange.item(missed)) + " after "
                + (missed == null ? "a newer value" : say.own(stale.change()))
                + (stale.acknowledged() ? " was acknowledged" : " was committed");
    }

    private String wentBack(Conclusion.WentBack back, Operation read, Operation before) {
        Value item = back.item();
        String after = before.client().equals(read.client())
                ? " after having "
                : " after " + say.name(before.client()) + " had ";
        if (item != null) {
            return say.name(read.client()) + " did not find " + item.text() + after + "read it";
        }
        return got(read, null)
                + after
                + (before.value().equals(Value.NIL)
                        ? "found no value"
                        : "read " + (back.older() ? "the newer " : "")
                                + Notation.answer(before, null));
    }

    private String got(Operation answer, @Nullable Value item) {
        if (!answer.isRead()) {
            return say.own(answer) + " returned " + Value.brief(answer.value());
        }
        List<Value> items = Value.items(answer.value());
        if (item != null && items.size() > FEW_ITEMS) {
            return say.name(answer.client()) + " read " + answer.command().key()
                    + (items.contains(item) ? " with " : " without ") + item.text();
        }
        return say.name(answer.client())
                + (answer.value().equals(Value.NIL)
                        ? " found no value of " + answer.command().key()
                        : " read " + Notation.answer(answer, item));
    }
}
