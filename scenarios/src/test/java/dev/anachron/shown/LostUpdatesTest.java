package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.answer.Story;
import dev.anachron.answer.VariantHeadline;
import dev.anachron.base.Action;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.violation.SimilarViolations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Updates that transactions lost are counted, marked and named. */
class LostUpdatesTest {
    @Test
    void theShopSaysHowManySalesItLostAndHowItsCureWorks() throws Exception {
        Shown shown =
                Shown.of(Files.readString(Path.of("catalogue/transactions/lost-update.yaml")));
        Report report = shown.report();
        Judged main = report.main();
        assertThat(main.measure("lost-updates"))
                .isEqualTo(unrecordedSales(main))
                .isEqualTo(109);
        assertThat(shown.terminal())
                .containsPattern("lost .* updates .* read-committed NO serializability 109 ")
                .contains("109 sales")
                .doesNotContain("lost writes");
        assertThat(VariantHeadline.ofCard(main, report).text())
                .isEqualTo("109 lost updates, and the store was not serializable");
        assertThat(SimilarViolations.of(
                        main.dossier(), report.summary().focus(main).orElseThrow()))
                .hasSize(109);
        assertThat(String.join(
                        " ",
                        Story.of(report.variants().get(1), report).steps().stream()
                                .map(Evidence::text)
                                .toList()))
                .containsSubsequence("committed", "aborted", "again", "committed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | nodes: 1, settings: { initially: 1000, isolation: read-uncommitted }
        true  | nodes: 3, settings: { initially: 1000, isolation: read-committed }
        true  | nodes: 3, settings: { initially: 1000, isolation: snapshot-isolation, bugs: [no-first-committer-wins] }
        true  | nodes: 2, settings: { initially: 1000, isolation: serializable, bugs: [short-read-locks] }
        false | nodes: 3, settings: { initially: 1000, isolation: repeatable-read }
        false | nodes: 3, settings: { initially: 1000, isolation: snapshot-isolation, timestamps: clocks }
        false | nodes: 3, settings: { initially: 1000, isolation: serializable }
        """)
    void theCountIsTheSalesThatTheStockLacks(boolean loses, String cluster) throws Exception {
        Judged run = Shown.of("""
                duration: 3s
                cluster: { protocol: transactions, %s }
                network: { latency: { uniform: 1ms..5ms } }
                clients: [{ name: c, count: 4, workload: stock, retry: 20ms, until: 500ms }]
                """.formatted(cluster)).report().main();
        assertThat(run.measure("lost-updates")).isEqualTo(unrecordedSales(run));
        assertThat(unrecordedSales(run) > 0).isEqualTo(loses);
    }

    /** bob begins first and commits last. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 | read x, write x=x+1 | read x, wait 50ms, write x=x+1 |
        1 | read x, write x=x+1 | read x, wait 50ms, write x=x+1 | { at: 0s, loss: { share: 100%, to: bob } }
        0 | read x, write x=x+1 | read x, wait 50ms, write x=x+1 | { at: 0s, loss: { share: 100%, to: ann } }
        1 | add x=1, add x=1    | read x, wait 50ms, write x=7   |
        0 | read x, write x=x+1 | read x, wait 50ms, add x=1     |
        0 | read x, write x=x+1 | read y, wait 50ms, write x=7   |
        0 | write x=1           | wait 50ms, write x=7, read x   |
        0 | append l=1          | read l, wait 50ms, append l=2  |
        0 | write x=1           | read x, wait 50ms, read x, write x=x+1 |
        """)
    void onlyAWriteThatBuildsOnAnOldReadLosesAnUpdate(
            int lost, String ann, String bob, String fault) throws Exception {
        Shown shown = script("isolation: read-committed", ann, bob, fault == null ? "" : fault);
        assertThat(shown.report().main().measure("lost-updates")).isEqualTo(lost);
        if (lost > 0) {
            assertThat(shown.terminal())
                    .contains("1 update was lost")
                    .doesNotContain("lost writes 0", "no acknowledged write was lost");
        }
    }

    @Test
    void anAppendToAnOldSnapshotLosesAnUpdate() throws Exception {
        Shown shown = script(
                "isolation: snapshot-isolation, bugs: [no-first-committer-wins]",
                "append l=1",
                "read l, wait 50ms, append l=2",
                "");
        assertThat(shown.report().main().measure("lost-updates")).isEqualTo(1);
    }

    private static Shown script(String settings, String ann, String bob, String fault)
            throws Exception {
        return Shown.of("""
                duration: 2s
                cluster: { protocol: transactions, nodes: 1, settings: { initially: 0, %s } }
                clients: [{ name: ann }, { name: bob }]
                faults: [%s]
                script:
                  - { at: 100ms, client: bob, transaction: [%s] }
                  - { at: 110ms, client: ann, transaction: [%s] }
                """.formatted(settings, fault, bob, ann));
    }

    /** From the history alone: the sales, less the fall of the stock up to the last of them. */
    private static double unrecordedSales(Judged run) {
        assertThat(run.run().history().operations())
                .extracting(Operation::outcome)
                .containsOnly(Outcome.OK);
        List<Action> sales = run.run().history().operations().stream()
                .flatMap(one -> one.value() instanceof Value.Actions done
                        ? done.actions().stream()
                        : Stream.empty())
                .filter(action -> action.kind().writes())
                .sorted(Comparator.comparingLong(Action::version))
                .toList();
        return (double) sales.size()
                - (1000 - ((Value.Int) sales.get(sales.size() - 1).value()).number());
    }
}
