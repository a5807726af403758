package dev.anachron.protocol.paxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.anachron.base.Latency;
import dev.anachron.base.SimTime;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.fault.Filter;
import dev.anachron.fault.link.Duplicate;
import dev.anachron.fault.link.LinkFault;
import dev.anachron.history.Outcome;
import dev.anachron.subject.Promise;
import dev.anachron.testing.RandomFaults;
import dev.anachron.testing.SampleSize;
import dev.anachron.testing.Setups;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import net.jqwik.api.Example;
import net.jqwik.api.Tag;

/**
 * Paxos under random partitions, crashes, restarts, pauses, loss and duplicates: what is chosen
 * stays chosen, and once the faults are over everybody decides.
 */
@Tag("long")
class PaxosSafetyTest {
    private static final long SEEDS = Long.getLong(
            "anachron.seeds", Boolean.getBoolean("anachron.sample") ? 33 : SampleSize.of(3, 100));

    private static final List<Promise> PROMISES = List.of(
            Promise.AGREEMENT,
            Promise.DURABILITY,
            Promise.ELECTION_SAFETY,
            Promise.INTEGRITY,
            Promise.LINEARIZABLE,
            Promise.STATE_MACHINE_SAFETY,
            Promise.TERMINATION,
            Promise.VALIDITY);

    private static Setups synod(Object... deviations) {
        return Synods.of(3, deviations)
                .latency(Latency.lognormal(SimTime.millis(2), SimTime.millis(15)))
                .seconds(7)
                .registerClient("c1", 30, 0.3)
                .registerClient("c2", 30, 0.3)
                .registerClient("c3", 30, 0.5);
    }

    /** Random faults for four and a half seconds, with every fourth message arriving twice. */
    private static Setups tried(Setups setups, long seed) {
        Duplicate twice = new Duplicate(0.25, Latency.pareto(SimTime.millis(5), 0.8));
        List<String> all = List.of("all", "clients");
        return RandomFaults.onto(setups, seed)
                .fault(100, 4400, new LinkFault(Filter.between(all, all), twice));
    }

    /**
     * The promises that were broken in some of the runs, and in how many; and that enough was done.
     */
    private static SortedMap<String, String> broken(Object... deviations) {
        SortedMap<String, String> broken = new TreeMap<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            Run run = Simulation.run(tried(synod(deviations), seed).build(), seed);
            Dossier dossier = new Dossier(run.history(), run.trace());
            for (Checker checker : Checkers.GENERAL) {
                Verdict verdict = PROMISES.contains(checker.promise())
                        ? checker.judge(dossier)
                        : Verdict.valid("");
                if (verdict.status() != Status.VALID || !verdict.tested()) {
                    broken.putIfAbsent(
                            checker.promise().key(), "seed " + seed + ": " + verdict.reason());
                }
            }
            assertThat(run.history().count(Outcome.OK)).as("seed " + seed).isGreaterThan(50);
        }
        return broken;
    }

    @Tag("brief")
    @Example
    void withADistinguishedProposerNothingBreaks() {
        assertThat(broken()).isEmpty();
    }

    /** No node leads, so there is no election to judge. */
    @Tag("brief")
    @Example
    void nothingBreaksWhereEveryNodeProposes() {
        assertThat(broken("proposers", "all"))
                .containsExactly(entry(
                        "election-safety", "seed 1: Nothing to judge: no node became leader."));
    }
}
