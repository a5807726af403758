package dev.anachron.bench;

import static dev.anachron.bench.SlowerTest.compared;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Ratios are taken within a round. Nothing here is timed. */
class RatioTableTest {
    private static final String ROW = "Raft, clients: 1, commit";

    @Test
    void etcdHasAColumn() {
        RatioTable table = new RatioTable();
        for (double ours : new double[] {2000, 4000, 1000}) {
            table.cost(ROW, Contender.OURS, ours);
            table.cost(ROW, Contender.PLAIN, 3000);
            table.etcd(ROW, 5 * ours);
        }
        assertThat(table.costs())
                .contains("| SSJ, best list | etcd's raft |\n")
                .endsWith("| " + ROW + " | 2,000 | 3,000 (1.50) |  |  |  | 10,000 (5.00) |\n");
    }

    @Test
    void itIsEmptyWithoutGo() {
        RatioTable table = new RatioTable();
        table.cost(ROW, Contender.OURS, 2000);
        assertThat(table.costs()).endsWith("| " + ROW + " | 2,000 |  |  |  |  |  |\n");
        assertThat(compared(withEtcd("10,000 (5.00)"), table.costs()).isFound()).isFalse();
    }

    @Test
    void aFasterEtcdMeansThatOursGotSlower() {
        assertThat(compared(withEtcd("10,000 (5.00)"), withEtcd("8,000 (4.00)")).text())
                .contains(ROW + "; \"etcd's raft\" fell from 5.00 to 4.00");
    }

    @Test
    void aDigestThatCostsMoreIsNamed() {
        assertThat(compared(withDigest(0.15), withDigest(0.35)).text())
                .contains("pp20; \"the run without it\" fell from 0.870 to 0.740");
    }

    private static String withDigest(double share) {
        RatioTable table = new RatioTable();
        table.digest("pp20", share);
        return table.extras();
    }

    private static String withEtcd(String cell) {
        return new RatioTable().costs() + "| " + ROW + " | 2,000 |  |  |  |  | " + cell + " |\n";
    }
}
