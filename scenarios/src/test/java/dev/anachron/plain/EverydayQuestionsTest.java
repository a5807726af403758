package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import dev.anachron.trace.TraceEvent;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Profiles against their systems' documents, and against Cassandra 5.0.9 with the defaults of Java
 * driver 4.19.4.
 */
@Tag("long")
class EverydayQuestionsTest {
    @ParameterizedTest
    @ValueSource(strings = {"one-replica-down", "cosmos-own-write", "refusal-waits", "far-replica"})
    void aScenarioMeetsItsExpectations(String file) throws Exception {
        for (Case one : Case.all(Files.readString(Case.FOLDER.resolve(file + ".yaml")))) {
            assertThat(one.judged(1).expectations()).isNotEmpty().allMatch(Judged.Met::met);
        }
    }

    @ParameterizedTest(name = "{0} {1} {2}")
    @CsvSource(delimiter = '|', textBlock = """
            dynamodb-eventual   | profile                         | stale-share      | 12 | 0.1  | 2
            dynamodb-lottery    | base                            | stale-share      | 12 | 0.1  | 2
            cosmos-levels       | session bounded prefix eventual | latency.read.max | 3  | 1    | 2
            cosmos-levels       | strong                          | latency.read.max | 3  | 80   | 165
            cosmos-write-region | session long-retry bounded      | latency.read.max | 3  | 1    | 2
            cosmos-write-region | session long-retry bounded      | stale-share      | 3  | 0    | 0
            cockroach-failover  | base                            | unavailable-for  | 20 | 3000 | 7200
            cassandra-cas       | base                            | latency.read.p50 | 1  | 40   | 41
            cassandra-returns   | base roaming quorum             | queue-growth     | 1  | 0    | 0
            cassandra-returns   | quorum                          | stale-reads      | 3  | 0    | 0
            one-read-heals      | base no-read                    | stale-reads      | 1  | 1    | 1
            """)
    void aNumberIsInItsRangeWithEverySeed(
            String file, String variants, String measure, int seeds, double least, double most)
            throws Exception {
        for (String variant : Stream.of(variants.split(" ")).toList()) {
            Case one = Case.of(file, variant);
            assertThat(LongStream.rangeClosed(1, seeds)
                            .mapToDouble(seed -> one.judged(seed).measure(measure)))
                    .as(variant)
                    .allMatch(value -> value >= least && value <= most);
        }
    }

    @ParameterizedTest(name = "{0} {1} {2}")
    @CsvSource(delimiter = '|', textBlock = """
            cassandra-healthy        | base           | one quorum all | 0    | 20 | 1   | 1
            cassandra-killed         | base           | one quorum     | 5    | 40 | 0.98 | 1
            cassandra-killed         | base           | all            | 5    | 40 | 0   | 0
            cassandra-killed-roaming | base           | one quorum     | 5    | 40 | 0.9 | 1
            cassandra-frozen         | base           | one quorum     | 5    | 10 | 0.9 | 1
            cassandra-frozen         | other-node     | one quorum     | 5    | 10 | 0.9 | 1
            cassandra-frozen         | base           | all            | 5    | 9  | 0   | 0
            cassandra-two-down       | base           | one            | 40   | 75 | 0.97 | 1
            cassandra-two-down       | first-survives | one            | 40   | 75 | 0.97 | 1
            cassandra-two-down       | base           | quorum all     | 40   | 75 | 0   | 0
            """)
    void cassandraServesTheShareThatTheRealOneDid(
            String file,
            String variant,
            String levels,
            double from,
            double to,
            double least,
            double most)
            throws Exception {
        Run run = Case.of(file, variant).run(1);
        assertThat(Stream.of(levels.split(" "))
                        .flatMap(level -> Stream.of("r-" + level, "w-" + level)))
                .allSatisfy(client -> assertThat(
                                Case.share(Case.operations(run, client, from, to), Operation::ok))
                        .isBetween(least, most));
    }

    @Test
    void cosmosDbHasItsWriteRegionFromTheStart() throws Exception {
        Case home = Case.of(
                "cosmos-write-region",
                "session",
                "duration=6s",
                "clients=[{ name: c, workload: register, consistency: Eventual }]");
        assertThat(LongStream.rangeClosed(1, 10))
                .allSatisfy(seed -> assertThat(home.run(seed).history().operations())
                        .filteredOn(Operation::ok)
                        .isNotEmpty()
                        .allMatch(Case.servedBy("n1")));
    }

    @Test
    void cassandraSpreadsItsCoordinatorsInTheRegion() throws Exception {
        List<Operation> all =
                Case.of("cassandra-healthy", "base").run(1).history().operations();
        assertThat(List.of("n1", "n2", "n3"))
                .allSatisfy(node ->
                        assertThat(Case.share(all, Case.servedBy(node))).isBetween(0.26, 0.4));
        assertThat(Case.operations(Case.of("far-replica", "base").run(1), "alice", 0, 5))
                .extracting(one -> String.valueOf(one.servedBy()))
                .containsOnly("us1", "us2");
    }

    @ParameterizedTest
    @CsvSource({"cassandra-returns, 1", "dynamodb-lottery, 2"})
    void weakReadsGoBackInTime(String file, long seed) throws Exception {
        assertThat(Case.of(file, "base").judged(seed).verdict("monotonic-reads").status())
                .isEqualTo(Verdict.Status.INVALID);
    }

    @ParameterizedTest
    @ValueSource(strings = {"base", "quorum"})
    void aReadStoresNoHint(String variant) throws Exception {
        assertThat(Case.of("reads-make-hints", variant)
                        .run(1)
                        .trace()
                        .of(TraceEvent.Sent.class)
                        .map(sent -> sent.message().getClass().getSimpleName())
                        .distinct())
                .contains("Put")
                .doesNotContain("Handoff");
    }

    /** Cassandra commits only a proposal that changes something (StorageProxy.doPaxos). */
    @Test
    void aConditionalWriteTakesFourRoundTripsAndThreeIfItFails() throws Exception {
        Run run = Case.of(
                        "cassandra-cas", "base", "script=[{ at: 1s, client: c, write: { x: 0 } }]")
                .run(1);
        assertThat(run.history().operations())
                .filteredOn(one -> one.ok() && one.command().conditional())
                .extracting(one -> one.value().equals(Value.of(true)) + " "
                        + one.latencyNanos() / SimTime.millis(1))
                .containsOnly("true 50", "false 40");
    }
}
