package dev.anachron.explain.text;

import dev.anachron.base.Command;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.explain.Step;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Znodes;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Sums up a story about the clients of a coordination service. */
record SessionSummary(Notation say) implements Summary {
    @Override
    public Optional<String> outcome(List<Claim> claims) {
        Claims story = new Claims(claims);
        CoordinationSentences words = new CoordinationSentences(say);
        return story.first(CoordinationClaim.OldCopy.class)
                .map(words::used)
                .or(() -> story.first(CoordinationClaim.Herd.class).map(words::herd))
                .or(() -> story.first(CoordinationClaim.EndedEarly.class)
                        .map(early -> say.name(Znodes.client(
                                        ((Fact.SessionEnds) early.end().fact()).session()))
                                + " lost its session too early"))
                .or(() -> wentBack(story)
                        .map(later ->
                                say.name(later.noted().node()) + " saw an older state than before"))
                .or(() ->
                        story.first(Conclusion.Broken.class).flatMap(broken -> twoHolders(story)));
    }

    private Optional<String> twoHolders(Claims story) {
        return story.all(Step.Holder.class)
                .filter(one -> one.other() != null)
                .findFirst()
                .map(holder -> {
                    Fact.Lease lease = (Fact.Lease) holder.noted().fact();
                    return say.names(
                                    List.of(Objects.requireNonNull(holder.other()), lease.client()))
                            + (lease.lock().equals(Command.Acquire.ELECTION)
                                    ? " led"
                                    : " had the lock")
                            + " at the same time";
                });
    }

    @Override
    public Optional<String> cause(List<Claim> claims) {
        Claims story = new Claims(claims);
        CoordinationSentences words = new CoordinationSentences(say);
        return story.first(CoordinationClaim.OldCopy.class)
                .map(words::why)
                .or(() -> story.first(CoordinationClaim.Herd.class)
                        .flatMap(herd -> watched(herd, story)))
                .or(() -> story.first(CoordinationClaim.EndedEarly.class).map(words::tooEarly))
                .or(() -> story.first(CoordinationClaim.SecondNode.class).map(words::secondNode))
                .or(() -> story.first(CoordinationClaim.NotDeleted.class).map(words::notDeleted))
                .or(() -> story.first(CoordinationClaim.SilentOwner.class).map(words::silentOwner))
                .or(
                        () -> story.first(CoordinationClaim.Unlisted.class)
                                .map(
                                        one -> say.name(one.client())
                                                + " took over as soon as its watch fired, without checking that it was first in the queue"))
                .or(() -> wentBack(story)
                        .map(later -> say.name(later.server()) + " served "
                                + say.name(later.noted().node())
                                + " although it was behind the state that this client had seen"))
                .map(mechanism -> new FaultSummary(say).appendedTo(mechanism, story));
    }

    private Optional<String> watched(CoordinationClaim.Herd herd, Claims story) {
        return story.all(Step.Woken.class)
                .map(Step.Woken::waking)
                .filter(waking -> waking.clients().size() == herd.most())
                .findFirst()
                .map(waking ->
                        say.names(waking.clients().stream().sorted().toList()) + " watched the "
                                + (herd.most() > 1 ? "same " : "") + "node /" + waking.path());
    }

    /** A story tells two answers only if the second one was from an older state. */
    private static Optional<Step.Informed> wentBack(Claims story) {
        return story.all(Step.Informed.class).skip(1).findFirst();
    }
}
