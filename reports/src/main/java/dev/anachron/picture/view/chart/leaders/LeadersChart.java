package dev.anachron.picture.view.chart.leaders;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.base.SimTime;
import dev.anachron.check.invariant.Roles;
import dev.anachron.engine.Run;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Height;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.picture.view.timeline.LeaderSpan;
import dev.anachron.report.Judged;
import dev.anachron.report.messages.NodeStatus;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Draws a lane for each node, with a bar for each time in which it believed itself leader. The part
 * after it was voted out is grey.
 */
public final class LeadersChart extends Chart {
    /** More shards are only counted in the subtitle. */
    private static final int SHARDS_AT_MOST = 6;

    public LeadersChart() {
        super(
                "leaders",
                "Who believed itself leader",
                "Each bar is a time during which a node took itself for the leader of a term. Where"
                        + " the bar turns grey, a later term already had a leader: the node was voted out"
                        + " and did not know.");
    }

    @Override
    public boolean applies(Judged judged) {
        return judged.hasRoles();
    }

    /** What all parts of the picture need. */
    private record Facts(List<NodeId> nodes, List<LeaderSpan> leaders, Shards shards, String era) {
        List<String> lanes() {
            return nodes.stream()
                    .map(node ->
                            node + (shards.divided() ? " · " + shards.of(node).name() : ""))
                    .toList();
        }
    }

    @Override
    public Figure draw(Judged judged) {
        Run run = judged.run();
        List<NodeId> nodes = judged.setup().cluster().nodes().stream()
                .filter(node -> !run.trace().shards().routers().contains(node))
                .toList();
        List<LeaderSpan> leaders =
                new ArrayList<>(LeaderSpan.of(judged.timeline(), run.simulatedNanos()));
        leaders.sort(
                Comparator.comparingLong((LeaderSpan leader) -> leader.span().toNanos())
                        .thenComparing(LeaderSpan::node));
        Facts facts = new Facts(nodes, leaders, run.trace().shards(), Roles.era(run.trace()));
        return OverTime.figure(
                run,
                heading(judged, facts),
                new Axis.Lanes("", facts.lanes()),
                series(judged, facts));
    }

    private static List<Series> series(Judged judged, Facts facts) {
        List<Series.Span> rightful = new ArrayList<>();
        List<Series.Span> outvoted = new ArrayList<>();
        for (LeaderSpan leader : facts.leaders()) {
            int lane = facts.nodes().indexOf(leader.node());
            long end = leader.span().toNanos();
            long until = Math.min(end, leader.outvotedNanos());
            String label = facts.era() + " " + leader.epoch();
            rightful.add(OverTime.span(lane, leader.span().fromNanos(), until, label));
            if (until < end) {
                outvoted.add(OverTime.span(lane, until, end, ""));
            }
        }
        List<Series.Span> paused = stopped(facts.nodes(), judged, NodeStatus.PAUSED);
        List<Series.Span> crashed = stopped(facts.nodes(), judged, NodeStatus.DOWN);
        return Series.withMarks(
                new Series.Spans("leader", Role.LEADER, Height.FULL, rightful),
                new Series.Spans("voted out, unaware", Role.OUTVOTED, Height.FULL, outvoted),
                new Series.Spans("paused", Role.INDETERMINATE, Height.THIN, paused),
                new Series.Spans("crashed", Role.DOWN, Height.THIN, crashed));
    }

    /** The times in which nodes were paused or down, lane by lane. */
    private static List<Series.Span> stopped(List<NodeId> nodes, Judged judged, NodeStatus status) {
        return judged.timeline().stops().stream()
                .filter(stop -> NodeStatus.of(stop) == status
                        && nodes.contains(stop.began().node()))
                .map(stop -> OverTime.span(
                        nodes.indexOf(stop.began().node()),
                        stop.fromNanos(),
                        Math.min(stop.toNanos(), judged.run().simulatedNanos()),
                        ""))
                .sorted(Comparator.comparingInt(Series.Span::lane))
                .toList();
    }

    private Figure.Heading heading(Judged judged, Facts facts) {
        return summaryHeading(
                judged,
                "A lane for each node with a bar while it believed itself leader",
                summary(facts),
                facts.leaders().isEmpty());
    }

    private static List<String> summary(Facts facts) {
        if (facts.leaders().isEmpty()) {
            return List.of("no node became leader");
        }
        String ledTerms = ledTermsText(facts);
        LeaderSpan longest = null;
        long longestNanos = 0;
        for (LeaderSpan leader : facts.leaders()) {
            long overlapNanos = leader.span().toNanos() - leader.outvotedNanos();
            if (overlapNanos > longestNanos) {
                longest = leader;
                longestNanos = overlapNanos;
            }
        }
        return longest == null
                ? List.of(ledTerms + ", never two at once"
                        + (facts.shards().divided() ? " in a shard" : ""))
                : List.of(
                        longest.node() + " believed itself leader for "
                                + SimTime.span(longestNanos / SimTime.MILLI * SimTime.MILLI)
                                + " after it was voted out",
                        ledTerms);
    }

    /**
     * The number of terms with a leader, such as {@code 2 terms had a leader} or
     * {@code leaders in 2 terms of s1, one term of s2}.
     */
    private static String ledTermsText(Facts facts) {
        Shards shards = facts.shards();
        if (shards.all().size() > SHARDS_AT_MOST) {
            return facts.leaders().size() + " leaders in " + shards.all().size() + " shards";
        }
        return shards.divided()
                ? "leaders in "
                        + shards.all().stream()
                                .map(shard -> terms(shard, facts) + " of " + shard.name())
                                .collect(Collectors.joining(", "))
                : terms(shards.all().getFirst(), facts) + " had a leader";
    }

    private static String terms(Shard shard, Facts facts) {
        long terms = facts.leaders().stream()
                .filter(leader -> facts.shards().of(leader.node()).equals(shard))
                .mapToLong(LeaderSpan::epoch)
                .distinct()
                .count();
        return terms == 1 ? "one " + facts.era() : terms + " " + facts.era() + "s";
    }
}
