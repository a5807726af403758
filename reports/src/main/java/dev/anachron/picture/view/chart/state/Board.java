package dev.anachron.picture.view.chart.state;

import dev.anachron.base.NodeId;
import dev.anachron.player.StatesAtMoment;

import java.util.List;

/** The view of the nodes' states, which depends on their protocol. */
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
