package dev.anachron.search.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.engine.Simulation;
import dev.anachron.explain.story.Explanation;
import dev.anachron.explain.text.Narrator;
import dev.anachron.library.Library;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.harm.ViolationRanking;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.run.bounded.FailureSignature;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Setup;
import dev.anachron.search.shrink.Shrink.Budget;
import dev.anachron.search.shrink.Shrink.Shrunk;
import dev.anachron.subject.Subject;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is left of a scenario is small, and breaks the same promise in the same way. */
@Tag("long")
class ShrinkTest {
    private static final long PATIENCE_NANOS = 600_000_000_000L;

    @ParameterizedTest
    @CsvSource(textBlock = """
            # scenario,       variant,  nodes, clients, steps, faults at most
            dethroned-leader, local,    3,     2,       2,     1
            monotonic-reads,  roaming,  2,     1,       3,     0
            async-failover,   async,    3,     1,       1,     1
            quorum-overlap,   r3,       3,     2,       3,     1
            gc-pause-lock,    no-fencing, 2,   2,       3,     1
            """)
    void theFlagshipsBecomeSmall(
            String scenario, String variant, int nodes, int clients, int steps, int faults)
            throws Exception {
        Broken broken = broken(scenario, variant);
        Shrunk shrunk = shrink(broken, 2_000, 2);

        Judged small = judged(load(new Source("small", shrunk.yaml()), Overrides.NONE));
        Setup setup = small.variant().setup();
        assertThat(shrunk.complete()).isTrue();
        assertThat(setup.cluster().nodes()).hasSizeLessThanOrEqualTo(nodes);
        assertThat(setup.clients()).hasSizeLessThanOrEqualTo(clients);
        assertThat(setup.script()).hasSizeLessThanOrEqualTo(steps);
        assertThat(setup.faults()).hasSizeLessThanOrEqualTo(faults);
        assertSameBreach(broken, small);
    }

    /**
     * What matters is between the lines of the verdict: a vote that was given twice, a copy that
     * was away.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            forgotten-vote | forget-vote | election-safety | n2 crashed. n2 restarted. n2 voted for n3 in term 1, although it had voted for n1 in that term before its restart. n3 became leader in term 1
            lost-delete    | short-grace | durability      | n3 restarted.
            """)
    void theStoryHasTheDecisiveMoment(
            String scenario, String variant, String promise, String decisive) throws Exception {
        Judged judged = broken(scenario, variant).judged();
        String story = new Narrator(judged.dossier())
                .sentences(Explanation.of(judged.verdict(promise), judged.dossier())).stream()
                        .map(Evidence::text)
                        .collect(Collectors.joining(" "));
        assertThat(story).contains(decisive);
    }

    /** Figure 8 of the Raft paper among three servers: nearly all entries are lost on their way. */
    private static final String UNLUCKY = """
            name: unlucky
            seed: 66
            duration: 700ms
            cluster:
              protocol: raft
              nodes: 3
              settings: { election-timeout: 150ms..160ms, entries-per-message: 1, bugs: [commit-old-term] }
            clients:
              - { name: c1, workload: { register: { keys: 1, reads: 0% } }, rate: 30/s, arrivals: closed, timeout: 25ms }
            faults:
              - { at: 0ms, loss: { type: AppendEntries, share: 85% } }
            expect:
              leader-completeness: violated
            """;

    /** What chance had decided of each message is written down, as far as it matters. */
    @Test
    void onlyTheMessagesThatAreNeededComeThrough() throws Exception {
        Broken broken = broken(load(new Source("unlucky", UNLUCKY), Overrides.NONE));
        Shrunk shrunk = shrink(broken, 2_000, 2);
        assertThat(shrunk.yaml())
                .containsPattern(
                        "loss: \\{ type: AppendEntries, share: 100%, except: \\[\\d+(, \\d+){0,3}] }");
        assertSameBreach(broken, judged(load(new Source("small", shrunk.yaml()), Overrides.NONE)));
    }

    /**
     * The kinds of fault and the settings are those of the file, even if lost messages or a default
     * would fail, too.
     */
    @ParameterizedTest
    @CsvSource({"async, 11", "semi-sync, 20"})
    void aFailoverIsStillRecognised(String replication, int seed) throws Exception {
        Broken broken =
                broken(load(new Source("likes", """
                name: likes
                about: monotonic-reads
                seed: %d
                duration: 8s
                cluster: { protocol: primary-backup, nodes: 3, settings: { replication: %s } }
                network: { latency: 1ms..10ms }
                clients:
                  - { name: fan, count: 2, workload: { counter: { reads: 0%% } }, rate: 10/s }
                  - { name: viewer, count: 2, workload: { counter: { reads: 100%% } }, rate: 10/s }
                nemesis: { from: 1s, havoc: 5s, kinds: { partition: {}, pause: {}, crash: {} } }
                expect: { monotonic-reads: holds }
                """.formatted(seed, replication)), Overrides.NONE));

        assertThat(shrink(broken, 2_000, 2).yaml())
                .contains("partition:", "settings: { replication: " + replication + " }")
                .doesNotContain("loss:");
    }

    /**
     * The level strong is the default, and a higher one would be a remedy. No kind of version would
     * help.
     */
    @Test
    void smallQuorumsStayAndOtherSettingsGo() throws Exception {
        Broken broken = broken(load(new Source("small-quorums", """
                name: small-quorums
                duration: 100ms
                cluster:
                  protocol: quorum
                  nodes: 5
                  settings: { replicas: 5, read-quorum: 1, write-quorum: 1, versions: last-write-wins }
                clients: [{ name: ann, sees: n1 }, { name: ben, sees: n2, consistency: strong }]
                script:
                  - { at: 10ms, client: ann, write: { x: 1 } }
                  - { at: 50ms, client: ben, read: x }
                faults: [{ at: 1ms, partition: [[n1, ann], [n2, n3, n4, n5, ben]] }]
                expect: { linearizable: violated }
                """), Overrides.NONE));

        assertThat(shrink(broken, 2_000, 2).yaml())
                .contains("nodes: 2", "read-quorum: 1, write-quorum: 1", "consistency: strong")
                .doesNotContain("versions");
    }

    /** Of a second of doctors who come and go, two transactions are left. */
    @Test
    void aWriteSkewNeedsTwoTransactions() throws Exception {
        Broken broken = broken(load(new Source("on-call", """
                name: on-call
                seed: 3
                duration: 1s
                cluster: { protocol: transactions, nodes: 1, settings: { isolation: snapshot-isolation, initially: 1 } }
                network: { latency: { lognormal: { median: 1ms, p99: 5ms } } }
                clients: [ { name: alice, workload: on-call }, { name: bob, workload: on-call } ]
                expect: { serializable: violated }
                """), Overrides.NONE));
        assertThat(broken.judged().run().history().operations()).hasSizeGreaterThan(50);
        Shrunk shrunk = shrink(broken, 300, 2);
        assertThat(shrunk.yaml().split("transaction: \\[", -1)).hasSize(3);
        assertSameBreach(broken, judged(load(new Source("small", shrunk.yaml()), Overrides.NONE)));
    }

    /** A write skew needs neither the doctors' conditions nor a look at one's own entry. */
    @Test
    void statementsThatAreNotNeededAreLeftOut() throws Exception {
        Shrunk shrunk = shrink(broken("write-skew", "snapshot-isolation"), 300, 2);
        assertThat(shrunk.complete()).isTrue();
        assertThat(shrunk.yaml())
                .contains("transaction: [read bob, \"write alice=0\"]")
                .contains("transaction: [read alice, \"write bob=0\"]");
    }

    /** The client computes what it writes from what it has read. */
    @Test
    void whatAWriteIsComputedFromStays() throws Exception {
        Broken broken = broken(load(new Source("sale", """
                name: sale
                seed: 1
                duration: 100ms
                cluster: { protocol: transactions, nodes: 1, settings: { isolation: read-committed, initially: 9 } }
                clients: [ { name: c1 }, { name: c2 } ]
                script:
                  - { at: 10ms, client: c1, transaction: [read b, read a, only if sum >= 1, write a=a-1] }
                  - { at: 10ms, client: c2, transaction: [read a, wait 1ms, write a=a-1, add b=1] }
                expect: { cursor-stability: violated }
                """), Overrides.NONE));
        assertThat(shrink(broken, 300, 2).yaml().split("\\[read a, \"write a=a-1\"]", -1))
                .hasSize(3);
    }

    /**
     * Whenever a search is stopped, what it has is worth having, and no number of jobs alters it.
     */
    @ParameterizedTest
    @CsvSource({"1", "7", "20", "60"})
    void aSearchThatIsCutShortKeepsTheSmallestSoFar(int runs) throws Exception {
        Broken broken = broken("dethroned-leader", "lease-drift");
        Shrunk shrunk = shrink(broken, runs, 1);
        assertThat(shrunk.complete()).isFalse();
        assertThat(shrunk.runs()).isEqualTo(runs);
        assertThat(shrink(broken, runs, 3)).isEqualTo(shrunk);
        assertSameBreach(broken, judged(load(new Source("small", shrunk.yaml()), Overrides.NONE)));
    }

    @Test
    void aWatcherHearsOfEveryTry() throws Exception {
        int[] heard = new int[1];
        Broken broken = broken("async-failover", "async");
        Shrunk shrunk = Shrink.of(
                broken.loaded(),
                broken.judged(),
                broken.finding(),
                new Budget(30, PATIENCE_NANOS, 2),
                (runs, smallest) -> {
                    heard[0]++;
                    assertThat(runs).isEqualTo(heard[0]);
                    assertThat(smallest.get()).startsWith("name: async-failover-smallest\n");
                });
        assertThat(heard[0]).isEqualTo(shrunk.runs());
    }

    private record Broken(Loaded loaded, Judged judged, Finding finding) {}

    private static Broken broken(String scenario, String variant) throws Exception {
        return broken(load(
                new Library().find(scenario), new Overrides(List.of(), null, List.of(variant))));
    }

    private static Broken broken(Loaded loaded) {
        Judged judged = judged(loaded);
        return new Broken(loaded, judged, ViolationRanking.mostTelling(judged).orElseThrow());
    }

    private static Shrunk shrink(Broken broken, int runs, int jobs) {
        return Shrink.of(
                broken.loaded(),
                broken.judged(),
                broken.finding(),
                new Budget(runs, PATIENCE_NANOS, jobs),
                (tried, smallest) -> {});
    }

    private static Loaded load(Source source, Overrides overrides) throws Exception {
        return ScenarioLoader.load(source, overrides);
    }

    private static Judged judged(Loaded loaded) {
        Variant variant = loaded.scenario().variants().get(0);
        return Judgement.check(List.of(new Simulated(
                        variant,
                        Simulation.run(variant.setup(), loaded.scenario().seed()))))
                .get(0);
    }

    private static void assertSameBreach(Broken broken, Judged small) {
        Subject promise = broken.finding().subject();
        FailureSignature symptom = FailureSignature.of(
                promise, broken.finding().verdict(), broken.judged().run());
        assertThat(small.verdict(promise).status()).isEqualTo(Verdict.Status.INVALID);
        assertThat(symptom.isLike(
                        FailureSignature.of(promise, small.verdict(promise), small.run())))
                .isTrue();
        assertThat(small.met()).isTrue();
    }
}
