package dev.anachron.explain;

import dev.anachron.base.Digits;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import dev.anachron.base.SimTime;
import dev.anachron.trace.Storm;

/** Sums up a story about logical clocks, a storm, an exception, a workload's promise or a node that stays behind. */
record NodeSummary(Notation say) implements Summary {
    @Override
    public Optional<String> outcome(List<Claim> story) {
        NodeSentences words = new NodeSentences(say);
        return Summary.first(story, NodeClaim.Misordered.class)
                .map(words::misordered)
                .or(() -> Summary.first(story, Conclusion.Stormed.class).map(stormed -> storm(stormed.storm())))
                .or(() -> Summary.first(story, NodeClaim.Threw.class).map(threw -> say.name(threw.exception().node()) + " crashed at " + SimTime.moment(threw.atNanos())))
                .or(() -> Summary.first(story, NodeClaim.SameId.class).map(words::sameId))
                .or(() -> Summary.first(story, NodeClaim.Lagging.class).map(words::lagging));
    }

    private String storm(Storm storm) {
        String count = Digits.grouped(storm.count());
        return (storm.kind() == Storm.Kind.TIMERS ? say.name(storm.node()) + " handled a storm of " + count + " timers" : "the nodes sent a storm of " + count + " messages")
                + " from " + SimTime.moment(storm.fromNanos()) + " on";
    }

    @Override
    public Optional<String> cause(List<Claim> story) {
        NodeSentences words = new NodeSentences(say);
        return Summary.first(story, NodeClaim.Misordered.class)
                .map(words::why)
                .or(() -> Summary.first(story, NodeClaim.Loop.class).map(words::loop))
                .or(() -> Summary.first(story, NodeClaim.Threw.class).map(NodeClaim.Threw::exception)
                        .map(thrown -> say.name(thrown.node()) + "'s code threw " + thrown.place() + " while " + thrown.doing()))
                .or(() -> Summary.first(story, NodeClaim.Unreached.class).map(words::unreached))
                .or(() -> Summary.first(story, NodeClaim.SameId.class).map(same -> words.server(same.operation()) + " chose an id that "
                        + (Objects.equals(same.operation().servedBy(), same.earlier().servedBy()) ? "it had already given" : words.server(same.earlier()) + " chose, too")))
                .or(() -> Summary.first(story, NodeClaim.Refusal.class).map(words::refusal))
                .or(() -> Summary.first(story, NodeClaim.Traffic.class).map(words::traffic))
                .map(mechanism -> new FaultSummary(say).before(mechanism, story));
    }
}
