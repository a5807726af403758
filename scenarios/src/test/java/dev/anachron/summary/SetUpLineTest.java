package dev.anachron.summary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Reports;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The line under the question says what was set up, and omits only settings that have no effect.
 */
class SetUpLineTest {
    private static final String RAFT = """
            question: Is the read fresh?
            duration: 1s
            cluster: { protocol: raft, nodes: 3, settings: { heartbeat: 40ms, election-timeout: 200ms..300ms } }
            clients: [{ name: c }]
            script:
              - { at: 600ms, client: c, write: { x: 1 } }
              - { at: 800ms, client: c, read: x }
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: quorum, nodes: 5, settings: { replicas: 3, sloppy: true } | | Quorum · 5 nodes · N=3, R=2, W=2 · sloppy
            protocol: quorum, nodes: 3, settings: { read-quorum: 3 } | consistency: { reads: one } | Quorum · 3 nodes · N=3, R=1, W=2 · c: consistency reads one
            protocol: quorum, nodes: 3, settings: { order: clock, versions: dotted, handoff: 1s } | | Quorum · 3 nodes · N=3, R=2, W=2 · order: clock · versions: dotted
            protocol: quorum, nodes: 3, settings: { handoff: 2s, replicas: 3, write-quorum: 3 } | | Quorum · 3 nodes · N=3, R=2, W=3
            protocol: quorum, nodes: 3, settings: { write-quorum: 3, read-repair: blocking } | consistency: { writes: one } | Quorum · 3 nodes · N=3, R=2, W=1 · write-quorum: 3 · read-repair: blocking · c: consistency writes one
            protocol: raft, nodes: 3, settings: { reads: local } | consistency: bounded | Raft · 3 nodes · reads: local · c: consistency bounded
            protocol: raft, nodes: 3 | consistency: eventual | Raft · 3 nodes · c: consistency eventual
            protocol: raft, nodes: 1, settings: { failover-wait: 2s } | | Raft · 1 node · reads: read-index · failover-wait: 2s
            protocol: raft, nodes: 3, settings: { bugs: [] } | | Raft · 3 nodes · reads: read-index · bugs: none
            protocol: raft, nodes: 3, settings: { reads: read-index } | consistency: eventual | Raft · 3 nodes · reads: read-index · c: consistency eventual
            protocol: raft, nodes: 3 | sees: [n1], routing: sticky | Raft · 3 nodes · reads: read-index · c: sees n1
            protocol: primary-backup, nodes: 2, disk: { sync: 1s, write: 1ms } | | Primary-backup · 2 nodes · replication: async · disk sync: 1s
            system: mysql, nodes: 2, settings: { innodb_snapshot_isolation: off } | | mysql (Primary-backup) · 2 nodes · replication: async
            system: etcd, nodes: 3, clocks: { n1: { drift: 1% } } | | etcd (Raft) · 3 nodes · reads: read-index · n1: clock drift 1%
            """)
    void itHasWhatCanAct(String cluster, String client, String line) throws Exception {
        Report report = report("duration: 1s\ncluster: { " + cluster
                + " }\nclients: [{ name: c, workload: register"
                + (client == null ? "" : ", " + client) + " }]");
        assertThat(SetUpLine.of(report).text()).isEqualTo(line);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster.settings.reads: local | reads: read-index | reads: local
            cluster.settings.bugs: [forget-vote, commit-old-term] | bugs: none | bugs: forget-vote, commit-old-term
            cluster.disk.sync: 1s | disk sync: always | disk sync: 1s
            clients.c.routing: sticky | c: routing nearest | c: routing sticky
            clients.c.retry: 300ms | c: retry not set | c: retry 300ms
            cluster.clocks.n1.offset: 2s | n1: clock is perfect | n1: clock offset 2s
            """)
    void eachSideOfADifferenceIsSaidInWords(String change, String base, String other)
            throws Exception {
        List<Judged> both =
                report(RAFT + "variants: { other: { " + change + " } }").variants();
        assertThat(SetUpLine.difference(both.get(0), both.get(1)).text()).isEqualTo(base);
        assertThat(SetUpLine.difference(both.get(1), both.get(0)).text()).isEqualTo(other);
        assertThat(SetUpLine.common(both.get(0), both.get(1)).text())
                .contains("Raft · 3 nodes", "heartbeat: 40ms")
                .doesNotContain(base, other);
        assertThat(SetUpLine.of(both.get(0), both).text()).doesNotContain("bugs");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            quorum, nodes: 3, versions: { v: { settings: { read-quorum: 1, write-quorum: 1 }, nodes: [n1, n2, n3] } } | write | N=3, R=1, W=1 ·
            quorum, nodes: 3, versions: { v: { settings: { read-quorum: 1 }, nodes: [n1] } } | write | N=3, R=1 or 2, W=2 ·
            quorum, nodes: 3, settings: { versions: dotted }, versions: { v: { settings: { read-quorum: 1 }, nodes: [n1] } } | write | versions: dotted · nodes in version v: n1 · read-quorum in version v: 1
            raft, nodes: 3, versions: { v: { settings: { reads: local }, nodes: [n1, n2, n3] } } | write | nodes · reads: local ·
            quorum, nodes: 6, shards: { a: [n1], b: [n2, n3, n4, n5, n6] } | write | N=1 or 5, R=1 or 3, W=1 or 3
            quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } | put-if-absent | N=3, R=1, W=2 (Paxos)
            """)
    void itHasWhatTheNodesUse(String cluster, String write, String part) throws Exception {
        Report report = report("""
                duration: 1s
                cluster: { protocol: %s }
                clients: [{ name: c }]
                script: [{ at: 600ms, client: c, %s: { x: 1 } }, { at: 800ms, client: c, read: x }]
                """.formatted(cluster, write));
        assertThat(SetUpLine.of(report).text()).contains(part);
    }

    @Test
    void aPairDoesNotShareAWayOfReadingThatOneHalfBypasses() throws Exception {
        List<Judged> both = report(
                        RAFT + "variants: { other: { clients.c.consistency: eventual } }")
                .variants();
        assertThat(SetUpLine.common(both.get(0), both.get(1)).text())
                .startsWith("Raft · 3 nodes")
                .doesNotContain("read-index");
    }

    @Test
    void aSettingThatAVersionReplacesSaysWhereItHolds() throws Exception {
        SetUpLine.OfVariants lines = SetUpLine.OfVariants.among(
                ScenarioLoader.load(new Library().find("mixed-versions"), Overrides.NONE)
                        .scenario()
                        .variants());
        assertThat(lines.shared().text())
                .contains("pre-vote: false outside version new", "pre-vote in version new");
        assertThat(lines.all().getLast().own().text()).contains("bugs in version new: none");
    }

    @Test
    void aClockThatAFaultSetsIsNotCalledPerfect() throws Exception {
        List<Judged> both = report(RAFT + """
                        faults: [{ at: 700ms, clock: { on: n1, jump: 1s } }]
                        variants: { other: { cluster.clocks.n1.offset: 2s } }
                        """).variants();
        assertThat(SetUpLine.difference(both.get(0), both.get(1)).text())
                .isEqualTo("n1: clock not set");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            joint-consensus | in-one-step        | joint       | membership-change: joint  | joint
            write-skew      | snapshot-isolation | locks       | serializable-by: locks    | serializable-by
            """)
    void aLineHasNothingThatIsFalseOrIdleInItsVariant(
            String name, String first, String second, String ofSecond, String untrue)
            throws Exception {
        List<Variant> all = ScenarioLoader.load(new Library().find(name), Overrides.NONE)
                .scenario()
                .variants();
        SetUpLine.OfVariants lines = SetUpLine.OfVariants.among(Stream.of(first, second)
                .flatMap(own -> all.stream().filter(one -> one.name().equals(own)))
                .toList());
        assertThat(lines.shared().text()).doesNotContain(untrue);
        assertThat(lines.all().getFirst().values())
                .noneMatch(one -> one.key().equals(untrue) || one.value().equals(untrue));
        assertThat(lines.all().getLast().own().text()).contains(ofSecond);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            local | reads: local
            reads | reads: local
            loc   | ‘loc’: reads: local
            """)
    void aNameThatTheSettingsHaveIsNotRepeated(String name, String line) throws Exception {
        List<Judged> both = report(RAFT + "variants: { other: { cluster.settings.reads: local } }")
                .variants();
        assertThat(SetUpLine.of(both.get(1), both).own().named(name).text()).isEqualTo(line);
    }

    @Test
    void anAdditionReadsWithTheReadQuorum() throws Exception {
        Report report = report("""
                duration: 1s
                cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1 } }
                clients: [{ name: c, consistency: { reads: all } }]
                script: [{ at: 100ms, client: c, add: { likes: 1 } }, { at: 500ms, client: c, read: likes }]
                """);
        assertThat(SetUpLine.of(report).text()).contains("N=3, R=3, W=2 · read-quorum: 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faults: [{ at: 500ms, bandwidth: { rate: 10KB/s } }] | true
            network: { links: { n1-n2: { bandwidth: 10KB/s } } } | true
            faults: [{ at: 500ms, crash: n1 }] | false
            """)
    void timestampsForBoundedReadsTakeBandwidth(String part, boolean acts) throws Exception {
        String yaml = """
                duration: 1s
                cluster: { protocol: raft, nodes: 3, settings: { max-staleness: 20ms } }
                clients: [{ name: c, workload: register }]
                """ + part;
        assertThat(SetUpLine.of(report(yaml)).text().contains("max-staleness")).isEqualTo(acts);
        assertThat(ScenarioLoader.load(new Source("test", yaml), Overrides.NONE).notices().stream()
                        .noneMatch(one -> one.contains("'max-staleness' has no effect")))
                .isEqualTo(acts);
    }

    @Test
    void timingsAreCutFirstAndReadsNever() throws Exception {
        SetUpLine line = SetUpLine.of(report("""
                duration: 1s
                cluster: { protocol: raft, nodes: 3, settings: { election-timeout: 400ms..800ms, heartbeat: 80ms, preferred: 1 } }
                clients:
                  - { name: noah, workload: register }
                  - { name: mia, workload: register, consistency: eventual, sees: [n3] }
                """));
        assertThat(line.text(text -> text.length() <= 105))
                .isEqualTo(
                        "Raft · 3 nodes · reads: read-index · preferred: 1 · mia: consistency eventual, sees n3 · and 2 more");
        assertThat(line.text(text -> false))
                .isEqualTo(
                        "Raft · 3 nodes · reads: read-index · mia: consistency eventual, sees n3 · and 3 more");
    }

    @Test
    @Tag("long")
    void theAnswerHasWhatAllShareAndEachVariantItsOwn(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(
                folder.resolve("fresh.yaml"),
                RAFT + "variants: { other: { story: No check., cluster.settings.reads: local } }");
        Path out = folder.resolve("out");
        assertThat(Ran.of("run", file.toString(), "--out", out.toString(), "--charts", "why")
                        .unwrapped()
                        .replaceAll(" +", " "))
                .contains(
                        "seed 1 · Raft · 3 nodes · heartbeat",
                        "base reads: read-index",
                        "other reads: local");
        assertThat(Files.readString(out.resolve("report.html")))
                .contains(
                        "<p class=\"set-up-line\">Raft · 3 nodes · heartbeat",
                        "In ‘base’ (reads: read-index):",
                        "In ‘other’ (reads: local):");
    }

    @Test
    void whatDiffersIsNotCut() throws Exception {
        List<Judged> both = report(RAFT + "variants: { other: { clients.c.routing: sticky } }")
                .variants();
        assertThat(SetUpLine.of(both.get(1), both).text(text -> text.length() <= 70))
                .isEqualTo("Raft · 3 nodes · reads: read-index · c: routing sticky · and 2 more");
    }

    @Test
    @Tag("long")
    void eachPictureHasTheSetUpOfItsVariant(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(
                folder.resolve("fresh.yaml"),
                RAFT + "variants: { other: { cluster.settings.reads: local } }");
        Path out = folder.resolve("out");
        Ran.of(
                "run",
                file.toString(),
                "--out",
                out.toString(),
                "--charts",
                "why,steps,overview",
                "--svg");
        assertThat(out.resolve("other/charts/steps.svg")).content(UTF_8).contains("reads: local");
        assertThat(out.resolve("charts/why.svg"))
                .content(UTF_8)
                .contains("Raft · 3 nodes · heartbeat", "‘base’: reads: read-index");
        assertThat(out.resolve("charts/overview.svg"))
                .content(UTF_8)
                .contains("Raft · 3 nodes · heartbeat")
                .containsSubsequence(">base<", ">reads: read-index<", ">other<", ">reads: local<");
    }

    @Test
    @Tag("long")
    void terminalAndPageHaveItBesideTheQuestion(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("fresh.yaml"), RAFT);
        Path out = folder.resolve("out");
        assertThat(Ran.of("run", file.toString(), "--out", out.toString(), "--charts", "why")
                        .unwrapped())
                .containsPattern(
                        "seed 1 · Raft · 3 nodes · reads: read-index[^?]* Is the read fresh\\?");
        assertThat(Files.readString(out.resolve("report.html")))
                .containsPattern("fresh\\?</h1>\\s*<p class=\"set-up-line\">Raft · 3 nodes");
    }

    private static Report report(String yaml) throws Exception {
        Scenario scenario =
                ScenarioLoader.load(new Source("test", yaml), Overrides.NONE).scenario();
        return Reports.of(
                scenario,
                1,
                "",
                "",
                Judgement.check(Runs.simulate(scenario, Simulation::run, Progress.NONE)));
    }
}
