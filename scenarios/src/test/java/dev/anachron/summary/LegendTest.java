package dev.anachron.summary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.result.SweepFolder;
import dev.anachron.run.VariantDescription;
import dev.anachron.scenario.Legend;
import dev.anachron.scenario.ReadersChange;
import dev.anachron.scenario.Scenario.Variant;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The heading and the legend of a run or a sweep say what was simulated. */
class LegendTest {
    private static final String RAFT = """
            duration: 3s
            cluster: { protocol: raft, nodes: 3, settings: { heartbeat: 50ms } }
            clients: [{ name: c, workload: register, rate: 10/s }]
            """;
    private static final String CRASH = "faults: [{ at: 1s, for: 500ms, crash: leader }]\n";

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            faults: [{ at: 1s, for: 1s, partition: [[leader, c], [others]] }] ; partition of leader and c from others at 1s for 1s
            faults: [{ at: 2s, crash: n1 }, { at: 1s, for: 50ms, crash: n1 }] ; crash of n1 at 1s for 50ms and at 2s
            faults: [{ at: 1s, delay: { from: n1, by: 80ms } }] ; delay from n1 (by 80ms) from 1s on
            faults: [{ at: 0s, loss: { share: 5% } }] ; message loss (share 5%) throughout
            faults: [none, { when: vote, crash: n2 }] ; crash of n2 upon vote
            nemesis: { kinds: [crash, pause], from: 500ms, havoc: 1s } ; random faults (crash, pause)
            """)
    void theHeadingHasSharedFaultsAndNoRepeatedDefault(String faults, String words)
            throws Exception {
        assertThat(SetUpLine.OfVariants.among(variants(RAFT + faults)).heading(text -> true))
                .isEqualTo("Raft · 3 nodes · reads: read-index · " + words);
    }

    @Test
    void manyFaultsAreCounted() throws Exception {
        StringBuilder yaml = new StringBuilder(RAFT + "faults:\n");
        for (int i = 1; i <= 9; i++) {
            yaml.append("  - { at: " + i + "00ms, for: 50ms, pause: n1 }\n");
        }
        assertThat(SetUpLine.OfVariants.among(variants(yaml.toString())).heading(text -> true))
                .endsWith(" · 9 faults (pause)");
    }

    @Test
    void laterVariantsSayWhatTheyChangeInTheFaultsOfTheFirst() throws Exception {
        assertThat(legend(RAFT + CRASH + """
                        variants:
                          local: { cluster.settings.reads: local }
                          more: { faults.+: { at: 2s, for: 100ms, pause: n1 } }
                          longer: { faults.1.for: 1s }
                          calm: { faults: [] }
                        """))
                .containsExactly(
                        "reads: read-index · crash of leader at 1s for 500ms",
                        "reads: local",
                        "also pause of n1 at 2s for 100ms",
                        "crash of leader at 1s for 1s",
                        "no faults");
    }

    @Test
    void aSmallQuorumIsNotCalledStrong() throws Exception {
        assertThat(legend("""
                        duration: 1s
                        cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1 } }
                        clients: [{ name: c, workload: register }]
                        variants: { all: { clients.c.consistency: { reads: all } } }
                        """).getFirst()).startsWith("R=1").doesNotContain("strong");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            raft   | reads: lease                 | lease: 2s         | lease: 150ms
            raft   | reads: lease, lease: 0ms, election-timeout: 1s..2s | lease: 2s | lease: 1s
            raft   | reads: lease, clock-drift-bound: 5% | lease: 2s  | lease: 135.714ms
            primary-backup | replication: semi-sync, degrade-after: 0ms | degrade-after: 1s | degrade-after: never
            raft   | reads: local                 | snapshot-every: 5 | snapshot-every: never
            raft   | reads: local                 | members: 2        | members: all
            quorum | read-quorum: 1               | down-after: 100ms | down-after: never
            """)
    void aZeroThatIsACodeShowsWhatItMeans(
            String protocol, String settings, String change, String words) throws Exception {
        assertThat(legend("""
                        duration: 1s
                        cluster: { protocol: %s, nodes: 3, settings: { %s } }
                        clients: [{ name: c, workload: register }]
                        variants: { other: { cluster.settings.%s } }
                        """.formatted(protocol, settings, change)).getFirst()).isEqualTo(words);
    }

    @Test
    void aDefaultLeaseEqualsTheSameWrittenOne() throws Exception {
        List<Variant> both = variants(RAFT.replace("heartbeat: 50ms", "reads: lease")
                + "variants: { written: { cluster.settings.lease: 0.15s } }");

        assertThat(SetUpLine.OfVariants.among(both).all())
                .allMatch(line -> line.differing().isEmpty());
        assertThat(ReadersChange.in(both.getFirst(), List.of("cluster.settings.lease=0ms")))
                .containsExactly("lease: 150ms");
    }

    @Test
    void aChangeIsNamedOnlyWhereItArrives() throws Exception {
        List<Variant> both =
                variants(RAFT + "variants: { other: { cluster.settings.reads: local } }");
        List<String> sets = List.of(
                "cluster.settings.reads=lease",
                "cluster.settings.election-timeout=1s..2s",
                "variants.other.clients.c.rate=5/s");
        assertThat(ReadersChange.in(both.get(0), sets))
                .containsExactly("reads: lease", "election-timeout: 1s–2s");
        assertThat(ReadersChange.in(both.get(1), sets))
                .containsExactly("election-timeout: 1s–2s", "rate of c: 5/s");
    }

    @Test
    void aChangeDoesNotArriveInASectionThatTheVariantReplaces() throws Exception {
        Variant other = variants(RAFT + "variants: { other: { faults: [{ at: 1ms, crash: n1 }] } }")
                .getLast();
        assertThat(ReadersChange.in(other, List.of("faults.1.for=2s", "network.latency=3ms")))
                .containsExactly("network.latency: 3ms");
    }

    @Test
    @Tag("long")
    void aSweepAndItsMergedPartsSayWhatIsTrueOfAllRuns(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(
                folder.resolve("crash.yaml"),
                RAFT + CRASH + "variants: { local: { cluster.settings.reads: local } }");
        String[] said = {
            "Raft · 3 nodes · pre-vote · crash of leader at 1s for a varied time",
            "with cluster.settings.pre-vote=true",
            "reads: read-index",
            "reads: local"
        };
        for (String part : List.of("1", "2")) {
            Ran ran = Ran.of(
                    "sweep",
                    file.toString(),
                    "--seeds",
                    "1..2",
                    "--shard",
                    part + "/2",
                    "--set",
                    "faults.1.for=100ms,200ms",
                    "--set",
                    "cluster.settings.pre-vote=true",
                    "--out",
                    folder.resolve(part).toString());
            assertThat(ran.unwrapped()).contains(said);
        }
        Path whole = folder.resolve("whole");
        Ran merged = Ran.of(
                "merge",
                folder.resolve("1").toString(),
                folder.resolve("2").toString(),
                "--out",
                whole.toString());
        assertThat(merged.unwrapped()).contains(said);
        assertThat(whole.resolve(SweepFolder.PAGE)).content(UTF_8).contains(said);
    }

    private static List<String> legend(String yaml) throws Exception {
        return VariantDescription.ofAll(variants(yaml), text -> true).stream()
                .map(Legend.Entry::words)
                .toList();
    }

    private static List<Variant> variants(String yaml) throws Exception {
        return ScenarioLoader.load(new Source("test.yaml", yaml), Overrides.NONE)
                .scenario()
                .variants();
    }
}
