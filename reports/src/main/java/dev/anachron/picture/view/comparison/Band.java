package dev.anachron.picture.view.comparison;

import dev.anachron.comparison.Phase;
import dev.anachron.comparison.Row;
import dev.anachron.picture.model.Role;

import java.util.List;

/**
 * One row of the table as a horizontal stripe of a {@link DotPlot}, in the block of a phase.
 *
 * @param phase the block's phase, since the only row of a control is repeated in the block of each
 *     fault
 * @param colour the colour of the row's dots
 * @param labels one for each {@link LabelColumn}
 * @param height the least at which the band can be read
 */
record Band(Phase phase, Row row, Role colour, List<String> labels, double height) {
    /** The number of leading labels that the band above has, too. They are not repeated. */
    int shared(Band above) {
        int shared = 0;
        while (shared < labels.size() - 1 && labels.get(shared).equals(above.labels.get(shared))) {
            shared++;
        }
        return shared;
    }

    /** Bands with the same first label stay on one slide if they can. */
    String group() {
        return labels.getFirst();
    }
}
