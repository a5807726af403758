package dev.anachron.protocol.zab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Latency;
import dev.anachron.base.SimTime;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.client.ClientSettings.Pace;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.fault.process.Pause;
import dev.anachron.subject.Promise;
import dev.anachron.testing.Brief;
import dev.anachron.testing.RandomFaults;
import dev.anachron.testing.SampleSize;
import dev.anachron.testing.Setups;
import dev.anachron.workload.WorkloadKind;
import dev.anachron.workload.coordination.LowestNode;
import dev.anachron.workload.coordination.Registration;
import dev.anachron.workload.coordination.ServerList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sessions, their nodes and their watches, and the recipes that rely on them, in all kinds of
 * trouble; with {@code -Danachron.seeds=1000} over as many seeds.
 */
@Tag("long")
class SessionsTest {
    private static final long SEEDS = Long.getLong(
            "anachron.seeds", Boolean.getBoolean("anachron.sample") ? 20 : SampleSize.of(2, 60));

    /** The last fault has ended by then, and so have the sessions that it cut off. */
    private static final long SERVED_AGAIN = SimTime.millis(7500);

    private static final List<Promise> PROMISES = List.of(
            Promise.DURABILITY,
            Promise.LOG_MATCHING,
            Promise.MUTUAL_EXCLUSION,
            Promise.SESSION_LIFETIME,
            Promise.SINGLE_SYSTEM_IMAGE,
            Promise.STATE_MACHINE_SAFETY);

    static Setups trouble(String kind, long seed, IntFunction<Setups> clients) {
        return switch (kind) {
            case "all kinds" -> RandomFaults.onto(clients.apply(3).fifo(), seed);
            case "machines" -> RandomFaults.machines(clients.apply(3).fifo(), seed);
            case "crashes" -> RandomFaults.crashes(clients.apply(5).fifo(), seed);
            default -> RandomFaults.links(clients.apply(5).fifo(), seed);
        };
    }

    private static Setups service(int nodes, Object... deviations) {
        return Ensembles.of(nodes, deviations)
                .set("session-timeout", SimTime.millis(600))
                .latency(Latency.lognormal(SimTime.millis(2), SimTime.millis(15)))
                .seconds(8);
    }

    /** Three clients; c1 stops for a while, so that its session ends. */
    private static Setups recipe(Setups setups, WorkloadKind workload, Map<String, ?> settings) {
        for (int i = 1; i <= 3; i++) {
            setups.client("c" + i, new Pace.Think(SimTime.millis(100L * i)), workload, settings);
        }
        return setups.fault(5000, 1000, new Pause(List.of("c1"), false, false));
    }

    private static Setups election(int nodes, Object... deviations) {
        return recipe(service(nodes, deviations), LowestNode.ELECTION, Map.of("bugs", List.of()));
    }

    static Setups lockQueue(int nodes) {
        return recipe(
                service(nodes),
                LowestNode.LOCK_QUEUE,
                Map.of(
                        "work", SimTime.millis(50),
                        "rest", SimTime.millis(20),
                        "bugs", List.of()));
    }

    /** Two servers, and three clients that call the first of them. */
    private static Setups discovery(int nodes) {
        Setups setups = recipe(
                service(nodes),
                ServerList.KIND,
                Map.of(
                        "every", SimTime.millis(100),
                        "patience", SimTime.millis(200),
                        "bugs", List.of()));
        for (int i = 1; i <= 2; i++) {
            setups.client(
                    "s" + i, new Pace.Think(SimTime.millis(50L * i)), Registration.KIND, Map.of());
        }
        return setups;
    }

    private static List<String> broken(LongFunction<Setups> bySeed) {
        return broken(bySeed, 0);
    }

    /** Every promise must hold, and someone must be served after the given moment. */
    private static List<String> broken(LongFunction<Setups> bySeed, long servedAfterNanos) {
        List<String> broken = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            Run run = Simulation.run(bySeed.apply(seed).build(), seed);
            Dossier dossier = new Dossier(run.history(), run.trace());
            for (Checker checker : checkers()) {
                Verdict verdict = checker.check(dossier);
                if (verdict.status() != Status.VALID) {
                    broken.add(seed + " " + checker.promise().key() + ": " + verdict.reason());
                }
            }
            if (run.history().operations().stream()
                    .noneMatch(done -> done.ok() && done.returnedNanos() > servedAfterNanos)) {
                broken.add(seed + " nobody was served in the end");
            }
        }
        return broken;
    }

    private static List<Checker> checkers() {
        return Stream.concat(Checkers.GENERAL.stream(), Checkers.OF_COORDINATION.stream())
                .filter(checker -> PROMISES.contains(checker.promise()))
                .toList();
    }

    /** A late message holds up its link long after the fault, since links keep the order. */
    private static long servedAgain(String kind) {
        return kind.equals("links") ? 0 : SERVED_AGAIN;
    }

    @Brief(rows = 1)
    @ParameterizedTest
    @ValueSource(strings = {"all kinds", "machines", "crashes", "links"})
    void whateverHappensOneClientLeadsAtATime(String kind) {
        assertThat(broken(seed -> trouble(kind, seed, SessionsTest::election))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"all kinds", "machines", "crashes", "links"})
    void whateverHappensOneClientHasTheLockAtATime(String kind) {
        assertThat(broken(seed -> trouble(kind, seed, SessionsTest::lockQueue), servedAgain(kind)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"all kinds", "machines", "crashes", "links"})
    void serversAreFoundAgainAfterAnyFault(String kind) {
        assertThat(broken(seed -> trouble(kind, seed, SessionsTest::discovery), SERVED_AGAIN))
                .isEmpty();
    }

    @Test
    void aNewLeaderThatCountsSilenceFromBeforeItLedEndsLiveSessions() {
        assertThat(broken(seed -> RandomFaults.crashes(
                        election(5, "bugs", List.of("new-leader-ends-sessions")).fifo(), seed)))
                .anyMatch(breach -> breach.contains("session-lifetime: "));
    }
}
