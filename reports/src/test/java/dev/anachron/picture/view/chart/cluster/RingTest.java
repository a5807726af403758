package dev.anachron.picture.view.chart.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.picture.figure.Series.Vertex;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RingTest {
    /** Up to five nodes stand in each half of a picture, more of them in the whole of it. */
    @ParameterizedTest
    @CsvSource({"1, 5, 432", "6, 12, 880"})
    void nobodyStandsOnAnybodyElse(int fewest, int most, double width) {
        for (int nodes = fewest; nodes <= most; nodes++) {
            for (int clients = 0; clients <= 4; clients++) {
                Ring ring = Ring.of(named("n", nodes), named("c", clients), new Vertex(width, 370));
                assertThat(ring.gap())
                        .as(nodes + " nodes, " + clients + " clients")
                        .isGreaterThan(4);
            }
        }
    }

    private static List<NodeId> named(String letter, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> new NodeId(letter + i))
                .toList();
    }
}
