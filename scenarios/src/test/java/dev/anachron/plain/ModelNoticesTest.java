package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.cli.scenario.ExampleSheet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Notices and hints that depend on the run. Each has a neighbouring run that must not get it. */
class ModelNoticesTest {
    @TempDir
    private Path folder;

    private String said(String scenario, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("mine.yaml"), scenario);
        Ran ran = Ran.of(Stream.concat(
                        Stream.of("run", file.toString(), "--no-report", "--out", folder + "/out"),
                        Stream.of(options))
                .toArray(String[]::new));
        String said = (ran.err() + ran.out()).replaceAll("\\s+", " ");
        assertThat(said).contains("Result:");
        return said;
    }

    private String changed(String faults) throws IOException {
        return said("""
            duration: 4s
            cluster: { protocol: raft, nodes: 6, settings: { members: 3, membership-change: joint } }
            clients: [{ name: c, workload: register, rate: 10/s }]
            faults: [%s]
            """.formatted(faults.replaceAll(
                "(add|remove): (\\[.*?])", "{ at: 2s, membership: { $1: $2 } }")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        { at: 1s, crash: n5 }, add: [n4, n5]            | true
        { at: 1s, crash: n5 }, add: [n5], remove: [n3]  | true
        { at: 1s, crash: n6 }, add: [n4, n5]            | false
        add: [n4], add: [n5]                            | false
        remove: [n3], add: [n5]                         | false
        """)
    void aJointChangeThatWasAbortedIsNamed(String faults, boolean noticed) throws IOException {
        String said = changed(faults);
        assertThat(said.contains("The leader aborted the request to add"))
                .as(said)
                .isEqualTo(noticed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        add: [n4, n5, n6], remove: [n1, n2, n3] | false
        add: [n4], remove: [n1, n2, n3, n4]     | true
        add: [n4], remove: [n5]                 | true
        """)
    void aRemovalCountsTheServersThatAreBeingAdded(String faults, boolean inVain)
            throws IOException {
        String said = changed(faults);
        assertThat(said.contains("no effect")).as(said).isEqualTo(inVain);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        read: file    | It held no lock, since it had not sent 'acquire'.
        acquire: lock | only while its lease lasts
        """)
    void aSkippedWriteHasItsReason(String first, String reason) throws IOException {
        assertThat(said("""
            duration: 3s
            cluster: { protocol: lock, nodes: 2, settings: { lease: 1s } }
            clients: [{ name: ann }]
            script:
              - { at: 100ms, client: ann, %s, note: She begins }
              - { at: 2s, client: ann, locked-write: { file: 1 } }
            """.formatted(first))).contains(reason);
    }

    @Test
    void theLockScriptOfTheSheetWritesAfterItsLease() throws IOException {
        String example = ExampleSheet.lines().stream()
                .filter(line -> line.matches("# (script|faults): .*"))
                .map(line -> line.substring(2))
                .collect(Collectors.joining("\n"));
        assertThat(said("""
            duration: 4s
            cluster: { protocol: lock, nodes: 2, settings: { lease: 1s } }
            clients: [{ name: alice }]
            """ + example)).contains("x=1").doesNotContain("did not ask");
    }

    @ParameterizedTest
    @CsvSource({"lease, true", "local, false"})
    void aFailureThatDoesNotHappenPointsToTheCatalogue(String reads, boolean hinted)
            throws IOException {
        String said = said("""
            question: Can a leader with a lease return old values?
            duration: 3s
            cluster: { protocol: raft, nodes: 3, settings: { reads: %s, preferred-starts: true } }
            clients: [{ name: ann }, { name: ben }]
            faults: [{ at: 1s, partition: [[n1, ann], [n2, n3, ben]] }]
            script:
              - { at: 1500ms, client: ben, write: { x: 1 }, asks: n2 }
              - { at: 2500ms, client: ann, read: x, asks: n1 }
            variants:
              cure: { cluster.settings.reads: read-index }
            """.formatted(reads), "--details");
        assertThat(said.matches(".*type: anachron list( leader)? lease .*"))
                .as(said)
                .isEqualTo(hinted);
    }
}
