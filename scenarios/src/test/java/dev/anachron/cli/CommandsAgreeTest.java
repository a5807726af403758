package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.check.SubjectNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No command contradicts {@code run}. */
@Tag("long")
class CommandsAgreeTest {
    private static final String CASES = "src/test/resources/dev/anachron/commands/";

    @TempDir
    private Path folder;

    /**
     * Runs a command whose words that begin with {@code ~} are in the test's folder, and joins its
     * lines.
     */
    private String said(String command) {
        Ran ran = Ran.of(command.replace("~", folder + "/").split(" +"));
        // Paths, commands and the lines of a scenario cannot be broken.
        assertThat(ran.out().replaceAll("(?s)\n  name:.*\n\n", "\n").lines())
                .as(command)
                .allMatch(line ->
                        line.length() <= 80 || line.contains("/") || line.contains("anachron "));
        return (ran.out() + ran.err()).replaceAll("\\s+", " ");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "dethroned-leader --variant local, linearizable",
        "monotonic-reads --variant roaming, monotonic-reads",
        "~stale.yaml --variant base, linearizable",
        "quorum-overlap --variant r3, linearizable"
    })
    @Sample.OneRowIn(2)
    void everyCommandNamesThePromiseThatTheRunBroke(String scenario, String promise)
            throws IOException {
        Files.writeString(
                folder.resolve("stale.yaml"),
                Files.readString(Path.of("../README.md"))
                        .split("```yaml\n", -1)[1]
                        .split("```", -1)[0]);
        String inPlainRun = "but violated in a plain run: " + promise;
        String noun = SubjectNames.parse(promise).noun();
        assertThat(said("run " + scenario + " --no-report --out ~run"))
                .containsPattern("Violated: [^.]*" + noun);
        assertThat(said("sweep " + scenario + " --seeds 1..3 --out ~sweep"))
                .containsPattern("Violated: [^.]*" + noun + " in \\d of 3")
                .contains(": anachron run ");
        assertThat(said("hunt " + scenario + " --runs 2 --out ~hunt"))
                .containsAnyOf(inPlainRun, promise + " is violated", noun + " is violated")
                .doesNotContain("never sent");
        assertThat(said("explore " + scenario + " --timeouts 1 --out ~explore"))
                .contains("Not judged, " + inPlainRun, "anachron run")
                .doesNotContain("no promise is violated");
        assertThat(said("blame " + scenario)).contains(promise + " violated");
        assertThat(said("shrink " + scenario + " --runs 30 --out ~small"))
                .contains(noun + " is violated");
        assertThat(said("compare ~run ~run"))
                .containsPattern("Violated in all variants: [^.]*" + noun)
                .contains("median", "stale");
        assertThat(said("check ~run")).contains(promise + " violated");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            run @false-loss.yaml --no-report --out ~a                     | Stale reads 1, lost writes 0       | were lost
            run @overwritten-between-reads.yaml --no-report --out ~a      | Stale reads 4, lost writes 0       | was lost
            run @untested-is-kept.yaml --no-report --out ~a               | Nothing tested writes-follow-reads | The store kept
            check @no-such-key.edn                                        | Invalid: linearizability is violated  | 1 failed
            check @long-proof.edn                                         | and 14 more; --json has all        | line 25
            shrink @shrink-new-fault.yaml --seed 555 --runs 400 --out ~a  | 3 operations and 0 faults          | New faults
            shrink quorum-overlap --variant r3 --runs 400 --out ~a        | Seed 7 replaces seed 1             | nemesis
            explore quorum-overlap --out ~a                               | Judged: nothing                    | --after
            odds dethroned-leader --variant local --futures 5 --out ~a.svg | It happened in all 5 repetitions  | courses
            report monotonic-reads                                        | anachron run monotonic-reads       | no such file
            compare monotonic-reads                                       | anachron run monotonic-reads       | no such file
            check monotonic-reads                                         | anachron run monotonic-reads       | no such file
            export-test monotonic-reads                                   | anachron run monotonic-reads       | no such file
            export ~a                                                     | csv, jepsen                        | required
            test                                                          | tests:                             | required
            --debug                                                       | anachron run dethroned-leader      | more
            """)
    void aFirstTryGetsATrueAnswer(String command, String said, String unsaid) {
        assertThat(said(command.replace("@", CASES))).contains(said).doesNotContain(unsaid);
    }

    @Test
    void checkNamesALossThatNoHistoryShows() {
        said("run async-failover --variant async --no-report --out ~a");
        assertThat(said("check ~a"))
                .containsPattern("Not judged here, but violated in the run: [^.]*durability");
    }

    @Test
    void aSweepDoesNotKeepWhatNoRunTested() {
        said("sweep " + CASES + "sweep-counts-untested.yaml --seeds 1..2 --out ~a");
        assertThat(folder.resolve("a/sweep.jsonl"))
                .content()
                .contains("\"linearizable\"")
                .doesNotContain("\"convergence\"");
    }

    @Test
    void aShrunkScenarioKeepsItsCauseAndShowsTheRemedy() {
        assertThat(said("shrink " + CASES + "shrink-swaps.yaml --seed 24 --out ~small"))
                .contains(
                        "still believed that it was the leader", "partition:", "3 nodes, 2 clients")
                .doesNotContain("may find a smaller one");
        assertThat(
                        said(
                                "run ~small/scenario.yaml --set cluster.settings.reads=read-index --no-report --out ~cured"))
                .contains("Held in this run: linearizability")
                .doesNotContainIgnoringCase("untested", "vacuous", "My violation");
    }
}
