package dev.anachron.picture.view.story;

import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.TextStyle;

import java.util.List;

/**
 * One panel of a {@link LogDiagram}: a row for each node, at one step of a story.
 *
 * @param faults the faults since the step before, the most important first
 * @param columns the headings of the columns
 * @param subject the column that the story is about
 * @param wrong whether the step is the mistake
 */
record LogTable(
        long atNanos,
        List<String> faults,
        List<String> columns,
        int subject,
        List<Row> rows,
        String caption,
        boolean wrong) {
    static final int NO_SUBJECT = -1;

    /**
     * One node.
     *
     * @param acts whether this node takes the step
     * @param more whether the node's log goes on behind the last column
     */
    record Row(String node, boolean acts, String state, List<Cell> cells, boolean more) {}

    /**
     * An entry, an accepted value or a vote.
     *
     * @param texts the fullest first; the others are for a narrow column
     */
    record Cell(int column, List<String> texts, Role colour, boolean settled) {
        String text() {
            return texts.getFirst();
        }

        /** The fullest text that fits a width, or else the shortest. */
        String fitting(TextStyle look, double width) {
            return texts.stream()
                    .filter(text -> look.width(text) + 1 <= width)
                    .findFirst()
                    .orElse(texts.getLast());
        }
    }
}
