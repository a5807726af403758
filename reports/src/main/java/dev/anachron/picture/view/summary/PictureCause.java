package dev.anachron.picture.view.summary;

import dev.anachron.base.NodeId;
import dev.anachron.check.order.WriteOrder;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Copy;
import dev.anachron.explain.Path;
import dev.anachron.explain.Step;
import dev.anachron.picture.view.chart.Windows;
import dev.anachron.picture.view.chart.queue.QueueChart;
import dev.anachron.report.Judged;

import java.util.List;

/** The cause that a story has found, if the messages and values of a picture do not show it. */
public sealed interface PictureCause {
    PictureCause NONE = new None();

    /** There is nothing to add. */
    record None() implements PictureCause {}

    /**
     * The numbers of versions decided which write stayed.
     *
     * @param clock whether a wrong clock gave these numbers
     */
    record Versions(boolean clock) implements PictureCause {
        String word() {
            return clock ? "timestamp" : "version";
        }
    }

    /**
     * Requests waited at a node.
     *
     * @param lengths the longest queue in each window
     */
    record Queue(String node, Windows windows, List<Integer> lengths) implements PictureCause {}

    /** A node that had removed an item merged a copy that still had it. */
    record Merge(String from, String to, long sentNanos, long atNanos, String item)
            implements PictureCause {}

    /** The cause in the story of a finding. Stories take time, so one is made only if it can have such a cause. */
    static PictureCause of(Judged judged, Judged.Finding finding, PictureSubject subject) {
        if (subject.kind().ofWholeRun()) {
            return judged.claims(finding).stream()
                    .filter(Path.Queue.class::isInstance)
                    .findFirst()
                    .map(claim -> queue(judged, ((Path.Queue) claim).node()))
                    .orElse(NONE);
        }
        if (subject.kind() == PictureSubject.Kind.RETURNED) {
            return judged.claims(finding).stream()
                    .filter(Copy.Merged.class::isInstance)
                    .findFirst()
                    .map(claim -> merge((Copy.Merged) claim))
                    .orElse(NONE);
        }
        boolean leaderless = judged.dossier().parts().stream()
                .anyMatch(part -> WriteOrder.of(part).leaderless());
        List<Claim> claims = leaderless ? judged.claims(finding) : List.of();
        return claims.stream().anyMatch(Copy.Outnumbered.class::isInstance)
                ? new Versions(claims.stream().anyMatch(Step.Clock.class::isInstance))
                : NONE;
    }

    private static PictureCause merge(Copy.Merged merged) {
        return new Merge(
                merged.message().from().name(),
                merged.message().to().name(),
                merged.sentNanos(),
                merged.atNanos(),
                merged.item().text());
    }

    private static PictureCause queue(Judged judged, NodeId node) {
        List<Integer> lengths = QueueChart.lengths(judged, node);
        return lengths.isEmpty() ? NONE : new Queue(node.name(), Windows.of(judged.run()), lengths);
    }
}
