package dev.anachron.run.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.engine.Simulation;
import dev.anachron.explain.Causes;
import dev.anachron.library.Library;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Limits;
import dev.anachron.report.blame.Blame;
import dev.anachron.report.story.Stories;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.run.blame.Counterfactual.Answer;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores that keep every promise and answer nobody: why, and which fault is to blame. */
class OutagesTest {
    private static final String SILENT = """
            name: silent
            seed: 3
            duration: 8s
            cluster: { protocol: raft, nodes: 3%s }
            network: { latency: 2ms }
            clients:
              - { name: c1, workload: register, rate: 20/s, arrivals: closed, retry: 200ms }
            faults:
              - { at: 1s, transfer: n1 }
              - { at: 1500ms, for: 20ms, pause: c1 }
              - { at: 2s, for: 5s, %s }
            expect: { unavailable-for: "< 2s" }
            """;

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
            | crash: [n1, n2]                      | but n1 and n2 were down | No node led
            | partition: { from: [n2, n3], to: n1 } | the answers of n2 and n3 were lost | n1 waited for a majority
            | loss: { share: 100%, from: c1 }       | The loss of all messages from c1 ended. | the requests to n1, n2 and n3 were lost
            , disk: { write: 1ms } | disk: { on: all, slow: 800ms } | by 800 ms      | 801 ms in the queue for the disk
            , settings: { separate-heartbeats: true } | disk: { on: n1, stall: true } | The disk of n1 stopped          | 5 s for writing to disk
            | pause: all                          | n1, n2 and n3 paused.              | : n1, n2 and n3 were paused
            | partition: { links: [c1-n1] }       | answered "ask n1"                       | the request to n1 was lost in the partition
            , handler-times: { Request: 8ms } | slow: { on: all, times: 100 } | 100 times as long | in the queue of n2
            """)
    void theStoryNamesTheCause(String settings, String fault, String step, String cause)
            throws InvalidScenarioException {
        Judged judged = run(SILENT.formatted(settings == null ? "" : settings, fault));
        Finding finding = new Stories(judged).unanswered().get(0);
        assertThat(finding.definition()).isEqualTo("unavailable-for < 2s");
        String story = new Stories(judged)
                .steps(finding).stream().map(one -> one.text()).collect(Collectors.joining("\n"));
        assertThat(story).contains(step).contains(cause);
    }

    /** The time before the first election is longer than the limit, too, and needs no fault. */
    @Test
    void theFaultThatMadeItMuchWorseIsNamed() throws InvalidScenarioException {
        Judged judged = run(SILENT.formatted("", "crash: [n1, n2]").replace("< 2s", "< 10ms"));
        Finding finding = Limits.brokenIn(judged).get(0);
        assertThat(Objects.requireNonNull(Blaming.of(judged, finding).blame()).enough())
                .containsExactly(List.of(2));
        Judged told = StoryCauses.of(judged);
        assertThat(new Stories(told).steps(finding))
                .anySatisfy(step -> assertThat(step.text()).isEqualTo("n1 and n2 crashed."));
    }

    /**
     * Neither the hand-over nor the client's short pause matters; the test removes each fault
     * itself.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "crash: [n1, n2]",
                "partition: { from: [n2, n3], to: n1 }",
                "loss: { share: 100%, from: c1 }"
            })
    void whoIsToBlameIsTheFaultWithoutWhichItDoesNotHappen(String fault)
            throws InvalidScenarioException {
        String yaml = SILENT.formatted("", fault);
        Judged judged = run(yaml);
        Blame blame = Objects.requireNonNull(
                Blaming.of(judged, Limits.brokenIn(judged).get(0)).blame());
        List<Integer> needed = new ArrayList<>();
        for (int number = 1; number <= 3; number++) {
            if (Limits.brokenIn(run(yaml, "faults." + number + "=none")).isEmpty()) {
                needed.add(number - 1);
            }
        }
        assertThat(blame.enough()).isEqualTo(List.of(needed));
        assertThat(needed).contains(2);
    }

    /** The pause alone breaks the limit, too, but by an outage that begins just after this one. */
    @Test
    void aFaultThatCausesAnotherOutageIsNotTheCauseOfThisOne() throws InvalidScenarioException {
        Judged told = StoryCauses.of(run("""
                name: two-outages
                seed: 6
                duration: 4s
                cluster: { protocol: primary-backup, nodes: 3, settings: { replication: sync } }
                network: { latency: 2ms }
                clients: [{ name: c1, workload: register, rate: 20/s }]
                faults: [{ at: 1s, for: 800ms, crash: n3 }, { at: 2100ms, for: 600ms, pause: n2 }]
                expect: { unavailable-for: "< 300ms" }
                """));
        assertThat(new Stories(told).steps(Limits.brokenIn(told).get(0)))
                .last()
                .extracting(Evidence::text)
                .asString()
                .endsWith(
                        "Rerun without the pause at 2.100 s: the longest outage was 784 ms, too.");
    }

    /** Rerun without the pause, only the last 200 ms have no answer, but that outage never ends. */
    @Test
    void aRunThatEndsWithinAnOutageDoesNotKeepTheLimit() throws InvalidScenarioException {
        String yaml = """
                duration: 3s
                cluster: { protocol: quorum, nodes: 1 }
                clients: [{ name: c1, workload: register, rate: 20/s }]
                faults: [{ at: 1s, for: 1s, pause: n1 }, { at: 2800ms, crash: n1 }]
                expect: { unavailable-for: "< 300ms" }
                """;
        Judged told = StoryCauses.of(run(yaml));
        Finding outage = Limits.brokenIn(told).get(0);
        Judged crash = run(yaml, "faults=[{ at: 2800ms, crash: n1 }]");

        assertThat(told.causes(outage).reruns())
                .extracting(Causes.Rerun::status)
                .containsExactly(Status.VALID, Status.UNKNOWN, Status.INVALID);
        assertThat(Counterfactual.of(outage, told).answerFor(crash.variant().setup()))
                .isEqualTo(Answer.UNDECIDED);
    }

    /** Otherwise the smallest form of an outage would be one request at the end of a run. */
    @Test
    void anOutageShrinksToOneWithTheSameCause() throws InvalidScenarioException {
        Judged crash = run(SILENT.formatted("", "crash: [n1, n2]"));
        Judged loss = run(SILENT.formatted("", "loss: { share: 100%, from: c1 }"));
        Counterfactual question = Counterfactual.of(Limits.brokenIn(crash).get(0), crash);
        assertThat(question.answerFor(loss.variant().setup())).isEqualTo(Answer.BROKEN);
        Counterfactual kind = question.ofTheSameKind(crash);
        assertThat(kind.answerFor(loss.variant().setup())).isEqualTo(Answer.OTHERWISE);
        assertThat(kind.answerFor(crash.variant().setup())).isEqualTo(Answer.BROKEN);
    }

    @Test
    void aNumberOfElectionsIsBlamedLikeAnyPromise() throws Exception {
        Scenario scenario = ScenarioLoader.load(new Library().find("one-way-link"), Overrides.NONE)
                .scenario();
        Variant variant = scenario.variants().get(1);
        Judged judged = judge(variant, scenario.seed());
        Finding elections = Limits.brokenIn(judged).get(0);
        assertThat(elections.definition()).isEqualTo("elections <= 1");
        assertThat(Objects.requireNonNull(Blaming.of(judged, elections).blame()).enough())
                .containsExactly(List.of(0));
    }

    private static Judged run(String yaml, String... sets) throws InvalidScenarioException {
        Scenario scenario = ScenarioLoader.load(
                        new Source("silent.yaml", yaml),
                        new Overrides(List.of(sets), null, List.of()))
                .scenario();
        return judge(scenario.variants().get(0), scenario.seed());
    }

    private static Judged judge(Variant variant, long seed) {
        return Judgement.check(
                        List.of(new Simulated(variant, Simulation.run(variant.setup(), seed))))
                .get(0);
    }
}
