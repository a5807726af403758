package dev.anachron.picture.view.timeline;

import dev.anachron.base.NodeId;
import dev.anachron.picture.layout.TimeSpan;
import dev.anachron.trace.ClusterTimeline;

import java.util.List;

/**
 * A time in which a node believed that it led. Times of different nodes may overlap, if a leader
 * does not know yet that it was voted out.
 *
 * @param node the node
 * @param epoch the term (view, ballot) in which it believed to lead
 * @param span from the beginning of its role until another role, a crash or the end of the run
 * @param outvotedNanos as by {@link ClusterTimeline#outvotedNanos}
 */
public record LeaderSpan(NodeId node, long epoch, TimeSpan span, long outvotedNanos) {
    /** All leaderships of a run, in the order of their beginnings. */
    public static List<LeaderSpan> of(ClusterTimeline timeline, long endNanos) {
        return timeline.leaderships().stream()
                .map(role -> new LeaderSpan(
                        role.node(),
                        role.epoch(),
                        TimeSpan.of(role, endNanos),
                        timeline.outvotedNanos(role)))
                .toList();
    }
}
