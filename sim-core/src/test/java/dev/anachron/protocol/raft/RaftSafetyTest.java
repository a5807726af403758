package dev.anachron.protocol.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Latency;
import dev.anachron.base.SimTime;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.fault.partition.Partition;
import dev.anachron.spi.Spelling;
import dev.anachron.subject.Promise;
import dev.anachron.testing.RandomFaults;
import dev.anachron.testing.SampleSize;
import dev.anachron.testing.Setups;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.LongRange;

/**
 * Raft under random partitions, crashes, pauses and loss. The paper's five safety properties
 * (Figure 3) are checked at every event; what clients saw must be linearizable where the reads are
 * safe.
 */
@Tag("long")
class RaftSafetyTest {
    private static final List<Promise> SAFETY = List.of(
            Promise.ELECTION_SAFETY,
            Promise.LEADER_APPEND_ONLY,
            Promise.LOG_MATCHING,
            Promise.LEADER_COMPLETENESS,
            Promise.STATE_MACHINE_SAFETY,
            Promise.DURABILITY);

    private static final long SEEDS_TO_CATCH_A_BUG = 200;

    private static Run run(long seed, String reads, Object... more) {
        Setups setups = Setups.raft(3)
                .latency(Latency.lognormal(SimTime.millis(2), SimTime.millis(15)))
                .seconds(4)
                .set("reads", reads)
                .registerClient("c1", 30, 0.8)
                .registerClient("c2", 30, 0.3)
                .registerClient("c3", 30, 0.5);
        for (int i = 0; i < more.length; i += 2) {
            setups.set((String) more[i], more[i + 1]);
        }
        return Simulation.run(RandomFaults.onto(setups, seed).build(), seed);
    }

    private static List<String> broken(Run run, List<Promise> promises) {
        List<String> broken = new ArrayList<>();
        for (Checker checker : Checkers.GENERAL) {
            if (promises.contains(checker.promise())) {
                Verdict verdict = checker.check(new Dossier(run.history(), run.trace()));
                if (verdict.status() != Status.VALID) {
                    broken.add(checker.promise().key() + ": " + verdict.reason());
                }
            }
        }
        return broken;
    }

    private static List<Promise> and(List<Promise> promises, Promise another) {
        List<Promise> all = new ArrayList<>(promises);
        all.add(another);
        return all;
    }

    @Property(tries = 60, seed = "20261121")
    void readIndexKeepsEveryPromise(@ForAll @LongRange(min = 1, max = 1_000_000) long seed) {
        assertThat(broken(run(seed, "read-index"), and(SAFETY, Promise.LINEARIZABLE)))
                .isEmpty();
    }

    @Property(tries = 60, seed = "20261121")
    void readsThroughTheLogKeepEveryPromise(
            @ForAll @LongRange(min = 1, max = 1_000_000) long seed) {
        assertThat(broken(run(seed, "log"), and(SAFETY, Promise.LINEARIZABLE))).isEmpty();
    }

    @Property(tries = 60, seed = "20261121")
    void leasesKeepEveryPromiseWhileClocksAreRight(
            @ForAll @LongRange(min = 1, max = 1_000_000) long seed) {
        assertThat(broken(run(seed, "lease"), and(SAFETY, Promise.LINEARIZABLE)))
                .isEmpty();
    }

    @Property(tries = 60, seed = "20261121")
    void uncheckedReadsNeverHarmTheLog(@ForAll @LongRange(min = 1, max = 1_000_000) long seed) {
        assertThat(broken(run(seed, "local"), SAFETY)).isEmpty();
    }

    private static Run onFaultyMachines(long seed, long flushEveryNanos) {
        Setups setups = Setups.raft(3)
                .seconds(4)
                .flushEvery(flushEveryNanos)
                .set("reads", "lease")
                .registerClient("c1", 30, 0.8)
                .registerClient("c2", 30, 0.3);
        return Simulation.run(RandomFaults.machines(setups, seed).build(), seed);
    }

    @Property(tries = 60, seed = "20261121")
    void faultyMachinesBreakNothing(@ForAll @LongRange(min = 1, max = 1_000_000) long seed) {
        assertThat(broken(onFaultyMachines(seed, 0), and(SAFETY, Promise.LINEARIZABLE)))
                .isEmpty();
    }

    /** The same machines, only that nobody waits for a disk: power cuts take what was promised. */
    @Example
    void answeringBeforeTheDiskHasSyncedLosesWrites() {
        int broken = 0;
        for (long seed = 1; seed <= 60; seed++) {
            Run run = onFaultyMachines(seed, SimTime.millis(200));
            broken += broken(run, List.of(Promise.DURABILITY)).isEmpty() ? 0 : 1;
        }
        assertThat(broken).isPositive();
    }

    @Tag("brief")
    @Example
    void aThousandSeeds() {
        int unsafe = 0;
        int notLinearizable = 0;
        int notLinearizableLocal = 0;
        for (long seed = 1; seed <= SampleSize.of(20, 1000); seed++) {
            Run safe = run(seed, "read-index");
            unsafe += broken(safe, SAFETY).isEmpty() ? 0 : 1;
            notLinearizable += broken(safe, List.of(Promise.LINEARIZABLE)).isEmpty() ? 0 : 1;
            notLinearizableLocal +=
                    broken(run(seed, "local"), List.of(Promise.LINEARIZABLE)).isEmpty() ? 0 : 1;
        }
        System.out.println("1,000 seeds of random faults on Raft: with read-index " + unsafe
                + " break a safety property and " + notLinearizable
                + " are not linearizable; with local reads " + notLinearizableLocal
                + " are not linearizable.");
        assertThat(unsafe).isZero();
        assertThat(notLinearizable).isZero();
        // The README quotes the number for all seeds.
        assertThat(notLinearizableLocal).isBetween(SampleSize.of(0, 94), 94);
    }

    /** The checks can fail: within a bounded number of seeds somebody misses the rule. */
    @Example
    void brokenRulesAreCaught() {
        assertThat(firstSeedThatCatches(
                        seed -> run(seed, "read-index", "bugs", List.of("commit-unverified"))))
                .isLessThanOrEqualTo(SEEDS_TO_CATCH_A_BUG);
        assertThat(firstSeedThatCatches(
                        seed -> slow(seed, "lease", List.of("acknowledge-stale-round"))))
                .isLessThanOrEqualTo(SEEDS_TO_CATCH_A_BUG);
        // The remaining two, commit-old-term and forget-vote, need a script: see RaftPaperTest.
        for (Bug bug : List.of(
                Bug.VOTE_WITHOUT_LOG_CHECK,
                Bug.TRUNCATE_ALWAYS,
                Bug.ACCEPT_STALE_TERM,
                Bug.READ_BEFORE_OWN_COMMIT,
                Bug.NO_SESSIONS)) {
            assertThat(firstSeedThatCatches(seed -> crashes(seed, List.of(Spelling.of(bug)))))
                    .as(Spelling.of(bug))
                    .isLessThanOrEqualTo(SEEDS_TO_CATCH_A_BUG);
        }
    }

    @Example
    void theSameCrashesHarmNobodyWhoKeepsTheRules() {
        for (long seed = 1; seed <= 150; seed++) {
            assertThat(broken(crashes(seed, List.of()), and(SAFETY, Promise.LINEARIZABLE)))
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    /** Delays longer than a reign: what a leader hears may be about an earlier one of its own. */
    private static Run slow(long seed, String reads, List<String> bugs) {
        Setups setups = Setups.raft(3)
                .latency(Latency.pareto(SimTime.millis(1), 0.6))
                .seconds(20)
                .set("reads", reads)
                .set("bugs", bugs)
                .registerClient("c1", 100, 1.0)
                .registerClient("c2", 50, 0.1);
        for (long atMillis : new long[] {8000, 12000, 16000}) {
            List<List<String>> sides = List.of(List.of("leader", "c1"), List.of("others", "c2"));
            setups.fault(atMillis, 2000, new Partition(sides, false));
        }
        return Simulation.run(setups.build(), seed);
    }

    @Property(tries = 40, seed = "20261121")
    void veryLateMessagesConfirmNothing(@ForAll @LongRange(min = 1, max = 100_000) long seed) {
        for (String reads : List.of("read-index", "lease")) {
            assertThat(broken(slow(seed, reads, List.of()), and(SAFETY, Promise.LINEARIZABLE)))
                    .as(reads)
                    .isEmpty();
        }
    }

    private static long firstSeedThatCatches(LongFunction<Run> runs) {
        for (long seed = 1; seed <= SEEDS_TO_CATCH_A_BUG; seed++) {
            if (!broken(runs.apply(seed), and(SAFETY, Promise.LINEARIZABLE)).isEmpty()) {
                return seed;
            }
        }
        return Long.MAX_VALUE;
    }

    /**
     * Five nodes that crash so often that elections overlap with what earlier leaders left behind.
     */
    private static Run crashes(long seed, List<String> bugs) {
        Setups setups = Setups.raft(5)
                .latency(Latency.exponential(SimTime.millis(4), SimTime.millis(1)))
                .seconds(6)
                .set("bugs", bugs)
                .counterClient("c1", 20, 0.3)
                .counterClient("c2", 20, 0.3)
                .counterClient("c3", 20, 0.3);
        return Simulation.run(RandomFaults.crashes(setups, seed).build(), seed);
    }
}
