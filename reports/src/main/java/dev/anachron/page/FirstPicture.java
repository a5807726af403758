package dev.anachron.page;

import dev.anachron.answer.VariantHeadline;
import dev.anachron.explain.Claim;
import dev.anachron.explain.story.Explanation;
import dev.anachron.explain.transaction.TransactionStories;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.view.Slide;
import dev.anachron.picture.view.story.StoryDiagram;
import dev.anachron.picture.view.summary.PictureSubject;
import dev.anachron.picture.view.summary.PictureSubjects;
import dev.anachron.picture.view.summary.SummaryPicture;
import dev.anachron.player.Recording;
import dev.anachron.report.Focus;
import dev.anachron.report.Judged;
import dev.anachron.report.Subjects;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Chooses the picture of the first screen. */
public final class FirstPicture {
    private FirstPicture() {}

    /** Whether a page has a picture for its slide. */
    public static boolean isIn(PageView page) {
        return !page.shown().glance().drawing().equals(Drawing.NONE);
    }

    /** The question of a page with its answer and picture. */
    public static Slide slide(PageView page) {
        VariantView shown = page.shown();
        String variant =
                page.variants().size() > 1 ? ", variant ‘" + shown.row().name() + "’" : "";
        String title = page.question().isEmpty() ? page.imprint().scenario() : page.question();
        return new Slide(
                title,
                page.bareAnswer(),
                shown.glance().drawing(),
                "Anachron · " + page.imprint().source() + variant);
    }

    static SummaryPicture of(
            Judged judged,
            Recording recording,
            @Nullable Focus focus,
            VariantView.Why told,
            String subject,
            VariantHeadline mark) {
        long sinceNanos = told.steps().isEmpty() ? 0 : told.steps().get(0).atNanos();
        PictureSubject plot = PictureSubjects.of(
                judged, focus, sinceNanos, subject, mark.wrong() ? mark.brief() : "");
        List<Claim> story = focus == null ? List.of() : judged.claims(focus.finding());
        return StoryDiagram.of(
                        judged,
                        story.isEmpty() ? TransactionStories.ofScript(judged.dossier()) : story)
                .or(() -> Optional.of(judged.dossier())
                        .filter(run -> Subjects.isOfWholeRun(subject))
                        .map(StoryDiagram::ofWholeRun))
                .map(diagram -> SummaryPicture.of(recording, plot, diagram, mark.wrong()))
                .orElseGet(() -> SummaryPicture.of(
                        recording,
                        plot,
                        judged.dossier(),
                        focus == null ? Explanation.ofSessions(judged.dossier()) : story,
                        mark.wrong()));
    }
}
