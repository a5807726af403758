package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.report.Judged;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A read within a transaction is stale from the commit on, whenever the writer hears of it. */
class TransactionStalenessTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        write n1-x=1                  | read n1-x  |
        write n1-old=2                | read n1-old |
        add n1-old=1                  | read n1-old |
        read n1-old, write n1-old=n1-old+1 | read n1-old |
        append n1-l=1                 | read n1-l  |
        write n1-x=1                  | read n1-x* |
        write n1-x=1, write n2-z=1    | read n1-x  |
        write n1-x=1                  | read n1-x  | decisions: replicated
        """)
    void aLateOrLostAcknowledgementChangesNothing(String write, String read, String setting)
            throws Exception {
        List<Judged> runs = Shown.of("""
                duration: 3s
                cluster: { protocol: transactions, nodes: 3, settings: { isolation: snapshot-isolation, timestamps: clocks, %s } }
                clients: [{ name: ann }, { name: eve }]
                faults: [{ at: 0s, clock: { on: n2, jump: -500ms } }]
                script:
                  - { at: 100ms, client: ann, asks: n1, transaction: [write n1-old=1] }
                  - { at: 600ms, client: ann, asks: n1, transaction: [%s] }
                  - { at: 900ms, client: eve, asks: n2, transaction: [read n2-y, %s] }
                variants:
                  late: { faults.+: { at: 500ms, delay: { by: 400ms, from: n1, to: ann } } }
                  never: { faults.+: { at: 500ms, loss: { share: 100%%, to: ann } } }
                """.formatted(setting == null ? "" : setting, write, read))
                .report()
                .variants();
        assertThat(runs.get(2).run().history().operation(1).ok()).isFalse();
        assertThat(runs).allSatisfy(run -> {
            assertThat(run.measure("stale-reads")).isEqualTo(1);
            assertThat(run.measure("staleness.max"))
                    .isBetween(250.0, 300.0)
                    .isEqualTo(runs.get(0).measure("staleness.max"));
        });
    }

    @Test
    void aCommitCountsOnlyAfterItsCommitWait() throws Exception {
        List<Judged> runs = Shown.of("""
                duration: 4s
                cluster:
                  protocol: transactions
                  nodes: [a1, a2, a3, b1, b2, b3]
                  shards: { a: [a1, a2, a3], b: [b1, b2, b3] }
                  settings: { isolation: snapshot-isolation, timestamps: clocks }
                  clocks: { all: { uncertainty: 100ms } }
                clients: [{ name: ann }, { name: eve }]
                faults: [{ at: 0s, clock: { on: [b1, b2, b3], jump: -90ms } }]
                script:
                  - { at: 1s, client: eve, transaction: [read b-y] }
                  - { at: 1s, client: ann, transaction: [read a-x] }
                  - { at: 2s, client: ann, transaction: [write a-x=1] }
                  - { at: 2040ms, client: eve, transaction: [read b-y, read a-x] }
                """).report().variants();
        assertThat(runs.get(0).run().history().operation(3).value().text()).contains("a-x=nil");
        assertThat(runs.get(0).measure("stale-reads")).isZero();
    }
}
