package dev.anachron.explain.text;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.lock.FencedWrites;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.explain.Copy;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.Stamp;
import dev.anachron.explain.Step;
import dev.anachron.spi.Fact;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sums up a story about a lock with leases, and the storage that it protects. */
record LockSummary(Notation say) implements Summary {
    @Override
    public Optional<String> outcome(List<Claim> claims) {
        Claims story = new Claims(claims);
        CoordinationSentences words = new CoordinationSentences(say);
        return story.first(Conclusion.SharedLock.class)
                .map(this::shared)
                .or(() -> story.first(CoordinationClaim.Forgotten.class)
                        .map(two -> words.holder(two.given()) + " and " + words.holder(two.again())
                                + " had the lock at the same time"))
                .or(() -> story.first(Step.SentUnderLock.class)
                        .map(sent -> say.name(sent.operation().client()) + "'s write was refused"));
    }

    private String shared(Conclusion.SharedLock shared) {
        NodeId successor = shared.successor();
        FencedWrites.LostUpdate update = shared.update();
        return say.name(shared.operation().client()) + "'s write took effect "
                + (successor == null
                        ? "with an old token"
                        : "after " + say.name(successor) + " was given the lock")
                + (update == null
                        ? ""
                        : ", and " + say.name(update.lost().client()) + "'s update was lost");
    }

    @Override
    public Optional<String> cause(List<Claim> claims) {
        Claims story = new Claims(claims);
        CopyFaultSummary faults = new CopyFaultSummary(say, story);
        return story.first(CoordinationClaim.Forgotten.class)
                .map(two -> "the restarted lock service had forgotten that "
                        + new CoordinationSentences(say).holder(two.given()) + " held the lock")
                .or(() -> story.first(Step.SentUnderLock.class)
                        .map(sent -> Stream.concat(
                                        loss(sent, story, faults).stream(), storage(story).stream())
                                .collect(Collectors.joining(", and "))))
                .map(faults::withOthers);
    }

    /** How the writer lost its lock. */
    private Optional<String> loss(Step.SentUnderLock sent, Claims story, CopyFaultSummary faults) {
        String client = say.name(sent.operation().client());
        List<Noted> own = story.all(Step.Stated.class)
                .map(Step.Stated::noted)
                .filter(noted -> noted.fact() instanceof Fact.Lease lease
                        && lease.token() == ((Command.Write) sent.operation().command()).token())
                .toList();
        if (own.size() < 2) {
            return story.first(CoordinationClaim.WrongRelease.class)
                    .map(wrong -> say.name(wrong.client()) + "'s release with another token freed "
                            + client + "'s lock");
        }
        Optional<Copy.ClockError> fast =
                story.first(Copy.ClockError.class).filter(clock -> clock.errorNanos() > 0);
        if (fast.isPresent()) {
            faults.mention(FaultType.CLOCK);
            return Optional.of("the clock of " + say.name(fast.get().node()) + " was "
                    + Stamp.error(fast.get().errorNanos()) + " when it ended " + client
                    + "'s lease");
        }
        String how = ((Fact.Lease) own.get(1).fact()).change() == Fact.Lease.Change.EXPIRED
                ? "'s lease expired after "
                        + SimTime.length(own.get(1).atNanos() - own.get(0).atNanos()) + ","
                : "'s hold ended";
        return Optional.of(client
                + how
                + (sent.lost() == null ? " before its write arrived" : " before it wrote"));
    }

    private Optional<String> storage(Claims story) {
        return story.first(Step.TakenLate.class)
                .map(late -> "the storage "
                        + story.all(Copy.Rule.class)
                                .filter(rule ->
                                        rule.reason().cause() == late.noted().cause())
                                .findFirst()
                                .map(new CopySentences(say)::rule)
                                .orElse(say.name(late.noted().node())
                                        + (late.newer() == null
                                                ? " accepted the write"
                                                : " accepted the old token after a newer one")))
                .or(() -> story.first(NodeClaim.Refusal.class)
                        .map(refusal -> say.name(refusal.reason().node()) + " said that "
                                + refusal.reason().why()));
    }
}
