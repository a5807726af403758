package dev.anachron.protocol.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Latency;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.fault.byzantine.Behaviour;
import dev.anachron.fault.byzantine.Byzantine;
import dev.anachron.history.Outcome;
import dev.anachron.subject.Promise;
import dev.anachron.testing.RandomFaults;
import dev.anachron.testing.SampleSize;
import dev.anachron.testing.Setups;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.Example;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * PBFT with four replicas under random partitions, crashes, restarts, pauses and loss, and with a
 * traitor among them: no two replicas decide differently, and a second after the last fault all
 * requests are decided.
 */
@Tag("long")
@net.jqwik.api.Tag("long")
class PbftSafetyTest {
    private static final long SEEDS = Long.getLong(
            "anachron.seeds", Boolean.getBoolean("anachron.sample") ? 20 : SampleSize.of(2, 60));

    private static final List<Promise> PROMISES = List.of(
            Promise.AGREEMENT,
            Promise.DURABILITY,
            Promise.ELECTION_SAFETY,
            Promise.INTEGRITY,
            Promise.LINEARIZABLE,
            Promise.STATE_MACHINE_SAFETY,
            Promise.TERMINATION,
            Promise.VALIDITY);

    private static Setups replicas(String... bugs) {
        return Replicas.of(4, bugs)
                .latency(Latency.lognormal(SimTime.millis(2), SimTime.millis(15)))
                .set("checkpoint-every", 20L)
                .seconds(8)
                .registerClient("c1", 20, 0.3)
                .registerClient("c2", 20, 0.3)
                .registerClient("c3", 20, 0.5);
    }

    private interface Trouble {
        Setups onto(Setups setups, long seed);
    }

    private static Setups traitor(Setups setups, long seed) {
        RandomStream random = RandomStream.root(seed).child("traitor");
        String who = "n" + random.between(1, 4);
        Behaviour what = switch (random.nextInt(5)) {
            case 0 -> new Behaviour.Mute();
            case 1 -> new Behaviour.Forge(random.chance(0.5) ? 1 : 0.3, false);
            case 2 -> new Behaviour.Replay(0.5);
            case 3 -> new Behaviour.Delay(Latency.exponential(SimTime.millis(100), 0));
            default -> new Behaviour.Equivocate(random.chance(0.5) ? 0.5 : 0.3, false);
        };
        return setups.fault(100, 4400, new Byzantine(List.of(who), List.of(), what));
    }

    /** The promises that this run broke, each with the reason; and that enough was done. */
    private static Map<String, String> broken(Setups setups, long seed) {
        Map<String, String> broken = new TreeMap<>();
        Run run = Simulation.run(setups.build(), seed);
        Dossier dossier = new Dossier(run.history(), run.trace());
        for (Checker checker : Checkers.GENERAL) {
            if (PROMISES.contains(checker.promise())) {
                Verdict verdict = checker.judge(dossier);
                if (verdict.status() != Status.VALID || !verdict.tested()) {
                    broken.put(checker.promise().key(), "seed " + seed + ": " + verdict.reason());
                }
            }
        }
        if (run.history().count(Outcome.OK) < 50) {
            broken.put("availability", "seed " + seed + ": " + run.history().count(Outcome.OK));
        }
        return broken;
    }

    /** By the first seed that broke them. */
    private static Map<String, String> brokenByAny(Trouble trouble) {
        Map<String, String> broken = new TreeMap<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            broken(trouble.onto(replicas(), seed), seed).forEach(broken::putIfAbsent);
        }
        return broken;
    }

    @Example
    void crashesAndCutsBreakNothing() {
        assertThat(brokenByAny(RandomFaults::onto)).isEmpty();
    }

    @Example
    void oneTraitorBreaksNothing() {
        assertThat(brokenByAny(PbftSafetyTest::traitor)).isEmpty();
    }

    @net.jqwik.api.Tag("brief")
    @Example
    void aTraitorWithCrashesAndPartitionsBreaksNothing() {
        assertThat(brokenByAny(PbftSafetyTest::both)).isEmpty();
    }

    /**
     * Their many view changes left so long a timeout that clients waited for more than a second
     * after the last fault.
     */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {118, 174, 209, 240, 351})
    void theTimeoutShrinksAgainOnceRequestsAreExecuted(long seed) {
        assertThat(broken(both(replicas(), seed), seed)).isEmpty();
    }

    private static Setups both(Setups setups, long seed) {
        return RandomFaults.onto(traitor(setups, seed), seed);
    }

    /**
     * Sooner or later a broken rule is noticed; one of them only where views change in the middle
     * of everything.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "small-quorum, 200, agreement",
        "believe-one-reply, 200, linearizable",
        "no-commit-phase, 200, agreement",
        "no-certificates, 200, agreement",
        "both-views, 12, agreement",
    })
    void everyRuleIsNeeded(String bug, long timeoutMillis, String promise) {
        long seed = 1;
        while (seed <= 400
                && !broken(hurried(seed, timeoutMillis, bug), seed).containsKey(promise)) {
            seed++;
        }
        assertThat(seed).as("the first seed that shows it").isLessThanOrEqualTo(400);
        assertThat(broken(hurried(seed, timeoutMillis), seed)).doesNotContainKey(promise);
    }

    private static Setups hurried(long seed, long timeoutMillis, String... bugs) {
        return both(replicas(bugs).set("timeout", SimTime.millis(timeoutMillis)), seed);
    }
}
