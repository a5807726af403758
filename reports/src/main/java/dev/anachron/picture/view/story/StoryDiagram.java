package dev.anachron.picture.view.story;

import dev.anachron.check.Dossier;
import dev.anachron.explain.Claim;
import dev.anachron.picture.model.Drawing;
import dev.anachron.report.Judged;

import java.util.List;
import java.util.Optional;

/**
 * A picture of the claims of a story, in the form that textbooks use for its subject.
 *
 * @param wide for screens and slides
 * @param narrow for phones
 */
public record StoryDiagram(Drawing wide, Drawing narrow) {
    public static final double WIDE = 1270;
    static final double NARROW = 358;

    /** Empty if lanes with messages show the story best. */
    public static Optional<StoryDiagram> of(Judged judged, List<Claim> story) {
        return TransactionDiagram.of(judged, story)
                .or(() -> LogDiagram.of(judged, story))
                .or(() -> VersionDiagram.of(judged, story))
                .or(() -> OutageDiagram.of(judged, story));
    }

    /** For a run without a story: when clients got answers, who led, and what was broken. */
    public static StoryDiagram ofWholeRun(Dossier run) {
        return OutageDiagram.of(OutageScene.ofWholeRun(run));
    }
}
