package dev.anachron.page;

import dev.anachron.explain.Claim;
import dev.anachron.report.Judged;
import java.util.List;
import org.jspecify.annotations.Nullable;
import dev.anachron.picture.view.summary.PictureCause;
import dev.anachron.picture.view.summary.PictureSubject;
import dev.anachron.picture.view.story.StoryDiagram;
import dev.anachron.picture.view.summary.SummaryPicture;

import dev.anachron.player.Recording;

/** Chooses the picture of the first screen. */
final class FirstPicture {
    private FirstPicture() {}

    static SummaryPicture of(Judged judged, Recording recording, @Nullable Focus focus, VariantView.Why told, Subject subject, VariantHeadline mark) {
        PictureSubject plot = Focus.plot(judged, focus, told, subject, mark);
        SummaryPicture lanes = SummaryPicture.of(
                recording,
                plot,
                focus == null ? PictureCause.NONE : PictureCause.of(judged, focus.finding(), plot),
                mark.wrong());
        List<Claim> story = focus == null ? List.of() : judged.claims(focus.finding());
        return StoryDiagram.of(judged, story).map(lanes::with).orElse(lanes);
    }
}
