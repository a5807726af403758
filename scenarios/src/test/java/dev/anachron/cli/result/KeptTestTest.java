package dev.anachron.cli.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.cli.terminal.Exit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A result that was kept as a test, and what changed since; {@code golden/commands/test.txt} has
 * the rest.
 */
class KeptTestTest {
    @TempDir
    private Path folder;

    private Path kept;

    @BeforeEach
    void keep() throws IOException {
        Path scenario = folder.resolve("old.yaml");
        Files.writeString(scenario, """
                name: old-leader
                question: Does an old leader answer?
                seed: 7
                duration: 4s
                cluster: { protocol: raft, nodes: [n1, n2, n3], settings: { reads: local } }
                clients:
                  - { name: c1, sees: [n1, n2, n3], workload: { register: { reads: 90% } }, rate: 50/s }
                  - { name: c2, workload: { register: { reads: 10% } }, rate: 50/s }
                faults:
                  - { at: 1s, for: 2s, partition: [[leader, c1], [others]] }
                """);
        Path result = folder.resolve("result");
        Ran.of("run", scenario.toString(), "--no-report", "--out", result.toString());
        kept = folder.resolve("tests/old leader");
        Ran.of("export-test", result.toString(), "--out", kept.toString());
    }

    private Ran test() {
        return Ran.of("test", folder.resolve("tests").toString(), "--details");
    }

    private void edit(String file, String from, String to) throws IOException {
        String text = Files.readString(kept.resolve(file));
        assertThat(text).contains(from);
        Files.writeString(kept.resolve(file), text.replace(from, to));
    }

    @Test
    void aChangeIsToldFromItsFirstEventToItsVerdicts() throws IOException {
        assertThat(test().code()).isEqualTo(Exit.OK);
        edit("scenario.yaml", "local", "read-index");
        Ran ran = test();
        assertThat(ran.code()).isEqualTo(Exit.NOT_MET);
        assertThat(ran.out())
                .contains("differs  old leader", "another run from", "    then  ", "    now   ")
                .contains("linearizable violated → holds")
                .contains("anachron run '" + kept.resolve("scenario.yaml") + "'")
                .contains("1 test, 0 the same");
    }

    @Test
    void keepingARunThatMissedItsExpectationGivesANotice() {
        String missed = folder.resolve("missed").toString();
        String met = folder.resolve("result").toString();
        Ran.of("run", met, "--set", "expect.linearizable=holds", "--no-report", "--out", missed);
        Ran ran = Ran.of("export-test", missed, "--out", kept + " missed");
        assertThat(ran.code()).isEqualTo(Exit.OK);
        assertThat(ran.err()).contains("did not meet 'expect' for linearizable");
        assertThat(Ran.of("export-test", met, "--out", kept + " met").err()).isEmpty();
    }

    @Test
    void anotherVerdictOnTheSameEventsIsAChangeToo() throws IOException {
        edit("expected.json", "\"verdict\" : \"invalid\"", "\"verdict\" : \"valid\"");
        assertThat(test().out())
                .contains("the same events, judged otherwise", "linearizable holds → violated: ");
    }

    @Test
    void oneThatCannotRunDoesNotKeepTheOthersFromIt() throws IOException {
        Ran.of("export-test", folder.resolve("result").toString(), "--out", kept + " again");
        edit("scenario.yaml", "duration", "duratoin");
        Path junit = folder.resolve("junit.xml");
        Ran ran = Ran.of("test", folder.resolve("tests").toString(), "--junit", junit.toString());
        assertThat(ran.code()).isEqualTo(Exit.USAGE);
        assertThat(ran.out())
                .contains("scenario.yaml:", "did you mean 'duration'?")
                .contains("2 tests, 1 the same");
        assertThat(Files.readString(junit))
                .contains("<testsuite name=\"old leader\" tests=\"1\" failures=\"0\" errors=\"1\"")
                .contains(
                        "<testcase classname=\"old leader again\" name=\"base: the same events\">");
    }

    /** So that a repository does not change when nothing did. */
    @Test
    void keepingTheSameAgainChangesNoByte() throws IOException {
        Path events = kept.resolve("base.trace.jsonl.gz");
        byte[] before = Files.readAllBytes(events);
        keepAgain();
        assertThat(Files.readAllBytes(events)).isEqualTo(before);
    }

    @Test
    void theSameEventsMayBePackedOtherwise() throws IOException {
        byte[] events = Files.readAllBytes(folder.resolve("result/trace.jsonl"));
        packInTwoMembers(events);
        assertThat(keepAgain().code()).isEqualTo(Exit.OK);

        events[events.length - 2] ^= 1;
        packInTwoMembers(events);
        assertThat(keepAgain().err()).contains("base.trace.jsonl.gz differs");
        packInTwoMembers(Arrays.copyOf(events, 1 << 16));
        assertThat(keepAgain().err()).contains("base.trace.jsonl.gz differs");
    }

    @Test
    void damagedEventsAreNotReplacedSilently() throws IOException {
        Path events = kept.resolve("base.trace.jsonl.gz");
        Files.write(events, Arrays.copyOf(Files.readAllBytes(events), 100));
        assertThat(keepAgain().err()).contains("base.trace.jsonl.gz differs");
        Files.writeString(events, "no gzip");
        assertThat(keepAgain().err()).contains("base.trace.jsonl.gz differs");
    }

    private Ran keepAgain() {
        return Ran.of("export-test", folder.resolve("result").toString(), "--out", kept.toString());
    }

    private void packInTwoMembers(byte[] events) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream first = new GZIPOutputStream(packed)) {
            first.write(events, 0, 100);
        }
        try (OutputStream second = new GZIPOutputStream(packed)) {
            second.write(events, 100, events.length - 100);
        }
        Files.write(kept.resolve("base.trace.jsonl.gz"), packed.toByteArray());
    }
}
