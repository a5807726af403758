package dev.anachron.picture.view.chart.state;

import dev.anachron.base.NodeId;
import dev.anachron.player.StatesAtMoment;

import java.util.List;

/**
 * Turns a node's state into a row of tiles for {@link StateChart}. There is one kind for logs, one
 * for objects, and one for plain fields.
 */
interface Board {
    /** An explanation of the frames and colours in one sentence. */
    String legend();

    /** An explanation of the numbers in the cells; empty for none. */
    default String key() {
        return "";
    }

    /** The row of a node with this number of columns. */
    List<Tile> tiles(StatesAtMoment still, NodeId node, int columns);
}
