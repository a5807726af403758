package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.answer.Answer;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.compat.Pair;
import dev.anachron.engine.Simulation;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.text.Narrator;
import dev.anachron.generated.Document;
import dev.anachron.generated.ScenarioGenerator;
import dev.anachron.library.Library;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.page.HighlightSelector;
import dev.anachron.picture.view.ValueColours;
import dev.anachron.picture.view.story.StepDiagram;
import dev.anachron.player.Film;
import dev.anachron.player.FilmRecorder;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.content.Report;
import dev.anachron.report.script.Steps;
import dev.anachron.report.story.Stories;
import dev.anachron.run.Judgement;
import dev.anachron.run.Runs;
import dev.anachron.run.Simulated;
import dev.anachron.run.blame.StoryCauses;
import dev.anachron.scenario.Scenario;
import dev.anachron.text.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What a story says is so, and so is what follows it about other runs.
 * {@code -Danachron.stories=2000} audits that many generated runs with a story, and every scenario
 * of the catalogue.
 */
@Tag("long")
class StoriesAreTrueTest {

    private static final int RUNS = Integer.getInteger("anachron.stories", 160);

    private static final int ALL = 2_000;
    private static final int CARTS = Math.max(8, RUNS / 20);
    private static final int EXAMPLES = 40;
    private static final long FILMED_EVENTS = 20_000;

    /**
     * The steps of a checker's search. With the usual budget one hard history takes as long as
     * thousands of others.
     */
    private static final long BUDGET = 10_000;

    /** These are quick, and between them have all kinds of stories. */
    private static final List<String> QUICK = List.of(
            "dethroned-leader",
            "gc-pause-lock",
            "monotonic-reads",
            "lost-delete",
            "when-chosen",
            "conflicting-tail");
    /** The stories of generated runs have more kinds of claims. */
    private static final int KINDS = 15;

    /** With these, the first 30 runs meet every kind of sentence. */
    private static final List<String> RARE = List.of(
            "log-in-steps",
            "refusal-in-steps",
            "answer-before-saving",
            "nobody-asks",
            "lost-answer");

    /** The kinds of sentences that the auditors must meet in generated runs. */
    private static final List<String> SENTENCES = List.of(
            "all paused",
            "asked nothing",
            "cell, down",
            "cell, in log",
            "cell, leader",
            "cell, value",
            "in memory",
            "no answer",
            "no result",
            "not served",
            "refused",
            "row, got it again",
            "row, refused",
            "row, time",
            "row, waited for",
            "row, waits",
            "sum, at least",
            "timestamp",
            "to store",
            "was refused");

    private final Map<String, Integer> kinds = new TreeMap<>();
    private final Map<String, Integer> protocols = new TreeMap<>();
    private final List<String> wrong = new ArrayList<>();

    private final Audits sentences = new Audits();

    private int runs;

    @Test
    void ofGeneratedRuns() throws InvalidScenarioException {
        int refused = 0;
        for (long number = 1; runs < RUNS && wrong.size() < EXAMPLES; number++) {
            try {
                auditGenerated(number);
            } catch (InvalidScenarioException e) {
                refused++;
            }
        }
        for (String name : RARE) {
            audit(name, stored("rare/" + name), true);
        }
        System.out.println(refused + " refused, " + runs + " runs " + protocols + "; claims "
                + kinds + "; sentences " + sentences.met());

        assertThat(wrong).isEmpty();
        assertThat(kinds).hasSizeGreaterThan(KINDS);
        noSentenceIsFalse();
        assertThat(sentences.met().keySet()).containsAll(SENTENCES);
    }

    private static Scenario stored(String name) throws InvalidScenarioException {
        String yaml = Resources.text(StoriesAreTrueTest.class, name + ".yaml");
        return ScenarioLoader.load(new Source(name, yaml), Overrides.NONE).scenario();
    }

    /** The answer came on time, so the outages before and after it are two. */
    @Test
    void ofAnAnswerAcrossAPowerCut() throws InvalidScenarioException {
        audit("power cut", stored("answer-across-a-power-cut"), false);

        assertThat(wrong).isEmpty();
        assertThat(kinds).containsKey("Outage");
    }

    /** A node reads its clock, waits 38 ms for its disk, and answers other nodes meanwhile. */
    @Test
    void ofATimestampBeforeASlowFlush() throws InvalidScenarioException {
        Scenario scenario = stored("slow-flush");

        Judged judged = audit("slow-flush", scenario, scenario.variants().get(0), true);

        assertThat(wrong).isEmpty();
        assertThat(new Stories(judged)
                        .explained().stream()
                                .flatMap(one -> new Stories(judged).steps(one).stream()))
                .extracting(Evidence::text)
                .contains("n1 gave c1's insert cart=900002 the timestamp 0.551 s by its clock,"
                        + " which it had read 38 ms earlier.");
    }

    /**
     * Few generated runs share a lock, so these do, with the late write before or after that of the
     * next holder.
     */
    @Test
    void ofSharedLocks() throws InvalidScenarioException {
        for (int pause = 700; pause <= 1300; pause += 50) {
            Source source = new Source("lock.yaml", """
                    seed: %d
                    duration: 4s
                    cluster: { protocol: lock, nodes: [lock, storage], settings: { lease: 1s, fencing: none } }
                    network: { latency: 1ms..9ms }
                    clients: [{ name: c, count: 2, workload: { lock: { work: 150ms, send: 50ms } }, retry: 50ms, timeout: 2s }]
                    faults: [{ at: 190ms, for: %dms, pause: [c1] }, { at: 2s, for: %dms, pause: [c2] }]
                    """.formatted(pause, pause, pause));
            audit("lock " + pause, ScenarioLoader.load(source, Overrides.NONE).scenario(), false);
        }
        assertThat(wrong).isEmpty();
        assertThat(kinds).containsKey("SharedLock");
    }

    /** Few generated runs bring an item back, so these do. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        quorum;        versions: dotted, read-quorum: 1, write-quorum: 1, anti-entropy: 200ms
        quorum;        versions: dotted, read-quorum: 2, write-quorum: 1
        quorum;        versions: last-write-wins, read-quorum: 1, write-quorum: 1, anti-entropy: 200ms
        multi-primary; conflicts: last-write-wins
        gossip;        bugs: [union-of-sets]
        """)
    void ofItemsThatCameBack(String protocol, String settings) throws InvalidScenarioException {
        Source source = new Source("cart.yaml", """
                duration: 2s
                cluster: { protocol: %s, nodes: 3, settings: { %s } }
                network: { latency: 1ms..9ms }
                clients:
                  - { name: a, sees: [n1], workload: { cart: { removals: 40%%, until: 1500ms } }, rate: 20/s }
                  - { name: b, sees: [n3], workload: { cart: { removals: 40%%, until: 1500ms } }, rate: 20/s }
                  - { name: c, sees: [n2], workload: { cart: { reads: 100%% } }, rate: 10/s }
                faults: [{ at: 600ms, for: 600ms, partition: [[n1, n2, a, c], [n3, b]] }]
                expect: { returned-items: "= 0" }
                """.formatted(protocol, settings));
        for (long seed = 1; seed <= CARTS; seed++) {
            audit(
                    "cart " + seed,
                    ScenarioLoader.load(source, new Overrides(List.of(), seed, List.of()))
                            .scenario(),
                    false);
        }

        assertThat(wrong).isEmpty();
        assertThat(sentences.met()).containsKey("had it again");
    }

    /** The read overtakes the news of an election, or the copy of the write. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        raft, settings: { reads: local };                                        strong;   RequestVote
        raft, settings: { reads: local }, handler-time: 0ms, disk: { sync: 1h }; strong;   RequestVote
        zab;                                                                     session;  [A-Za-z]+
        primary-backup, settings: { replication: async };                        eventual; (Propose|Replicate)
        quorum, settings: { read-quorum: 1, write-quorum: 1 };                   strong;   Put
        multi-primary;                                                           strong;   [A-Za-z]+
        """)
    void ofAWokenNode(String protocol, String consistency, String overtaken)
            throws InvalidScenarioException {
        Source source = new Source("woken.yaml", """
                duration: 4s
                cluster: { nodes: 3, protocol: %s }
                network: { latency: 1ms..5ms }
                clients: [{ name: ann }, { name: ben, sees: [n1], consistency: %s, retry: 1s }]
                faults: [{ at: 500ms, for: 2500ms, pause: n1 }]
                script:
                  - { at: 2s, client: ann, asks: n2, write: { x: 2 } }
                  - { at: 2900ms, client: ben, read: x }
                """.formatted(protocol, consistency));
        List<String> stories = new ArrayList<>();
        for (long seed = 1; seed <= 8; seed++) {
            Scenario scenario = ScenarioLoader.load(
                            source, new Overrides(List.of(), seed, List.of()))
                    .scenario();
            Judged judged = audit("woken " + seed, scenario, scenario.variants().get(0), false);
            new Stories(judged)
                    .explained().stream()
                            .filter(one -> new Stories(judged)
                                    .claims(one).stream()
                                            .anyMatch(Conclusion.Stale.class::isInstance))
                            .forEach(one -> stories.add(new Stories(judged)
                                    .steps(one).stream()
                                            .map(Evidence::text)
                                            .collect(Collectors.joining(" "))));
        }

        assertThat(wrong).isEmpty();
        assertThat(stories)
                .isNotEmpty()
                .allSatisfy(story -> assertThat(story)
                        .containsPattern(
                                "n1 handled ben's Request, which had waited since 2.9\\d+ s,"
                                        + " before n[23]'s " + overtaken
                                        + ", which had waited since"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        partition: [[region:us], [region:eu, region:asia]]
        partition: [[region:asia], [region:us, region:eu]]
        crash: n1
        crash: [n2, n3]
        pause: n1
        """)
    void ofALostRegionOfCosmosDb(String fault) throws InvalidScenarioException {
        Source source = new Source("regions.yaml", """
                duration: 8s
                cluster: { system: cosmos-db, nodes: 3, settings: { max-staleness: 2s, failover-after: 1s } }
                network: { latency: 1ms, remote: 40ms, regions: { us: [n1, c1], eu: [n2, c2], asia: [n3, c3] } }
                clients: [{ name: c, count: 3, workload: register, rate: 10/s }]
                faults: [{ at: 1s, for: 5s, %s }]
                variants:
                  strong: { clients.c.consistency: Strong }
                  bounded: { clients.c.consistency: BoundedStaleness }
                  eventual: { clients.c.consistency: Eventual }
                """.formatted(fault));
        audit(fault, ScenarioLoader.load(source, Overrides.NONE).scenario(), true);

        assertThat(runs).isPositive();
        assertThat(wrong).isEmpty();
    }

    @Test
    void ofALaggingCopy() throws InvalidScenarioException {
        Source source = new Source("copy.yaml", """
                duration: 1s
                cluster: { system: cosmos-db, nodes: 1 }
                clients: [{ name: c, count: 2, workload: register, think: 2ms }]
                variants:
                  eventual: { clients.c.consistency: Eventual }
                  counter: { clients.c.consistency: Eventual, clients.c.workload: counter }
                  regions: { clients.c.consistency: Eventual, cluster.nodes: 3 }
                """);
        audit("copy", ScenarioLoader.load(source, Overrides.NONE).scenario(), true);

        assertThat(runs).isPositive();
        assertThat(wrong).isEmpty();
    }

    private static Scenario generated(long number) throws InvalidScenarioException {
        Document scenario = ScenarioGenerator.numbered(number)
                .with("expect", Map.of("unavailable-for", "< 300ms"));
        return scenario.load().scenario();
    }

    private void auditGenerated(long number) throws InvalidScenarioException {
        audit("generated " + number, generated(number), true);
    }

    @AfterEach
    void noSentenceIsFalse() {
        assertThat(sentences.wrong().stream().distinct()).isEmpty();
    }

    @Test
    void ofTheCatalogue() throws Exception {
        for (String name : RUNS >= ALL ? new Library().names() : QUICK) {
            audit(
                    name,
                    ScenarioLoader.load(new Library().find(name), Overrides.NONE)
                            .scenario(),
                    false);
        }

        assertThat(wrong).isEmpty();
        assertThat(runs).isGreaterThanOrEqualTo(QUICK.size());
    }

    /** No code that tells stories knows this protocol, and it gives no reasons. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        true;  partition: [[n1, c1], [n2, c2]]; durability;      Copy message from n1 to n2 was lost in the partition & was lost: it had been acknowledged to c1 & Rerun without the partition
        false; pause: n2;                       unavailable-for; was paused & were not served on time & Rerun without the pause
        """)
    void ofAProtocolFromOutside(boolean earlyAck, String fault, String subject, String said)
            throws InvalidScenarioException {
        Scenario scenario = ScenarioLoader.load(
                        new Source("pair.yaml", """
                name: pair
                duration: 2s
                cluster: { protocol: pair, nodes: 2, settings: { early-ack: EARLY } }
                clients: [{ name: c1, workload: register, rate: 20/s }, { name: c2, workload: register, rate: 20/s }]
                faults: [{ at: 500ms, for: 1s, FAULT }]
                expect: { unavailable-for: "< 300ms" }
                """.replace("EARLY", String.valueOf(earlyAck))
                                .replace("FAULT", fault)),
                        Overrides.NONE,
                        new Pair())
                .scenario();

        Judged judged = audit("pair", scenario, scenario.variants().get(0), true);

        assertThat(wrong).isEmpty();
        Finding finding = new Stories(judged)
                .explained().stream()
                        .filter(one -> one.subject().key().equals(subject))
                        .findFirst()
                        .orElseThrow();
        assertThat(new Stories(judged)
                        .steps(finding).stream()
                                .map(Evidence::text)
                                .collect(Collectors.joining("\n")))
                .contains(said.split(" & "));
    }

    /**
     * The backup gets the entry with another item. That is not the entry of which the client was
     * told.
     */
    @Test
    void ofAnEntryThatWasAlteredOnItsWay() throws InvalidScenarioException {
        Source source = new Source("altered.yaml", """
                name: altered
                duration: 1s
                cluster: { protocol: primary-backup, settings: { replication: async }, nodes: 2, disk: { sync: 900ms } }
                network: { latency: 2ms, links: { c1-n1: 20ms } }
                clients: [{ name: c1, sees: [n1] }]
                script: [{ at: 100ms, client: c1, write: { x: 1 } }, { at: 300ms, client: c1, read: x }]
                faults:
                  - { at: 50ms, for: 200ms, corrupt: { share: 100%, undetected: true, type: Replicate } }
                  - { at: 500ms, for: 50ms, power-cut: all }
                """);

        audit("altered", ScenarioLoader.load(source, Overrides.NONE).scenario(), true);

        assertThat(wrong).isEmpty();
        assertThat(kinds).containsKey("Gone");
    }

    /**
     * The only node loses power while its late answer is on its way, so the outage goes on across
     * that answer.
     */
    @Test
    void ofAnAnswerWithinAnOutage() throws InvalidScenarioException {
        Source source = new Source("answered.yaml", """
                name: answered
                duration: 2s
                cluster: { protocol: quorum, nodes: 1 }
                clients: [{ name: c1, timeout: 900ms }]
                script: [{ at: 90ms, client: c1, write: { x: 1 } }, { at: 200ms, client: c1, read: x }]
                faults:
                  - { at: 0ms, for: 700ms, jam: {} }
                  - { when: append, for: 10ms, power-cut: n1 }
                expect: { unavailable-for: "< 300ms" }
                """);

        audit("answered", ScenarioLoader.load(source, Overrides.NONE).scenario(), true);

        assertThat(wrong).isEmpty();
        assertThat(kinds).containsEntry("Outage", 1);
    }

    /** Generated runs rarely have one cause alone for a wait. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        behind-a-slow-disk;    wait, disk
        behind-other-messages; wait, queue
        beyond-an-outage;      wait, beyond an outage
        own-rivals;            wait, competing proposals
        """)
    void ofWaits(String name, String kind) throws InvalidScenarioException {
        audit(name, stored("waits/" + name), false);

        assertThat(wrong).isEmpty();
        noSentenceIsFalse();
        assertThat(sentences.met()).containsKey(kind);
    }

    /** In generated runs, a pause of all nodes mostly has other effects, too. */
    @Test
    void ofAPauseThatNoRequestMeets() throws InvalidScenarioException {
        Source source = new Source("idle.yaml", """
                duration: 3s
                cluster: { protocol: quorum, nodes: 3 }
                clients: [{ name: ann, workload: register, rate: 1/s }]
                faults: [{ at: 1s, for: 400ms, pause: all }]
                """);
        for (long seed = 1; seed <= 5; seed++) {
            audit(
                    "idle " + seed,
                    ScenarioLoader.load(source, new Overrides(List.of(), seed, List.of()))
                            .scenario(),
                    false);
        }

        assertThat(wrong).isEmpty();
        assertThat(sentences.met()).containsEntry("all paused", 5);
    }

    /** In generated runs, a client rarely gets the answer to a second copy. */
    @Test
    void ofARepeatedAnswer() throws InvalidScenarioException {
        Source source = new Source("repeated.yaml", """
                duration: 2s
                cluster: { protocol: primary-backup, nodes: 2 }
                clients: [{ name: ann, sees: [n1] }]
                script: [{ at: 1s, client: ann, write: { x: 1 } }, { at: 1500ms, client: ann, read: x }]
                faults: [{ at: 1s, for: 50ms, loss: { share: 100%, to: ann } }]
                """);
        audit("repeated", ScenarioLoader.load(source, Overrides.NONE).scenario(), false);

        assertThat(wrong).isEmpty();
        assertThat(sentences.met()).containsKey("row, repeated answer");
    }

    /**
     * Generated runs rarely have TCP, whose messages wait for a lost one and can be lost with it.
     */
    @Test
    void ofRetransmissions() throws InvalidScenarioException {
        Source source = new Source("tcp.yaml", """
                duration: 4s
                expect: { unavailable-for: "< 1ms" }
                cluster: { system: etcd, nodes: 3 }
                network: { latency: 5ms }
                clients: [{ name: c, workload: { register: { keys: 2 } }, rate: 40/s }]
                faults: [{ at: 1s, for: 2s, loss: { share: 40%, from: [n1, n2, n3] } }]
                variants:
                  cassandra: { cluster.system: cassandra }
                  partition:
                    cluster.system: zookeeper
                    faults: [{ at: 1s, for: 2s, loss: { share: 40% } }, { at: 2s, for: 1s, partition: halves }]
                  power-cut:
                    cluster.system: postgresql
                    faults: [{ at: 1s, for: 1s, loss: { share: 60%, from: n1 } }, { at: 2s, for: 1s, power-cut: n1 }]
                """);
        audit("tcp", ScenarioLoader.load(source, Overrides.NONE).scenario(), true);

        assertThat(wrong).isEmpty();
        assertThat(runs).isEqualTo(4);
    }

    /** In generated runs, some addition mostly has no answer. */
    @Test
    void ofAnExactNumberOfLostAdditions() throws InvalidScenarioException {
        Source source = new Source("likes.yaml", """
                duration: 2s
                cluster: { protocol: quorum, nodes: 3 }
                network: { latency: 2ms..9ms }
                clients:
                  - { name: c, count: 3, workload: { counter: { reads: 0%, until: 1s } }, rate: 25/s }
                  - { name: reader }
                script: [{ at: 1500ms, client: reader, read: likes }]
                """);
        audit("likes", ScenarioLoader.load(source, Overrides.NONE).scenario(), false);

        assertThat(wrong).isEmpty();
        assertThat(sentences.met()).containsKey("sum, exactly");
    }

    /** The outages of two shards overlap, and only one of them answers in between. */
    @Test
    void ofTransactionsOnTwoShards() throws InvalidScenarioException {
        Source source = new Source("shards.yaml", """
                seed: 57
                duration: 2s
                cluster: { protocol: transactions, nodes: 2, shards: 2 }
                clients: [{ name: c1, workload: { rw-register: { statements: 1 } }, rate: 50/s, timeout: 50ms }]
                faults: [{ at: 100ms, crash: n2 }, { at: 1500ms, for: 100ms, pause: n1 }]
                expect: { unavailable-for: "< 300ms" }
                """);
        audit("shards", ScenarioLoader.load(source, Overrides.NONE).scenario(), false);

        assertThat(wrong).isEmpty();
        assertThat(kinds).containsEntry("Outage", 1);
    }

    private void audit(String name, Scenario scenario, boolean withCauses) {
        scenario.variants().forEach(variant -> audit(name, scenario, variant, withCauses));
    }

    private Judged audit(
            String name, Scenario scenario, Scenario.Variant variant, boolean withCauses) {
        Judged judged = Judgement.within(
                BUDGET, new Simulated(variant, Simulation.run(variant.setup(), scenario.seed())));
        Judged told = withCauses ? StoryCauses.of(judged) : judged;
        auditSentences(name, scenario, told);
        List<Finding> findings = new Stories(told)
                .explained().stream()
                        .filter(finding -> !new Stories(told).claims(finding).isEmpty())
                        .toList();
        findings.forEach(finding -> audit(
                name + ", " + variant.name() + ", " + finding.subject().key(), told, finding));
        if (!findings.isEmpty()) {
            runs++;
            protocols.merge(variant.setup().cluster().protocol().name(), 1, Integer::sum);
            if (withCauses && !judged.run().faults().isEmpty()) {
                Finding last = findings.get(findings.size() - 1);
                assertThat(StoryBuilder.last(told.causes(last).reruns(), 1))
                        .as(name)
                        .allMatch(new CauseAuditor(told, last)::isTrue);
            }
        }
        return told;
    }

    private void auditSentences(String name, Scenario scenario, Judged judged) {
        new SentenceAuditor(judged, sentences.of(name)).audit();
        new StateAuditor(judged, sentences).audit();
        boolean candidacies = new Stories(judged)
                .explained().stream()
                        .flatMap(finding -> new Stories(judged).claims(finding).stream())
                        .anyMatch(OutageClaim.Candidacies.class::isInstance);
        if (scenario.variants().size() > 1 || !(candidacies || Steps.isDrawn(judged))) {
            return;
        }
        Report report = Runs.compose(scenario, List.of(judged), new Runs.Maker("", ""));
        if (candidacies) {
            new LateVoteAuditor(judged, sentences).audit(Answer.of(report).text());
        }
        if (Steps.isDrawn(judged)) {
            Judged watched = Runs.shown(report).main();
            Film film = FilmRecorder.record(
                            watched, HighlightSelector.withoutVerdicts(watched, 0, FILMED_EVENTS))
                    .film();
            StepDiagram.of(watched, null, film, ValueColours.NONE)
                    .ifPresent(table -> new StepRowAuditor(watched, sentences).audit(table.wide()));
        }
    }

    private void audit(String name, Judged judged, Finding finding) {
        Dossier run = judged.dossier();

        new WaitAuditor(run, sentences).audit(new Stories(judged).claims(finding));
        Narrator narrator = new Narrator(run);
        Judged unasked =
                new Judged(judged.variant(), judged.run(), List.of(), List.of(), List.of());
        assertThat(new Stories(unasked).claims(finding).stream().map(Claim::atNanos))
                .as(name + " without expectations and other runs")
                .isEqualTo(new Stories(judged)
                        .claims(finding).stream().map(Claim::atNanos).toList());
        wrong.addAll(ConclusionOrderAuditor.faults(name, new Stories(judged).claims(finding)));
        for (Claim claim : new Stories(judged).claims(finding)) {
            kinds.merge(claim.getClass().getSimpleName(), 1, Integer::sum);
            String sentence = narrator.sentence(claim).text();
            if (!Auditor.of(claim, finding, run).isTrue(claim)) {
                wrong.add(name + ": " + SimTime.moment(claim.atNanos()) + " " + sentence);
            }
        }
    }
}
