package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.fault.Cue;
import dev.anachron.history.Outcome;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.variant.VariantContent;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.search.shrink.Specimen;
import dev.anachron.store.TraceStores;
import dev.anachron.subject.Promise;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults that wait for events, and what hunts have found with them. */
class TriggersTest {

    private static EditableScenario raft(String faults) {
        return EditableScenario.of(
                "name: t\nseed: 1\nduration: 3s\ncluster: { protocol: raft, nodes: 3 }\nclients: [{ name: c1, workload: register }]\nfaults: "
                        + faults);
    }

    private static Run run(EditableScenario draft, long seed) {
        return Simulation.run(draft.setup().orElseThrow(), seed);
    }

    private static List<Noted> noted(Run run, Cue cue) {
        return run.trace()
                .of(Noted.class)
                .filter(noted -> Cue.of(noted.fact()) == cue)
                .toList();
    }

    @Test
    void aFaultStrikesTheNodeThatHadTheEvent() {
        Run run = run(raft("[{ when: vote, for: 5ms, crash: it }]"), 1);
        Noted vote = noted(run, Cue.VOTE).get(0);
        FaultReport crash = run.faults().get(0);
        assertThat(crash.parties()).containsExactly(vote.node());
        assertThat(List.of(crash.atNanos(), crash.untilNanos()))
                .containsExactly(vote.atNanos(), vote.atNanos() + SimTime.millis(5));
    }

    @Test
    void eventsAreCountedFromAtAndOnTheTargetsOnly() {
        Run run = run(
                raft(
                        "[{ at: 1s, when: { event: commit, on: n2, nth: 3, after: 2ms }, pause: it }]"),
                1);
        Noted third = noted(run, Cue.COMMIT).stream()
                .filter(one ->
                        one.atNanos() >= SimTime.SECOND && one.node().name().equals("n2"))
                .toList()
                .get(2);
        assertThat(run.faults().get(0).atNanos()).isEqualTo(third.atNanos() + SimTime.millis(2));
    }

    @Test
    void messagesAreHeldUntilTheNextElection() {
        Run run = run(raft("[{ at: 1s, until: election, hold: { from: leader } }]"), 1);
        assertThat(run.faults().get(0).untilNanos())
                .isEqualTo(noted(run, Cue.ELECTION).get(1).atNanos());
    }

    @Test
    void aFaultThatNeverStrikesIsNamed() throws Exception {
        try (TraceStores stores = TraceStores.temporary()) {
            assertThat(new Vacuity(Specimen.of(
                                            raft(
                                                    "[{ when: { sent: InstallSnapshot }, crash: it }]"),
                                            stores)
                                    .judged())
                            .reasons())
                    .containsExactly(
                            "no fault touched anything (fault 1 waited in vain for: sent InstallSnapshot)");
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "when: vot, crash: it | did you mean 'vote'",
                "when: { sent: VoteRepl }, crash: it | did you mean 'VoteReply'",
                "when: { event: vote, sent: VoteReply }, crash: it | waits for one event, not 2",
                "when: { event: vote, nth: 0 }, crash: it | expected 1 or more",
                "at: 1s, until: 2s, crash: n1 | expected 'at' for a moment, or 'for' for a length",
                "when: vote, every: 1s, crash: it | strikes once",
                "when: vote, note: now, crash: it | a note needs a fixed moment",
                "at: 1s, crash: it | as the target of a fault with 'when'",
                "at: 1s, until: vote, restart: n1 | does not last"
            })
    void aSlipGetsItsCause(String fault, String message) {
        assertThatThrownBy(() -> raft("[{ " + fault + " }]").load()).hasMessageContaining(message);
    }

    /**
     * The first copy of the write is refused. The second one is late, and reaches the node when it
     * leads.
     */
    @ParameterizedTest(name = "a copy after {0}: {1}")
    @CsvSource({"1ms, FAIL", "500ms, INFO"})
    void aRefusedChangeHasFailedOnlyIfItsCopyWasRefusedToo(String later, Outcome outcome) {
        EditableScenario draft =
                raft("[{ at: 0ms, for: 5ms, duplicate: { type: Request, share: 100%, by: " + later
                                + " } }, { at: 60ms, timeout: n1 }]")
                        .with("clients", "[{ name: c1, timeout: 50ms }]")
                        .with(
                                "script",
                                "[{ at: 1ms, client: c1, write: { x: 1 } }, { at: 1s, client: c1, read: x }]");
        Run run = run(draft, 1);
        assertThat(run.history().operation(0).outcome()).isEqualTo(outcome);
        assertThat(Judgement.verdict(Promise.LINEARIZABLE, run).status())
                .isEqualTo(Verdict.Status.VALID);
    }

    @Test
    void aRemovedServerStopsSendingClientsToItsLastLeader() {
        EditableScenario draft = raft("""
                [{ at: 1ms, for: 20ms, crash: n1 }, { at: 321ms, membership: { remove: [n1, n3] } },
                 { at: 621ms, membership: { add: all } }, { at: 622ms, membership: { remove: [n3, n2] } }]""")
                .with(
                        "cluster.settings",
                        "{ pre-vote: true, membership-change: joint, entries-per-message: 1, snapshot-every: 4 }")
                .with("clients", "[{ name: c2, workload: { register: { reads: 80% } } }]");
        assertThat(run(draft, 733_908).history().operations())
                .anyMatch(one -> one.ok() && one.invokedNanos() > SimTime.seconds(2));
    }

    @Test
    void aDuplicateDoesNotHideThatTheNewsOfAChangeWasLost() {
        EditableScenario draft =
                raft("[{ at: 150ms, for: 1s, loss: { share: 30% } }, { at: 150ms, for: 1s, duplicate: { share: 30%, by: 10ms } }]")
                        .with(
                                "cluster",
                                "{ protocol: zab, nodes: 1, settings: { session-timeout: 1s } }")
                        .with(
                                "clients",
                                "[{ name: c2, workload: { lock-queue: { rest: 50ms } } }, { name: c3, workload: { lock-queue: { rest: 50ms } } }]");
        assertThat(run(draft, 783_147).history().operations())
                .anyMatch(one -> one.ok() && one.invokedNanos() > SimTime.seconds(2));
    }

    @Test
    void aRepeatedRequestToConnectLeavesTheWatches() {
        EditableScenario draft = EditableScenario.of("""
                name: t
                duration: 1s
                cluster: { protocol: zab, nodes: 1, settings: { session-timeout: 1s } }
                network: { fifo: false }
                clients: [{ name: c, count: 2, workload: { lock-queue: { work: 600ms } } }]
                faults: [{ at: 0ms, duplicate: { type: Connect, share: 100%, by: 400ms } }]""");
        assertThat(run(draft, 1).history().operation(1).outcome()).isEqualTo(Outcome.OK);
    }

    /**
     * The first node is created late, through n1, when c1 has looked for it at n2 and asks for
     * another.
     */
    @Test
    void aClientDoesNotWaitForANodeThatItHadGivenUp() {
        EditableScenario draft = EditableScenario.of("""
                name: t
                duration: 3s
                cluster: { protocol: zab, nodes: 3, settings: { session-timeout: 1s } }
                network: { fifo: false }
                clients: [{ name: c1, sees: [n1, n2], workload: lock-queue }]
                faults:
                  - { when: { sent: Connected }, for: 1500ms, hold: { type: Forward, to: n3 } }
                  - { when: { sent: Connected, after: 5ms }, partition: [[c1], [n1]] }""");
        assertThat(run(draft, 1).history().operation(0).outcome()).isEqualTo(Outcome.OK);
    }

    /** The first request reaches n1 when c1 has seen more at n2, and tries n1 again. */
    @Test
    void anOldRequestToConnectOpensNoConnection() {
        EditableScenario draft = EditableScenario.of("""
                name: t
                duration: 2s
                cluster: { protocol: zab, nodes: 3, settings: { session-timeout: 1s, sync-limit: 2s } }
                network: { fifo: false }
                clients:
                  - { name: c1, sees: [n1, n2], workload: lock-queue }
                  - { name: c2, sees: [n3], workload: { lock-queue: { work: 2s } } }
                faults:
                  - { at: 0ms, for: 100ms, delay: { type: Connect, to: n1, by: 850ms } }
                  - { at: 110ms, partition: [[n1], [n2, n3]] }
                  - { at: 300ms, partition: [[c1], [n2]] }""");
        assertThat(Judgement.verdict(Promise.SINGLE_SYSTEM_IMAGE, run(draft, 1)).status())
                .isEqualTo(Verdict.Status.VALID);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void theCoreThatIsPrintedIsTheOneThatIsHealed(long seed) throws Exception {
        VariantContent content = raft("[]")
                .with("cluster.nodes", "5")
                .with("nemesis", "{ from: 1s, havoc: 1s, kinds: [crash], heal: core }")
                .content(seed);
        String core = content.resolved().drawn().values().stream()
                .filter(value -> value.name().equals("core"))
                .findFirst()
                .orElseThrow()
                .text();
        Run run = Simulation.run(Objects.requireNonNull(content.setup()), seed);
        List<String> broken = run.faults().stream()
                .filter(fault -> fault.untilNanos() == run.simulatedNanos())
                .map(fault -> fault.parties().get(0).name())
                .toList();
        assertThat(broken).hasSize(2).doesNotContain(core.split(" ", -1));
    }
}
