package dev.anachron.search.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.NodeId;
import dev.anachron.library.Library;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.scenario.Setup;
import dev.anachron.search.explore.Bounds.Order;
import dev.anachron.search.explore.Explored.End;
import dev.anachron.search.shrink.Specimen;
import dev.anachron.spi.Settings;
import dev.anachron.store.TraceStores;
import dev.anachron.subject.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Everything that can happen is tried, and what is left out makes no difference. */
@Tag("long")
class ExplorerTest {
    private static final int ANY = Integer.MAX_VALUE;

    private static Bounds bounds(int timeouts, int crashes) {
        return new Bounds(timeouts, crashes, ANY, ANY, Order.BREADTH);
    }

    private static String yaml(String scenario, String variant, String... sets) throws Exception {
        Loaded loaded = ScenarioLoader.load(
                new Library().find(scenario), new Overrides(List.of(sets), null, List.of(variant)));
        return Objects.requireNonNull(loaded.drawnYamls().get(variant));
    }

    private static Explored explore(String yaml, long afterMillis, Bounds bounds) {
        return Explorer.explore(yaml, afterMillis * 1_000_000, bounds, (states, open, depth) -> {});
    }

    /**
     * Every single sequence of events, and the search that leaves out most of them, come to the
     * same.
     */
    @ParameterizedTest(name = "{0} nodes, {1} timeouts, {2} crashes")
    @CsvSource({"2, 2, 0", "2, 1, 1", "3, 1, 0"})
    void whatIsLeftOutMakesNoDifference(int nodes, int timeouts, int crashes) throws Exception {
        Setup setup = Frame.of(yaml("small-election", "raft", "cluster.nodes=" + nodes), 0)
                .setup();
        assertThatAllIsMet(setup, bounds(timeouts, crashes));
    }

    /** What is in no memory and only on a disk makes a difference, too. */
    @Test
    void aDiskIsPartOfAState() throws Exception {
        Setup raft = Frame.of(yaml("small-election", "raft"), 0).setup();
        Setup.Cluster cluster = new Setup.Cluster(
                new Diary(),
                List.of(new NodeId("n1")),
                Settings.of(Map.of()),
                Map.of(),
                Setup.Work.NONE);
        Setup diary = new Setup(0, cluster, raft.network(), List.of(), List.of(), List.of());
        assertThatAllIsMet(diary, bounds(3, 2));
    }

    private static void assertThatAllIsMet(Setup setup, Bounds bounds) {
        Unreduced unreduced = new Unreduced(setup.cluster(), bounds);
        unreduced.go(List.of());
        assertThat(met(new Space(setup, bounds))).isEqualTo(unreduced.met).hasSizeGreaterThan(3);
    }

    /** Which promise breaks, after how many steps, and who had to be met before. */
    @ParameterizedTest(name = "{1} breaks {2}")
    @CsvSource({
        "small-election, forget-vote, election-safety, 0, 2, 1, 7, 4000",
        "small-election, vote-without-log-check, leader-completeness, 0, 2, 1, 8, 8000",
        "late-entry, commit-unverified, state-machine-safety, 303, 2, 0, 12, 8000",
        "two-proposers, propose-own-value, agreement, 101, 0, 0, 10, 6000"
    })
    void aMistakeIsFoundInTheFewestSteps(
            String scenario,
            String variant,
            String promise,
            long afterMillis,
            int timeouts,
            int crashes,
            int steps,
            int statesAtMost)
            throws Exception {
        Explored explored =
                explore(yaml(scenario, variant), afterMillis, bounds(timeouts, crashes));
        Counterexample found = Objects.requireNonNull(explored.counterexample());
        assertThat(found.promise().key()).isEqualTo(promise);
        assertThat(found.steps()).hasSize(steps);
        assertThat(explored.states()).isLessThan(statesAtMost);
    }

    /** In a plain run, the seed would choose one of these as the first. */
    @ParameterizedTest
    @ValueSource(longs = {950, 1_000})
    void aNodeThatWakesMayBeginWithAnySender(long afterMillis) throws Exception {
        Frame frame = Frame.of(yaml("woken-leader", "local"), afterMillis * 1_000_000);
        Space space = new Space(frame.setup(), bounds(0, 0));
        Prologue prologue = new Prologue(space, frame.setup());
        prologue.follow(frame.setup(), frame.seed());
        Set<String> senders = new TreeSet<>();
        space.visit(prologue.state(), (from, choice, step, taken) -> {
            if (from.envelopes[taken].to() == 0) {
                senders.add(space.archive().sender(from.envelopes[taken]).name());
            }
            return true;
        });
        assertThat(senders).contains("ben", "n2");
    }

    /** Timers are overdue and messages wait when the search begins. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "at: 10ms, pause: all",
                "at: 10ms, pause: [n1, n2]",
                "at: 10ms, pause: { on: all, within: handler }",
                "at: 0ms, gc: { on: all, every: 10ms, pause: 5s }"
            })
    void aCounterexampleThatBeginsWithAWakingHappensInARun(String fault) throws Exception {
        String yaml =
                yaml("small-election", "forget-vote", "duration=2s", "faults=[{ " + fault + " }]");
        Counterexample found =
                Objects.requireNonNull(explore(yaml, 310, bounds(2, 1)).counterexample());
        try (TraceStores stores = TraceStores.temporary()) {
            assertThat(Specimen.of(found.scenario(100_000), stores).judged().met())
                    .isTrue();
        }
    }

    /**
     * One server that forgets its votes is enough for two leaders; before the upgrade none does.
     */
    @Test
    void theFirstStepOfAnUpgradeThatBreaksAPromiseIsFound() throws Exception {
        List<VersionMix> mixes = VersionMix.of(yaml(
                "small-election",
                "raft",
                "cluster.versions={ new: { settings: { bugs: [forget-vote] } } }",
                "faults=[{ at: 100ms, upgrade: { on: [n2, n1], version: new } }]"));
        assertThat(mixes.stream().map(VersionMix::text))
                .containsExactly(
                        "before the upgrade to version new",
                        "when n2 has version new",
                        "when n2 and n1 have version new");
        assertThat(explore(mixes.get(0).yaml(), 0, bounds(2, 1)).end()).isEqualTo(End.COMPLETE);
        Explored second = explore(mixes.get(1).yaml(), 0, bounds(2, 1));
        assertThat(Objects.requireNonNull(second.counterexample()).promise())
                .isEqualTo(Promise.ELECTION_SAFETY);
    }

    /** On the way back other nodes have the new version than on the way there. */
    @Test
    void eachUpgradeAndEachWayBackHasVersionMixes() throws Exception {
        assertThat(VersionMix.of(
                                yaml(
                                        "small-election",
                                        "raft",
                                        "cluster.versions={ a: {}, b: {} }",
                                        "faults=[{ at: 300ms, upgrade: { on: [n3], version: b } },"
                                                + " { at: 400ms, upgrade: { on: [n2], version: a } },"
                                                + " { at: 10ms, upgrade: { on: [n1, n2], version: a, back: 100ms } }]"))
                        .stream()
                        .map(VersionMix::text))
                .containsExactly(
                        "before the upgrade to version a",
                        "when n1 has version a",
                        "when n1 and n2 have version a",
                        "when n2 has version a",
                        "when n3 has version b",
                        "when n2 has version a, and n3 that of the upgrade before");
    }

    @Test
    void aSearchThatHadToStopSaysSo() throws Exception {
        String yaml = yaml("small-election", "forget-vote");
        assertThat(explore(yaml, 0, new Bounds(2, 1, 6, ANY, Order.BREADTH)).end())
                .isEqualTo(End.DEPTH);
        assertThat(explore(yaml, 0, new Bounds(2, 1, ANY, 1000, Order.BREADTH)).end())
                .isEqualTo(End.STATES);
    }

    /** However many steps a run may have. */
    @Test
    void bothOrdersMeetTheSame() throws Exception {
        String yaml = yaml("small-election", "raft");
        for (int depth = 1; depth <= 10; depth++) {
            Explored breadth = explore(yaml, 0, new Bounds(1, 1, depth, ANY, Order.BREADTH));
            Explored last = explore(yaml, 0, new Bounds(1, 1, depth, ANY, Order.DEPTH));
            assertThat(last.states()).isEqualTo(breadth.states());
            assertThat(last.end()).isEqualTo(breadth.end());
        }
    }

    @Test
    void whatCannotBeExploredIsRefused() throws Exception {
        String fifo = yaml("small-election", "raft", "network.fifo=true");
        assertThatThrownBy(() -> explore(fifo, 0, bounds(1, 0)))
                .isInstanceOf(UnexplorableException.class)
                .hasMessageContaining("expected network.fifo: false");
        String shared = "{ name: s, duration: 1s, cluster: { system: cosmos-db, nodes: 2 } }";
        assertThatThrownBy(() -> explore(shared, 0, bounds(1, 0)))
                .hasMessageContaining("share a service outside the cluster");
    }

    @Test
    void aSystemIsExploredOnlyIfItsFileGivesUpTheOrder() {
        String etcd = "name: s\nduration: 1s\ncluster: { system: etcd, nodes: 3 }\n";
        assertThatThrownBy(() -> explore(etcd, 0, bounds(1, 0)))
                .hasMessageContaining("expected network.fifo: false");
        assertThat(explore(etcd + "network: { fifo: false }", 0, bounds(1, 0)).states())
                .isGreaterThan(1);
    }

    private static SortedSet<String> met(Space space) {
        SortedSet<String> met = new TreeSet<>();
        Set<Long> known = new HashSet<>();
        Deque<State> open = new ArrayDeque<>(List.of(space.start()));
        while (!open.isEmpty()) {
            State state = open.remove();
            met.add(List.of(state.locals).stream()
                    .map(local -> space.party(local.party).revive(local).state().toString())
                    .collect(Collectors.joining("\n")));
            space.visit(state, (from, choice, step, taken) -> {
                State next = from.after(taken, step, space.remembered(from, step), 0);
                return !known.add(next.code) || open.add(next);
            });
        }
        return met;
    }
}
