package dev.anachron.picture.view.story;

import dev.anachron.picture.model.Role;

import java.util.List;

/**
 * A row of a {@link StepDiagram}: a step with a cell per node, or a band without cells for a fault
 * or a note.
 *
 * @param walls the columns before which a partition runs
 * @param values what the nodes hold, without the mark of a leader
 * @param led whether a cell has that mark
 */
record StepRow(VersionRow row, List<Integer> walls, List<String> values, boolean led) {
    static StepRow band(long atNanos, String caption, Role role) {
        return new StepRow(
                new VersionRow(atNanos, caption, role, List.of()), List.of(), List.of(), false);
    }

    long atNanos() {
        return row.atNanos();
    }

    boolean isBand() {
        return row.cells().isEmpty();
    }

    boolean isFault() {
        return row.role() == Role.FAULT;
    }
}
