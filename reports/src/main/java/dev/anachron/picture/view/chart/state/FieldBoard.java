package dev.anachron.picture.view.chart.state;

import dev.anachron.base.NodeId;
import dev.anachron.picture.model.Role;
import dev.anachron.player.StatesAtMoment;

import java.util.ArrayList;
import java.util.List;

/** The fields that nodes report, for nodes with neither a log nor objects. */
record FieldBoard() implements Board {
    @Override
    public String legend() {
        return "by the nodes' own account";
    }

    @Override
    public List<Tile> tiles(StatesAtMoment still, NodeId node, int columns) {
        List<Tile> tiles = new ArrayList<>();
        still.details(node).forEach((name, value) -> {
            if (tiles.size() < columns) {
                tiles.add(new Tile(tiles.size(), Role.FAINT, "", name, value, false));
            }
        });
        return tiles;
    }
}
