package dev.anachron.picture.view.comparison;

import dev.anachron.comparison.Phase;
import dev.anachron.comparison.Row;

import java.util.List;

/**
 * One row of the table as a horizontal stripe of a {@link DotPlot}, in the block of a phase.
 *
 * @param phase the block's phase, since the only row of a control is repeated in the block of each fault
 * @param names one for each column of {@link Names}
 * @param height the least at which the band can be read
 */
record Band(Phase phase, Row row, List<String> names, double height) {
    /** The number of leading names that this band shares with another of its block, and so need not repeat. */
    int shared(Band above) {
        int shared = 0;
        while (shared < names.size() - 1 && names.get(shared).equals(above.names.get(shared))) {
            shared++;
        }
        return shared;
    }

    /** Bands with the same first name stay on one slide if they can. */
    String group() {
        return names.getFirst();
    }
}
