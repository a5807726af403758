package dev.anachron.picture.view.summary;

import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.view.story.StoryDiagram;
import dev.anachron.picture.view.summary.SummaryPicture.Caption;
import dev.anachron.player.Film;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The sizes of a picture: its width, the distance of lanes, half the height of a bar, and the gap
 * between panels.
 */
record Format(double width, double step, double half, double gap) {
    static final Format WIDE = new Format(1270, 47, 12, 26);

    static final Format SLIDE = new Format(StoryDiagram.SLIDE, 47, 12, 26);
    static final Format NARROW = new Format(358, 36, 11, 6);

    boolean narrow() {
        return width < 500;
    }

    Drawing drawing(Canvas canvas, double height, List<Caption> captions) {
        String description = captions.stream()
                .map(caption -> (caption.text() + " " + caption.wrong()).strip())
                .collect(Collectors.joining("; "));
        return canvas.drawing(
                narrow() ? Styles.NARROW : Styles.WIDE, width, height, "", description);
    }

    /** The space for the names of the parties. */
    double left(FilmRecords records) {
        double names = Styles.BIG.widest(records.film().parties().stream().map(Film.Party::name));
        boolean clocks = !records.film().interior().clocks().isEmpty();
        return narrow()
                ? Math.max(clocks ? 64 : 0, names + 10)
                : Math.max(clocks ? 128 : 112, names + 64);
    }
}
