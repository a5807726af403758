package dev.anachron.protocol.zab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Latency;
import dev.anachron.base.SimTime;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Status;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.subject.Promise;
import dev.anachron.testing.RandomFaults;
import dev.anachron.testing.SampleSize;
import dev.anachron.testing.Setups;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import net.jqwik.api.Example;
import net.jqwik.api.Tag;

/**
 * ZAB in all kinds of trouble, a hundred seeds of each. The checkers' names are Raft's; in the
 * paper's words they are integrity, total order and agreement, and primary order (section III).
 */
@Tag("long")
class ZabSafetyTest {
    private static final List<Promise> SAFETY = List.of(
            Promise.ELECTION_SAFETY,
            Promise.LEADER_APPEND_ONLY,
            Promise.LOG_MATCHING,
            Promise.LEADER_COMPLETENESS,
            Promise.STATE_MACHINE_SAFETY,
            Promise.DURABILITY,
            Promise.LINEARIZABLE);

    /** Of some ninety operations that three clients begin in a second. */
    private static final int ANSWERS_IN_THE_LAST_SECOND = 40;

    /** Three clients, whose reads are broadcast too. */
    private static Setups busy(Setups ensemble) {
        return ensemble.latency(Latency.lognormal(SimTime.millis(2), SimTime.millis(15)))
                .registerClient("c1", 30, 0.8)
                .registerClient("c2", 30, 0.3)
                .registerClient("c3", 30, 0.5);
    }

    private static Setups three() {
        return busy(Ensembles.of(3)).fifo().seconds(6);
    }

    private static Setups five() {
        return busy(Ensembles.of(5)).seconds(8);
    }

    /**
     * What was broken in some of a hundred runs, and in how many. All faults end before the last
     * second.
     */
    private static SortedMap<String, Integer> broken(LongFunction<Setups> bySeed) {
        SortedMap<String, Integer> broken = new TreeMap<>();
        for (long seed = 1; seed <= SampleSize.of(4, 100); seed++) {
            Run run = Simulation.run(bySeed.apply(seed).build(), seed);
            Dossier dossier = new Dossier(run.history(), run.trace());
            for (Checker checker : Checkers.GENERAL) {
                if (SAFETY.contains(checker.promise())
                        && checker.check(dossier).status() != Status.VALID) {
                    broken.merge(checker.promise().key(), 1, Integer::sum);
                }
            }
            if (answersInTheLastSecond(run) < ANSWERS_IN_THE_LAST_SECOND) {
                broken.merge("liveness", 1, Integer::sum);
            }
        }
        return broken;
    }

    private static long answersInTheLastSecond(Run run) {
        long fromNanos = run.simulatedNanos() - SimTime.SECOND;
        return run.history().operations().stream()
                .filter(operation -> operation.ok() && operation.returnedNanos() >= fromNanos)
                .count();
    }

    @Tag("brief")
    @Example
    void whateverHappensThereIsOneOrderAndNothingIsLost() {
        assertThat(broken(seed -> RandomFaults.onto(three(), seed))).isEmpty();
    }

    /** Processes that stop for a while, disks that are slow, full or without power. */
    @Example
    void faultyMachinesBreakNothing() {
        assertThat(broken(seed -> RandomFaults.machines(three(), seed))).isEmpty();
    }

    /** Sixty short crashes, most of them of whoever leads. */
    @Example
    void repeatedCrashesOfLeadersBreakNothing() {
        assertThat(broken(seed -> RandomFaults.crashes(five().fifo(), seed))).isEmpty();
    }

    /** A closed connection may be reported late, twice or never. */
    @Example
    void closedConnectionsBreakNothing() {
        assertThat(broken(seed -> RandomFaults.onto(
                        three().set("connections", true).set("tick", SimTime.millis(100)), seed)))
                .isEmpty();
    }

    /** It relies on order to be fast, not to be safe: messages are lost, doubled and overtaken. */
    @Example
    void linksThatReorderMessagesBreakNothing() {
        assertThat(broken(seed -> RandomFaults.links(five(), seed))).isEmpty();
    }
}
