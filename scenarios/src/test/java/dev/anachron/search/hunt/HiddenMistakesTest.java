package dev.anachron.search.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Checkers;
import dev.anachron.check.Verdict.Status;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.load.section.Catalogues;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.run.bounded.FailureSignature;
import dev.anachron.run.bounded.RunResult;
import dev.anachron.scenario.Scenario;
import dev.anachron.search.parallel.ThisMachine;
import dev.anachron.search.shrink.Shrink;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Request;
import dev.anachron.spi.Store;
import dev.anachron.sweep.Design.Part;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Delivered;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What lets a hunt see more: rules of steps, returning messages, other operations, low thresholds
 * and damaged disks.
 */
@Tag("long")
class HiddenMistakesTest {
    private static String yaml(String cluster) {
        return "name: t\nduration: 2s\ncluster: { " + cluster
                + " }\nclients: [{ name: c, count: 3, workload: register }]\n";
    }

    private static EditableScenario scenario(String protocol, String bug) {
        return EditableScenario.of(
                yaml("protocol: " + protocol + ", nodes: 3, settings: { bugs: [" + bug + "] }"));
    }

    private static Scope scope(
            List<RandomFaultKind> faults, List<String> promises, Scope.Part... kept) {
        return new Scope(faults, List.of(), promises, List.of(kept), Map.of(), false);
    }

    private static Hunt.Result run(Hunt hunt, long runs) throws InterruptedException {
        return hunt.run(
                1,
                new Hunt.Budget(runs, Hunt.Budget.UNLIMITED, Part.WHOLE),
                new ThisMachine(),
                null,
                1,
                new Hunt.Watcher() {});
    }

    private static EditableScenario smallest(Hunt hunt) throws InterruptedException {
        return hunt.smallest(run(hunt, 500).failedRuns().get(0), 1, (runs, yaml) -> {});
    }

    private static Judged judged(EditableScenario draft) throws InvalidScenarioException {
        Scenario scenario = draft.load().scenario();
        Scenario.Variant variant = scenario.variants().get(0);
        return Judgement.check(List.of(
                        new Simulated(variant, Simulation.run(variant.setup(), scenario.seed()))))
                .get(0);
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "raft,  commit-old-term,           committed-in-own-term",
        "raft,  change-before-own-commit,  safe-reconfiguration",
        "raft,  acknowledge-any-round,     reads-confirmed-by-quorum",
        "raft,  read-before-own-commit,    reads-see-commits",
        "raft,  truncate-always,           true-match-index",
        "raft,  snapshot-without-sessions, one-state-per-position",
        "paxos, forget-promise,            promises-never-fall",
        "paxos, reuse-ballot,              safe-proposals",
        "zab,   acknowledge-before-saving, acknowledged-entries-stay"
    })
    void aBrokenRuleIsAScenarioWithAStory(String protocol, String bug, String rule)
            throws Exception {
        FailedRun found = run(new Hunt(scenario(protocol, bug), Scope.of(List.of(rule))), 1_000)
                .failedRuns()
                .get(0);
        EditableScenario draft = EditableScenario.of(found.yaml());
        Judged wrong = judged(draft);
        Finding finding = wrong.findings().stream()
                .filter(one -> one.subject().key().equals(rule))
                .findFirst()
                .orElseThrow();

        assertThat(found.symptom().kind()).isEqualTo(FailureSignature.Kind.RULE);
        assertThat(wrong.met()).isTrue();
        assertThat(finding.verdict().reason()).isEqualTo(found.symptom().reason());
        assertThat(Shrink.story(wrong, finding))
                .containsPattern("So .*(violated|violates) the rule " + rule);
        assertThat(judged(draft.without("cluster.settings.bugs")).verdict(rule).status())
                .isEqualTo(Status.VALID);
    }

    @Test
    void aHuntGoesOnFromARuleToAPromise() throws Exception {
        List<FailureSignature.Kind> seen = new ArrayList<>();
        Round.Result result = new RoundRunner(
                        new HuntedScenario(scenario("raft", "commit-old-term"), Scope.OPEN),
                        Round.of(1, 0, 50, Long.MAX_VALUE))
                .run(() -> true, new Hunt.Watcher() {
                    @Override
                    public void seen(FailedRun one) {
                        seen.add(one.symptom().kind());
                    }
                });

        assertThat(seen)
                .containsExactly(FailureSignature.Kind.RULE, FailureSignature.Kind.VIOLATION);
        assertThat(result.failedRuns())
                .extracting(one -> one.symptom().subject())
                .containsExactly("leader-completeness");
    }

    @Test
    void aRuleThatIsNotDeclaredNeverHolds() throws Exception {
        EditableScenario paxos = scenario("paxos", "");

        assertThat(judged(paxos).findings()).noneMatch(one -> Checkers.isStepRule(one.subject()));
        assertThat(judged(paxos.withText("expect.terms-never-fall", "holds"))
                        .verdict("terms-never-fall")
                        .status())
                .isEqualTo(Status.UNKNOWN);
    }

    @Test
    void replayedMessagesArriveAtOnceAndAgainAtTheEnd() throws Exception {
        Trace trace = judged(scenario("raft", "")
                        .with("faults", "[{ at: 0ms, for: 1s, replay: { type: VoteReply } }]"))
                .run()
                .trace();
        Map<Boolean, List<Long>> byLateness = trace.of(Delivered.class)
                .filter(one -> one.message().type().equals("VoteReply"))
                .collect(Collectors.partitioningBy(
                        one -> one.atNanos() > SimTime.SECOND,
                        Collectors.mapping(Delivered::id, Collectors.toList())));

        assertThat(byLateness.get(true))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(byLateness.get(false));
    }

    /** A single server that mistreats additions in some way, and serves all else. */
    private record WithoutAdditions(String way) implements Protocol {
        @Override
        public String name() {
            return "plain";
        }

        @Override
        public Node create(NodeContext context) {
            Store store = new Store();
            return (from, message, out) -> {
                Request request = (Request) message;
                if (!(request.command() instanceof Command.Add)) {
                    out.reply(
                            request,
                            request.done(
                                    store.apply(request.command(), Version.NONE).value(),
                                    Version.NONE,
                                    Version.NONE));
                } else if (way.equals("throws")) {
                    throw new UnsupportedOperationException();
                } else if (way.equals("pretends")) {
                    out.reply(request, request.done(Value.of(1), Version.NONE, Version.NONE));
                }
            };
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"throws", "pretends", "is silent"})
    void anOperationThatIsNotOfferedIsNotTried(String way) {
        EditableScenario plain = EditableScenario.of(
                yaml("protocol: plain, nodes: 1"), Catalogues.with(new WithoutAdditions(way)));

        assertThat(new Hunt(plain, Scope.OPEN).operations())
                .containsExactly(OtherOperation.CAS, OtherOperation.DELETE);
    }

    @ParameterizedTest
    @CsvSource({"OPERATIONS, counter", "RETRIES, retry:", "THRESHOLDS, snapshot-every"})
    void eachVariationCanBeKept(Scope.Part part, String word) {
        assertThat(configurations(Scope.OPEN)).anyMatch(yaml -> yaml.contains(word));
        assertThat(configurations(scope(List.of(), List.of(), part)))
                .noneMatch(yaml -> yaml.contains(word));
    }

    private static Stream<String> configurations(Scope scope) {
        HuntedScenario hunted = new HuntedScenario(scenario("raft", ""), scope);
        RandomStream random = RandomStream.root(1);
        return Stream.generate(() -> Configuration.draw(hunted, random).draft().yaml())
                .limit(30);
    }

    @Test
    void itKnowsWhatItNeverReached() throws Exception {
        Hunt narrow = new Hunt(
                scenario("raft", ""),
                scope(List.of(RandomFaultKind.DISK), List.of(), Scope.Part.THRESHOLDS));
        Unreached much = narrow.unreached(run(narrow, 5).statistics());
        Hunt open = new Hunt(scenario("raft", ""), Scope.OPEN);
        Unreached little = open.unreached(run(open, 100).statistics());

        assertThat(much.situations()).contains(Situation.DAMAGED_DISK, Situation.RESTART);
        assertThat(much.messages()).contains("InstallSnapshot");
        assertThat(little.situations()).isSubsetOf(Situation.DAMAGED_DISK);
        assertThat(little.messages()).contains("PreVote").doesNotContain("InstallSnapshot");
    }

    @Test
    void disksAreDamagedForANamedPromise() throws Exception {
        EditableScenario one = EditableScenario.of(yaml("protocol: raft, nodes: 1"));
        List<RandomFaultKind> disk = List.of(RandomFaultKind.DISK);

        assertThat(run(new Hunt(one, scope(disk, List.of())), 50).failedRuns()).isEmpty();
        assertThat(smallest(new Hunt(one, scope(disk, List.of("durability")))).yaml())
                .contains("durability: violated")
                .doesNotContainPattern("\\d[nu]s");
    }

    @Test
    void aHungDiskStaysOneOfThree() throws Exception {
        EditableScenario consul = EditableScenario.of(yaml("system: consul, nodes: 3"))
                .withText("expect.unavailable-for", "< 20s");

        EditableScenario found = smallest(new Hunt(
                consul,
                scope(
                        List.of(RandomFaultKind.DISK),
                        List.of("unavailable-for"),
                        Scope.Part.NODES)));

        assertThat(found.text("cluster.nodes")).isEqualTo("3");
        assertThat(found.size("faults")).isEqualTo(1);
        assertThat(judged(found).dossier().timeline().leaderships()).hasSize(1);
    }

    /** Its client gave the first delete up, so that may take effect after the write. */
    @Test
    void aLateDeleteLosesNoWrite() throws Exception {
        EditableScenario late = EditableScenario.of("""
                name: late
                duration: 300ms
                cluster: { protocol: quorum, nodes: 2, settings: { order: read-first } }
                clients: [{ name: c1, timeout: 8ms }]
                script:
                  - { at: 2ms, client: c1, delete: x }
                  - { at: 8ms, client: c1, delete: x }
                  - { at: 18ms, client: c1, write: { x: 1 } }
                faults: [{ at: 1ms, for: 6ms, delay: { from: all, to: n1, by: 190ms } }]
                """);

        assertThat(judged(late).verdict("durability").status()).isEqualTo(Status.VALID);
    }

    @Test
    void answersToReplayedMessagesAreNoStorm() throws Exception {
        String replays = String.join(
                ", ",
                Collections.nCopies(
                        40, "{ at: 0ms, for: 1700ms, replay: { type: AppendEntries } }"));
        Run run = judged(scenario("raft", "")
                        .with("cluster.settings.heartbeat", "3ms")
                        .with("cluster.nodes", "5")
                        .with("faults", "[" + replays + "]"))
                .run();

        assertThat(run.messages().sent()).isGreaterThan(50_000);
        assertThat(run.trace().aftermath().storm()).isNull();
    }

    /** The fault is short, but the links keep the order of messages. */
    @ParameterizedTest
    @CsvSource({"'', false", "ignore-own-vote, true"})
    void theTimeToRecoverBeginsWhenDelayedMessagesHaveArrived(String bug, boolean stalls) {
        EditableScenario plain = scenario("zab", bug);
        Oracle oracle = new Oracle(new HuntedScenario(plain, Scope.OPEN));
        EditableScenario blocked = plain.with(
                "faults", "[{ at: 0ms, for: 100ms, delay: { from: all, to: all, by: 10s } }]");

        RunResult early =
                oracle.judge(blocked.with("duration", "9s").setup().orElseThrow(), 1, null);
        RunResult late =
                oracle.judge(blocked.with("duration", "20s").setup().orElseThrow(), 1, null);

        assertThat(early.symptom()).isNull();
        assertThat(late.symptom() != null).isEqualTo(stalls);
    }

    @ParameterizedTest
    @CsvSource({"duplicate, false", "loss, true"})
    void theTimeToRecoverBeginsWhenCopiesHaveBeenHandled(String fault, boolean overdue) {
        EditableScenario faulty = scenario("zab", "")
                .with("faults", "[{ at: 0ms, for: 1s, " + fault + ": { share: 80% } }]");
        LivenessWatch recovery =
                new LivenessWatch(faulty.setup().orElseThrow(), List.of(), SimTime.seconds(6));

        recovery.faultChanged(SimTime.SECOND, 0, false);
        recovery.dequeued(SimTime.seconds(5), SimTime.SECOND);
        recovery.dequeued(SimTime.seconds(7), SimTime.seconds(6));

        assertThat(recovery.isOverdue(SimTime.seconds(8))).isEqualTo(overdue);
        assertThat(recovery.isOverdue(SimTime.seconds(11))).isTrue();
    }
}
