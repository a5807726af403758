package dev.anachron.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.cli.Ran;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plain scenarios whose tables could flatter a store, or blame it for the start of the run. */
@Tag("long")
class TableCasesTest {
    private static final Path CASES = Path.of("src/test/resources/dev/anachron/tables");

    @TempDir
    private Path out;

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        sweep | median                     | 50ms 204 ms 0 % 204 ms 100ms 404 ms 0 % 405 ms                      | Not sent
        run   | failover --details         | During the crash 100 % 4.1 ms 729 ms 0 % 100 % 4.7 ms 626 ms        | Not sent
        run   | lossy --details            | During the message loss 100 % 4.7 ms 504 ms                         | Not sent
        run   | near-reads --details       | 100 % 2 ms 2.1 ms 0 % 99.6 % 183 ms 183 ms                          | Not sent
        run   | one-node-down --details    | During the crash base 68 % .* rf3 100 % 4.1 ms 6.1 ms                       | Not sent
        run   | saturated                  | the queue kept growing.* writes answered write median 11 % > 1 s    | Not sent
        run   | share-doubled --details    | c1 100 % .* 32 % .* c2 0 % .* 19 of 60 reads                        | Measured from
        run   | healthy-zookeeper          | Lost writes 0, no outage                                            | longest outage
        run   | false-read-only            | Lost writes 0, no outage                                            | but no write
        run   | never-answered             | writes answered 0 % > 1.3 s 0 % Longest outage > 2.7 s              | Held
        run   | early-fault                | During the crash 195 ms .* longest outage 687 ms                    | Measured from
        run   | crowd                      | Lost writes 0, no outage                                            | overloaded
        run   | early-client               | 4.1 ms 0 % Held .* Measured from 2 s to 3 s                         | merged
        sweep | backlog --details          | In all variants: lost writes 0, no outage                           | longest outage
        sweep | start-counts --details     | no outage.* Measured from about 5.1 ms to 30 s                      | The start counts
        sweep | short-pauses --details     | In all settings: lost writes 0, no outage                           | leader changes
        run   | leader-changes             | Leader changes 1,.* 2 of 2 expectations of the scenario met         | not met
        run   | elected-again              | Leader changes 0,.* n1 crashed and led again.* 2 of 2 expectations of the scenario met | not met
        sweep | oldest --details           | % 1.7 s .* All requests of 6 seeds                                  | of any run
        sweep | oldest-is-a-mean --details | During the partition strong 33 % > 1 s > 1 s .* After the partition strong 100 % [^%]* % 2.8 s | of any run
        sweep | two-groups                 | During the partition in 100 % 4.1 ms 0 % 100 % out 0 % > 973 ms 0 % | merged
        sweep | omitted --details          | Violated: durability in 4 of 4 runs, linearizability in 4 of 4 runs, read-your-writes in 4 of 4 runs | can be linearizable
        run   | two-primaries              | Violated: durability, linearizability                              | can be linearizable
        run   | counted-twice              | Violated: [a-z, -]*linearizability                                  | can be linearizable
        run   | backwards                  | Violated: monotonic-reads.* 29 reads went back in time              | can be linearizable
        run   | cure-looks-worse --details | wall NO NO 15 hybrid held held 3 Violated in all variants: durability, linearizability | can be linearizable
        run   | stale-yet-linearizable     | 40 % .* Stale reads can be linearizable                             | Violated
        run   | overlap                    | Stale by .* Stale reads can be linearizable                         | vailability
        run   | rare --details             | holds [a-z, -]*linearizable.* Stale reads can be linearizable       | Violated: linearizability
        run   | half-available             | Done after 192 ms                                                   | vailability
        run   | late-retry                 | Lost writes 1,                                                      | writes were lost
        run   | latency-by-type            | In all variants: lost writes 0, no outage                           | longest outage
        run   | slow-link                  | During the delay 208 ms .* longest outage 4 s \\(c\\)               | measured only
        run   | late-rare                  | longest outage 3.5 s \\(c\\)                                        | (writes
        run   | late-twice                 | longest outage 1.1 s \\(c\\)                                        | (writes
        run   | late-writes                | longest outage 4 s \\(writes of c\\)                                | (reads
        run   | paused-coordinator         | 10.903 s journal asked n2.* 11.585 s So .* for 683 ms               | outage 8
        run   | true-read-only             | longest outage 8 s \\(writes of journal\\)                          | (reads
        run   | open-failover              | c was not served on time for 2.1 s                                  | (writes)
        run   | early-crash                | longest outage 9.4 s.* Measured from 2 s .* a fault hindered        | measured only
        sweep | early-crash-sweep          | 2s..4s 2.2 s \\(1.5 s to 2.9 s\\) 0 3 s \\(c\\)                     | came before
        run   | early-pause                | The pause at 2.000 s came before measuring began.* from: 0s         | longest outage
        sweep | early-pause-sweep          | 2s..4s’: A fault came before measuring began                        | 150ms..300ms’: A
        run   | window                     | there was no outage in the measuring window                         | came before
        sweep | slow-link-sweep            | 200ms 3.8 s                                                         | came before
        run   | paused-primary             | longest outage 766 ms                                               | Measured from
        run   | replaced-before            | The leader did not change \\(measured only from 3 s to 5 s\\)\\.    | But a
        run   | replaced-after             | The leader did not change \\(measured only from                     | But a
        run   | outage-before              | 100 % of the time \\(measured only from 3 s to 5 s\\)               | a fault struck
        run   | restarted-primary          | The leader did not change: n1 crashed and led again                 | deposed
        run   | crashed-primary            | The leader crashed, but no other node took over                     | deposed
        run   | stepped-down               | The leader was deposed, but no other node took over                 | crashed
        run   | lab-write-quorum           | In all variants: lost writes 0, no outage                           | longest outage
        """)
    void theTableSaysWhatHappened(String command, String name, String said, String unsaid) {
        assertThat(said(command, name)).containsPattern(said).doesNotContain(unsaid);
    }

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
        decades           | curve    | ms, log scale                                 | seed<
        median            | overview | read median                                   | unsent
        early-pause-sweep | curve    | A fault came before                           | 150ms..300ms’
        early-pause-sweep | overview | After the pause 150ms..300ms 100 % 4.1 ms 100 % 2s..4s | 2s..4s 100 % 4.1 ms 100 % During
        oldest            | overview | All requests of 6 seeds                       | intervals
        """)
    void aChartOfASweepShows(String name, String chart, String shown, String omitted)
            throws IOException {
        said("sweep", name);
        assertThat(Files.readString(out.resolve("charts/" + chart + ".svg"))
                        .replaceAll("</text><text[^>]*>", " "))
                .contains(shown)
                .doesNotContain(omitted);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        slow-link             | The longest outage took 4 s (c).                           | (measured only
        slow-link-cards       | 4 s longest outage                                         | longest outage, but
        early-crash           | The longest outage took 9.4 s (c).                         | (measured only
        early-pause           | no client had an outage (measured only from 6.1 s to 30 s) | There was no outage.
        early-pause-cards     | 0 ms longest outage (measured only from 6.1 s to 30 s)     | had an outage.
        window                | The longest outage took 100 ms (app) (measured only from 2.2 s to 2.3 s). | took 100 ms (app).
        window-after          | no client had an outage (measured only from 4 s to 6 s).   | There was no outage.
        window-covers         | The longest outage took 207 ms (                           | (measured only
        outage-before         | 100 % of the time (measured only from 3 s to 5 s).         | The leader did not change.
        down-throughout       | 100 % of the time.                                         | (measured only
        down-since-warm-up    | 100 % of the time.                                         | (measured only
        lossy-throughout      | The longest outage was                                     | (measured only
        write-outage-variants | The longest outage took 9 s (writes of c).                 | took 9 s (c)
        """)
    void thePageSaysWhatTheLongestOutageLeavesOut(String name, String said, String unsaid)
            throws IOException {
        Ran.of("run", CASES.resolve(name + ".yaml").toString(), "--out", out.toString());
        String text = Files.readString(out.resolve("report.html"))
                .replaceAll("(?s)<script.*?</script>|<pre.*?</pre>|<[^>]*>", "")
                .replace('\u00a0', ' ');
        assertThat(text).contains(said).doesNotContain(unsaid);
    }

    @Test
    void whatIsMeasuredDoesNotChangeTheRun() throws Exception {
        assertThat(List.of("measure.from=0s", "measure.from=2s", "measure.until=500ms"))
                .allSatisfy(set -> assertThat(run("backlog", set).trace().hash())
                        .isEqualTo(run("backlog").trace().hash()));
    }

    @Test
    void aStaleReadCountsWhileAnotherShardStillElects() throws Exception {
        Run run = run("early-shard");
        Dossier dossier = new Dossier(run.history(), run.trace());
        List<ReadStaleness> stale =
                Staleness.of(dossier).stream().filter(ReadStaleness::stale).toList();
        assertThat(stale.get(0).read().invokedNanos())
                .isLessThan(dossier.load().measuring().window().fromNanos());
        assertThat(Staleness.measured(dossier, "")).containsAll(stale);
    }

    @Test
    void aResultOfAnotherVersionIsComparedIfItRunsAlike() throws IOException {
        said("run", "latency-by-type");
        Path result = out.resolve("result.json");
        String stored = Files.readString(result);
        Files.writeString(
                result, stored.replaceFirst("\"anachron\" : \"[^\"]*", "\"anachron\" : \"0.0.1"));
        assertThat(result).content().isNotEqualTo(stored);
        assertThat(Ran.of("compare", out.toString()).out()).contains("203 ms");
    }

    private static Run run(String name, String... sets) throws Exception {
        var scenario = ScenarioLoader.load(
                        new Source(name, Files.readString(CASES.resolve(name + ".yaml"))),
                        new Overrides(List.of(sets), null, List.of()))
                .scenario();
        return Simulation.run(scenario.variants().get(0).setup(), scenario.seed());
    }

    private String said(String command, String name) {
        List<String> words = new ArrayList<>(List.of(name.split(" ", -1)));
        words.set(0, CASES.resolve(words.get(0) + ".yaml").toString());
        words.addAll(0, List.of(command, "--out", out.toString()));
        words.addAll(command.equals("run") ? List.of("--no-report") : List.of());
        return Ran.of(words.toArray(String[]::new))
                .out()
                .replace(out.toString(), "")
                .replaceAll("\\s+", " ");
    }
}
