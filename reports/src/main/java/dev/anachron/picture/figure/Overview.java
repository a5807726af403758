package dev.anachron.picture.figure;

import dev.anachron.picture.model.Drawing;
import dev.anachron.report.content.SetUpLine;

import java.util.List;

/**
 * The data of the overview picture: a column for each variant or client group, with plots of
 * latency above one of staleness, on shared axes.
 *
 * @param note what is left out; often empty
 * @param first whether nothing broke; {@code report.json} keeps this key
 */
public record Overview(
        String title, SetUpLine setUp, String note, List<Column> columns, boolean first) {
    /** The overview of a run without requests. */
    public static final Overview NONE = new Overview("", SetUpLine.NONE, "", List.of(), false);

    /**
     * @param settings the settings that not all columns share
     * @param figures from top to bottom; their titles are their captions
     */
    public record Column(String name, String settings, List<Figure> figures) {
        /** The broken promises and the lost writes, which the first figure has as its notice. */
        public String harm() {
            return figures.getFirst().heading().notice();
        }

        /**
         * The verdict on the promises that did not break, which the first figure has as its
         * subtitle.
         */
        public String verdict() {
            return figures.getFirst().subtitle();
        }
    }

    /** The picture in the format of a slide, with the name of its run in a corner. */
    public Drawing drawing(String source) {
        return OverviewLayout.slide(this, source);
    }

    /** A wide picture without the title, the set-up and the note, which a page has as text. */
    public Drawing wide() {
        return OverviewLayout.onPage(columns, 1200);
    }

    /** A narrow picture of each column, for a phone. */
    public List<Drawing> stacked() {
        return columns.stream()
                .map(column -> OverviewLayout.onPage(List.of(column), 400))
                .toList();
    }
}
