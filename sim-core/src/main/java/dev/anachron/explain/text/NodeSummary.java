package dev.anachron.explain.text;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.Path;
import dev.anachron.trace.Storm;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Sums up a story about logical clocks, a storm, an exception, a workload's promise or a node that stays behind. */
record NodeSummary(Notation say) implements Summary {
    @Override
    public Optional<String> outcome(List<Claim> claims) {
        Claims story = new Claims(claims);
        NodeSentences words = new NodeSentences(say);
        return story.first(NodeClaim.Misordered.class)
                .map(words::misordered)
                .or(() -> story.first(Conclusion.Stormed.class)
                        .map(stormed -> storm(stormed.storm())))
                .or(() -> story.first(NodeClaim.Threw.class)
                        .map(threw -> say.name(threw.exception().node()) + " crashed at "
                                + SimTime.moment(threw.atNanos())))
                .or(() -> story.first(NodeClaim.SameId.class).map(words::sameId))
                .or(() -> story.first(NodeClaim.Lagging.class).map(words::lagging))
                .or(() -> story.first(NodeClaim.Traffic.class)
                        .map(traffic ->
                                "the run took " + Counts.grouped(traffic.total(), "message")));
    }

    private String storm(Storm storm) {
        String count = Digits.grouped(storm.count());
        return (storm.kind() == Storm.Kind.TIMERS
                        ? say.name(storm.node()) + " handled a storm of " + count + " timers"
                        : "the nodes sent a storm of " + count + " messages")
                + " from " + SimTime.moment(storm.fromNanos()) + " on";
    }

    @Override
    public Optional<String> cause(List<Claim> claims) {
        Claims story = new Claims(claims);
        NodeSentences words = new NodeSentences(say);
        if (story.has(NodeClaim.Lagging.class) && story.has(ConsensusClaim.class)) {
            return Optional.empty(); // the loss of an entry says more than the refusals that follow
        }
        return story.first(NodeClaim.Misordered.class)
                .map(words::why)
                .or(() -> story.first(NodeClaim.Loop.class).map(words::loop))
                .or(() -> story.first(NodeClaim.Threw.class)
                        .map(NodeClaim.Threw::exception)
                        .map(thrown -> say.name(thrown.node()) + "'s code threw " + thrown.place()
                                + " while " + thrown.doing()))
                .or(() -> story.first(NodeClaim.Unreached.class).map(words::unreached))
                .or(() -> story.first(NodeClaim.SameId.class)
                        .map(same -> words.server(same.operation()) + " chose an id that "
                                + (Objects.equals(
                                                same.operation().servedBy(),
                                                same.earlier().servedBy())
                                        ? "it had already given"
                                        : words.server(same.earlier()) + " chose, too")))
                .or(() -> story.first(NodeClaim.Refusal.class).map(words::refusal))
                .or(() -> story.first(NodeClaim.Lagging.class)
                        .flatMap(lagging -> story.first(Path.Messages.class))
                        .map(lost -> new PathSentences(say).clauses(List.of(lost))))
                .or(() -> story.first(NodeClaim.Traffic.class).map(words::traffic))
                .map(mechanism -> new FaultSummary(say).appendedTo(mechanism, story));
    }
}
