package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Measures;
import dev.anachron.cli.scenario.ExampleSheet;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import dev.anachron.report.harm.Harm;
import dev.anachron.subject.Promise;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The lines of {@code help validate} do what their comments say, beside the sheet's own writer and
 * reader.
 */
@Tag("long")
class ExampleSheetTest {
    private static String line(String part) {
        return ExampleSheet.lines().stream()
                        .filter(line -> line.contains(part) && !line.startsWith("#"))
                        .findFirst()
                        .orElseThrow()
                + "\n";
    }

    private static String sheet(String cluster, String fault, String... clients) {
        return line("duration:") + line(cluster)
                + (fault.isEmpty() ? "" : "faults:\n" + line(fault)) + "clients:\n"
                + Stream.concat(Stream.of("writer", "reader"), Stream.of(clients))
                        .map(name -> line("name: " + name))
                        .collect(Collectors.joining());
    }

    static Stream<Arguments> raftWithEachFault() {
        return Stream.of("reads: lease", "election-timeout", "sync: 1s")
                .flatMap(cluster -> ExampleSheet.lines().stream()
                        .dropWhile(line -> !line.equals("faults:"))
                        .skip(1)
                        .takeWhile(line -> !line.isEmpty())
                        .map(fault -> Arguments.of(cluster, fault)));
    }

    @ParameterizedTest
    @MethodSource("raftWithEachFault")
    void aFaultFindsItsTargetAndRaftRecovers(String cluster, String fault) throws Exception {
        for (Case variant : Case.all(sheet(cluster, fault) + "variants:\n" + line("safe:"))) {
            for (long seed = 1; seed <= 3; seed++) {
                Run run = variant.run(seed);
                assertThat(run.faults().get(0).nobody()).isEmpty();
                assertThat(run.faults().get(0).hadEffect()
                                || fault.contains("clock:")
                                || (fault.contains("sync: always") && cluster.contains("sync")))
                        .isTrue();
                for (String client : List.of("writer", "reader")) {
                    assertThat(Case.share(Case.operations(run, client, 6, 10), Operation::ok))
                            .as(client)
                            .isEqualTo(1);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sync: 1s       | power-cut: all | lost-writes   | 3
            reads: lease   | gc:            | elections     | 4
            reads: lease   | crash: leader  | elections     | 2
            reads: lease   | partition: [   | staleness.max | 1500
            reads: lease   | delay:         | staleness.max | 150
            read-quorum: 1 | partition: [   | staleness.max | 1500
            read-quorum: 1 | delay:         | staleness.max | 150
            replay-after   | ''             | staleness.max | 150
            ttl: 2s        | partition: [   | stale-reads   | 1
            multi-primary  | partition: [   | staleness.max | 1500
            """)
    void aLineHasTheEffectOfItsComment(String cluster, String fault, String measure, double least)
            throws Exception {
        assertThat(Case.all(sheet(cluster, fault)).get(0).judged(1).measure(measure))
                .isGreaterThanOrEqualTo(least);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            order: clock   | ''
            read-quorum: 1 | jump:
            """)
    void clockSkewLosesWritesOfTwoWriters(String cluster, String fault) throws Exception {
        assertThat(Case.all(sheet(cluster, fault, "bob")).get(0).judged(1).measure("lost-writes"))
                .isPositive();
    }

    @Test
    void theClientsGetTheirGuaranteesDuringAPartition() throws Exception {
        Judged judged = Case.all(sheet("max-staleness: 500ms", "partition: [", "user", "near"))
                .get(0)
                .judged(1);
        assertThat(Measures.named("staleness.max@near").orElseThrow().measure(judged.dossier()))
                .isLessThanOrEqualTo(500);
        assertThat(Harm.isKept(
                        Case.all(sheet("reads: lease", "partition: [", "user"))
                                .get(0)
                                .judged(1),
                        Promise.READ_YOUR_WRITES))
                .isTrue();
    }

    @Test
    void theVariantsAreSafeAndCalm() throws Exception {
        List<Case> variants = Case.all(sheet("reads: lease", "partition: [") + "variants:\n"
                + line("safe:") + line("calm:"));
        assertThat(Harm.isKept(variants.get(0).judged(1), Promise.LINEARIZABLE)).isFalse();
        assertThat(Harm.isKept(variants.get(1).judged(1), Promise.LINEARIZABLE)).isTrue();
        assertThat(variants.get(2).judged(1).measure("availability")).isEqualTo(1);
    }

    @Test
    void finalReadsTestConvergence() throws Exception {
        assertThat(Harm.isKept(
                        Case.all(sheet("read-quorum: 1", "partition: [") + line("final-reads"))
                                .get(0)
                                .judged(1),
                        Promise.CONVERGENCE))
                .isTrue();
    }
}
