package dev.anachron.protocol.quorum;

import dev.anachron.spi.Node;
import dev.anachron.truth.Contents;
import dev.anachron.truth.Contents.Copy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the cells and hints of a node of the quorum store. */
public final class QuorumContents {
    private QuorumContents() {}

    public static Contents of(Node node) {
        Replica replica = Contents.field(node, "replica", Replica.class);
        Map<String, Cell> cells = new TreeMap<>();
        replica.addTo(cells, _ -> true);
        Map<String, List<Copy>> copies = new TreeMap<>();
        cells.keySet().forEach(key -> copies.put(key, copies(replica.own(key), false)));
        for (Replica.Hint hint : replica.hints()) {
            copies.computeIfAbsent(hint.key(), _ -> new ArrayList<>())
                    .addAll(copies(hint.cell(), true));
        }
        return new Contents.Copies(copies);
    }

    private static List<Copy> copies(Cell cell, boolean isHint) {
        List<Copy> copies = new ArrayList<>();
        if (cell.parts().isEmpty()) {
            cell.siblings()
                    .forEach(sibling ->
                            copies.add(new Copy(sibling.value(), sibling.version(), isHint)));
        } else {
            copies.add(new Copy(cell.value(), cell.version(), isHint));
        }
        return copies;
    }
}
