package dev.anachron.search.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.check.Measures;
import dev.anachron.explain.Claims;
import dev.anachron.explain.EventClaim;
import dev.anachron.fault.process.Pause;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.load.section.Catalogues;
import dev.anachron.protocol.raft.RaftProtocol;
import dev.anachron.report.Judged;
import dev.anachron.report.story.Stories;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Setup;
import dev.anachron.search.parallel.Elsewhere;
import dev.anachron.search.parallel.Engine;
import dev.anachron.search.parallel.ThisMachine;
import dev.anachron.search.shrink.Specimen;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Protocol;
import dev.anachron.store.TraceStores;
import dev.anachron.subject.Promise;
import dev.anachron.sweep.Design.Part;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A hunt finds mistakes of each kind from a scenario without faults, and none in correct protocols.
 */
@Tag("long")
class HuntTest {

    private static EditableScenario scenario(String protocol, String settings) {
        return EditableScenario.of("name: t\nduration: 1s\ncluster: { protocol: " + protocol
                + ", nodes: 5, settings: { " + settings
                + " } }\nclients: [{ name: c1, workload: register }]");
    }

    private static Hunt.Result run(Hunt hunt, long runs, Part part, Engine engine, int jobs)
            throws InterruptedException {
        return hunt.run(
                1,
                new Hunt.Budget(runs, Hunt.Budget.UNLIMITED, part),
                engine,
                null,
                jobs,
                new Hunt.Watcher() {});
    }

    private static Hunt.Result run(EditableScenario scenario, Scope scope, long runs)
            throws InterruptedException {
        return run(new Hunt(scenario, scope), runs, Part.WHOLE, new ThisMachine(), 2);
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "raft,   vote-without-log-check, leader-completeness",
        "paxos,  execute-past-gaps,      state-machine-safety",
        "zab,    acks-without-self,      liveness",
        "pbft,   believe-one-reply,      linearizable",
        "gossip, first-value-stays,      convergence"
    })
    void aMistakeIsFoundAndItsScenarioShowsIt(String protocol, String bug, String promise)
            throws Exception {
        EditableScenario written = scenario(protocol, "bugs: [" + bug + "]");
        Hunt hunt = new Hunt(written, Scope.OPEN);
        FailedRun found =
                run(hunt, 1_000, Part.WHOLE, new ThisMachine(), 2).failedRuns().get(0);
        assertThat(found.symptom().subject()).isEqualTo(promise);
        try (TraceStores stores = TraceStores.temporary()) {
            EditableScenario failing = EditableScenario.of(found.yaml());
            assertThat(Specimen.of(failing, stores).judged().met())
                    .as("the failure is expected, and comes")
                    .isTrue();
            Setup correct = failing.without("cluster.settings.bugs").setup().orElseThrow();
            assertThat(new Oracle(new HuntedScenario(written, Scope.OPEN))
                            .judge(correct, Long.parseLong(failing.text("seed")), null)
                            .symptom())
                    .as("without the mistake")
                    .isNull();
        }
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"raft", "paxos", "zab", "pbft", "gossip", "primary-backup"})
    void aCorrectProtocolRaisesNoAlarm(String protocol) throws Exception {
        Hunt.Result result = run(scenario(protocol, ""), Scope.OPEN, 60);
        assertThat(result.failedRuns()).isEmpty();
        assertThat(result.statistics().runs()).isEqualTo(60);
        assertThat(result.statistics().tested()).containsKey("liveness");
        assertThat(result.statistics().faults()).containsKeys("crash", "partition", "hold");
    }

    @Test
    void theFindingIsTheSameForAnyJobsAndOnOtherMachines() throws Exception {
        Hunt hunt = new Hunt(scenario("raft", "bugs: [accept-stale-term]"), Scope.OPEN);
        List<FailedRun> alone =
                run(hunt, 1_000, Part.WHOLE, new ThisMachine(), 1).failedRuns();
        assertThat(alone).hasSize(1);
        assertThat(run(hunt, 1_000, Part.WHOLE, new ThisMachine(), 4).failedRuns())
                .isEqualTo(alone);
        assertThat(run(hunt, 1_000, Part.WHOLE, new Elsewhere(), 2).failedRuns())
                .isEqualTo(alone);
    }

    @Test
    void partsShareTheRuns() throws Exception {
        Hunt hunt = new Hunt(scenario("raft", ""), Scope.OPEN);
        HuntStatistics whole = run(hunt, 120, Part.WHOLE, new ThisMachine(), 2).statistics();
        HuntStatistics first =
                run(hunt, 120, new Part(1, 2), new ThisMachine(), 2).statistics();
        HuntStatistics second =
                run(hunt, 120, new Part(2, 2), new ThisMachine(), 2).statistics();
        assertThat(List.of(first.runs(), second.runs())).containsExactly(70L, 50L);
        assertThat(first.events() + second.events()).isEqualTo(whole.events());
    }

    @Test
    void pausesAloneLetAFormerLeaderServeAStaleRead() throws Exception {
        Scope pauses = new Scope(
                List.of(RandomFaultKind.PAUSE),
                List.of(3),
                List.of("linearizable"),
                List.of(),
                Map.of(),
                false);
        Hunt hunt = new Hunt(scenario("raft", "reads: local"), pauses);
        // A hunt may first find the stale read of a new leader, which local reads allow, too.
        Claims story = new Claims(List.of());
        for (long seed = 1; seed <= 10 && !story.has(EventClaim.Unaware.class); seed++) {
            Hunt.Budget budget = new Hunt.Budget(1_000, Hunt.Budget.UNLIMITED, Part.WHOLE);
            FailedRun found = hunt.run(
                            seed, budget, new ThisMachine(), null, 2, new Hunt.Watcher() {})
                    .failedRuns()
                    .get(0);
            try (TraceStores stores = TraceStores.temporary()) {
                Judged judged =
                        Specimen.of(EditableScenario.of(found.yaml()), stores).judged();
                story = new Claims(new Stories(judged)
                        .claims(new Stories(judged).explained().get(0)));
            }
        }
        assertThat(story.list()).hasAtLeastOneElementOfType(EventClaim.Unaware.class);
        assertThat(story.all(EventClaim.Disturbed.class)).anyMatch(woken -> woken.next() != null);
    }

    @Test
    void theUserCanNarrowIt() throws Exception {
        Scope scope = new Scope(
                List.of(RandomFaultKind.PAUSE),
                List.of(7),
                List.of("durability"),
                List.of(),
                Map.of(),
                false);
        HuntStatistics statistics = run(scenario("raft", ""), scope, 20).statistics();
        assertThat(statistics.sizes()).containsExactly(7);
        assertThat(statistics.faults()).containsOnlyKeys("pause");
        assertThat(statistics.tested()).containsOnlyKeys("durability");
    }

    private static Stream<Setup> experiments(EditableScenario scenario) throws Exception {
        HuntedScenario hunted = new HuntedScenario(scenario, Scope.OPEN);
        RandomStream random = RandomStream.root(1);
        return Stream.generate(() -> new FaultSampler(
                                Configuration.draw(hunted, random),
                                hunted.calibration.vocabulary,
                                random)
                        .fresh())
                .limit(60)
                .map(one -> new ExperimentReader(hunted).setup(one).orElseThrow());
    }

    @Test
    void clientsWaitLongerThanAWriteTakesOnSlowDisks() throws Exception {
        assertThat(experiments(scenario("raft", "").with("cluster.disk.write", "20ms"))
                        .flatMap(one -> one.clients().stream())
                        .mapToLong(one -> one.settings().timeoutNanos())
                        .min()
                        .orElseThrow())
                .isGreaterThan(2 * SimTime.millis(20));
    }

    @Test
    void pausesEndInBothOrders() throws Exception {
        Stream<Boolean> timersFirst = experiments(scenario("raft", ""))
                .flatMap(one -> one.faults().stream())
                .flatMap(one -> one.fault() instanceof Pause pause
                        ? Stream.of(pause.timersFirst())
                        : Stream.empty());
        assertThat(timersFirst).contains(true, false);
    }

    @Test
    void settingsChangeOnlyOnRequest() throws Exception {
        EditableScenario raft = scenario("raft", "");
        assertThat(run(raft, Scope.of(List.of("linearizable")), 100).failedRuns())
                .isEmpty();
        Scope varying = new Scope(
                List.of(),
                List.of(),
                List.of("linearizable"),
                List.of(),
                Map.of("reads", List.of("log", "local")),
                false);
        assertThat(run(raft, varying, 1_000).failedRuns())
                .singleElement()
                .satisfies(found -> assertThat(found.yaml()).contains("reads: local"));
    }

    @Test
    void onlyBoundsOnBadValuesArePromises() throws Exception {
        EditableScenario raft = scenario("raft", "")
                .with(
                        "expect",
                        "{ elections: '>= 1', availability: '>= 90%', lost-writes: '= 0' }");
        assertThat(new HuntedScenario(raft, Scope.OPEN).limits)
                .extracting(Expectation::subject)
                .containsExactly(Measures.LOST_WRITES);
        FailedRun found =
                run(raft, Scope.of(List.of("availability")), 50).failedRuns().get(0);
        assertThat(EditableScenario.of(found.yaml()).text("expect")).contains("< 90%");
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"routing: sticky", "sees: [n1]", "optimistic: 1s"})
    void whatAClientDoesToItselfIsNoFinding(String key) throws Exception {
        EditableScenario raft = scenario("raft", "")
                .with("clients", "[{ name: c1, workload: register, " + key + " }]");
        assertThat(run(raft, Scope.OPEN, 40).failedRuns()).isEmpty();
    }

    @Test
    void aLeaseIsNotBlamedForWrongClocks() {
        HuntedScenario hunted = new HuntedScenario(scenario("raft", "reads: lease"), Scope.OPEN);
        Setup drifting = hunted.draft
                .with("faults", "[{ at: 0ms, clock: { on: n1, drift: 50% } }]")
                .setup()
                .orElseThrow();
        assertThat(hunted.requiredPromises.promises(hunted.calm)).contains(Promise.LINEARIZABLE);
        assertThat(hunted.requiredPromises.promises(drifting))
                .contains(Promise.ELECTION_SAFETY)
                .doesNotContain(Promise.LINEARIZABLE);
    }

    @Test
    void theSymptomsOfOneMistakeAreOneFinding() throws Exception {
        Scope all = new Scope(List.of(), List.of(), List.of(), List.of(), Map.of(), true);
        Hunt.Result result = run(scenario("raft", "bugs: [skip-consistency-check]"), all, 100);
        assertThat(result.failedRuns()).hasSize(1);
        assertThat(result.lookalikes())
                .isNotEmpty()
                .noneMatch(result.failedRuns().get(0)::repeats);
    }

    /** Raft, except that n3 takes no more entries once it has restarted. */
    private static Protocol deafAfterRestart(boolean deaf) {
        Protocol raft = new RaftProtocol();
        return (Protocol) Proxy.newProxyInstance(
                Protocol.class.getClassLoader(),
                new Class<?>[] {Protocol.class},
                (self, method, arguments) -> {
                    Object result = method.invoke(raft, arguments);
                    if (result instanceof Node
                            && deaf
                            && arguments[0] instanceof NodeContext context
                            && context.self().name().equals("n3")
                            && !context.saved().isEmpty()) {
                        return new Node() {
                            @Override
                            public void start(Outbox out) {
                                out.note(new Fact.Role("follower", 0));
                            }

                            @Override
                            public void onMessage(NodeId from, Message message, Outbox out) {}
                        };
                    }
                    return switch (method.getName()) {
                        case "name" -> "deaf";
                        case "liveness" -> Liveness.ALL_NODES.catchingUp();
                        case "opened" -> self;
                        default -> result;
                    };
                });
    }

    @ParameterizedTest(name = "deaf: {0}")
    @ValueSource(booleans = {true, false})
    void aNodeThatDoesNotCatchUpIsAFinding(boolean deaf) throws Exception {
        EditableScenario written = EditableScenario.of(
                scenario("deaf", "").yaml(), Catalogues.with(deafAfterRestart(deaf)));
        Hunt hunt = new Hunt(written, Scope.of(List.of("liveness")));
        List<FailedRun> found = run(hunt, 60, Part.WHOLE, new ThisMachine(), 2).failedRuns();
        assertThat(found).hasSize(deaf ? 1 : 0);
        for (FailedRun lag : found) {
            assertThat(lag.symptom().reason()).startsWith("n3 has not applied entry");
            assertThat(lag.yaml()).contains("behind-for");
            try (TraceStores stores = TraceStores.temporary()) {
                assertThat(Specimen.of(written.rewritten(lag.yaml()), stores)
                                .judged()
                                .met())
                        .isTrue();
            }
        }
    }

    @Test
    void aClusterWithoutAMajorityHasNotStalled() {
        HuntedScenario hunted = new HuntedScenario(scenario("raft", ""), Scope.OPEN);
        EditableScenario crashed = hunted.draft
                .with("duration", "30s")
                .with("cluster.nodes", "3")
                .with("faults", "[{ at: 1s, crash: n1 }, { at: 1s, crash: n2 }]");
        assertThat(new Oracle(hunted)
                        .judge(crashed.setup().orElseThrow(), 1, null)
                        .symptom())
                .isNull();
    }
}
