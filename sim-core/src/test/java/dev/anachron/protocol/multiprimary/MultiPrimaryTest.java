package dev.anachron.protocol.multiprimary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.client.ClientSettings;
import dev.anachron.client.ReadPolicies;
import dev.anachron.client.SessionRules;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.testing.RandomFaults;
import dev.anachron.testing.Setups;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three primaries that each take what comes, and agree afterwards. */
class MultiPrimaryTest {
    private static final long SEEDS = Long.getLong("anachron.seeds", 60);

    private static Setups primaries(String conflicts) {
        return Setups.of(new MultiPrimaryProtocol(), 3)
                .latency(Latency.lognormal(SimTime.millis(5), SimTime.millis(30)))
                .set("conflicts", conflicts)
                .set("clock", "wall")
                .set("exchange", SimTime.millis(200))
                .seconds(10);
    }

    /** Each asks its own primary first, and the others when that does not answer. */
    private static Setups withClients(Setups setups) {
        for (int own = 1; own <= 3; own++) {
            List<NodeId> sees = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                sees.add(new NodeId("n" + ((own - 1 + i) % 3 + 1)));
            }
            setups.client(new ClientSettings(
                    new NodeId("c" + own),
                    sees,
                    new ClientSettings.Pace.Scripted(),
                    new ClientSettings.Levels(ConsistencyLevel.STRONG, ConsistencyLevel.STRONG),
                    ReadPolicies.LEADER,
                    SessionRules.NONE,
                    SimTime.millis(100),
                    SimTime.seconds(1)));
        }
        return setups;
    }

    private static long number(Operation read) {
        return read.value() instanceof Value.Int sum ? sum.number() : 0;
    }

    private static Status judge(Run run, String promise) {
        Checker checker = Checkers.GENERAL.stream()
                .filter(one -> one.promise().key().equals(promise))
                .findFirst()
                .orElseThrow();
        Verdict verdict = checker.judge(new Dossier(run.history(), run.trace()));
        return verdict.tested() ? verdict.status() : Status.UNKNOWN;
    }

    /** Two additions that know nothing of each other; then, long after, everybody is asked. */
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "last-write-wins, 10 10 10",
        "replay, 11 11 11",
        "last-arrival-wins, 10 1 10",
    })
    void whatBecomesOfAConflict(String conflicts, String found) {
        Run run = Simulation.run(
                withClients(primaries(conflicts).latency(Latency.constant(SimTime.millis(10))))
                        .step(100, "c1", new Command.Add("x", 1))
                        .step(101, "c2", new Command.Add("x", 10))
                        .step(3000, "c1", new Command.Read("x"))
                        .step(3000, "c2", new Command.Read("x"))
                        .step(3000, "c3", new Command.Read("x"))
                        .build(),
                1);
        assertThat(run.history().reads().map(MultiPrimaryTest::number).toList())
                .hasToString("[" + found.replace(" ", ", ") + "]");
    }

    /**
     * Whatever is cut, crashes or is lost: once it is over all have the same, and replayed
     * additions all count.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"last-write-wins", "replay"})
    void allAgreeInTheEnd(String conflicts) {
        List<String> wrong = LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> wrong(conflicts, seed))
                .filter(what -> !what.isEmpty())
                .toList();
        assertThat(wrong).isEmpty();
    }

    private static String wrong(String conflicts, long seed) {
        Setups setups = RandomFaults.onto(withClients(primaries(conflicts)), seed);
        for (int at = 0; at < 4500; at += 50) {
            setups.step(at, "c" + (at / 50 % 3 + 1), new Command.Add("x", 1));
        }
        List.of("c1", "c2", "c3")
                .forEach(reader -> setups.step(9000, reader, new Command.Read("x")));
        Run run = Simulation.run(setups.build(), seed);
        long asked =
                run.history().operations().stream().filter(one -> !one.isRead()).count();
        long done = run.history().operations().stream()
                .filter(one -> !one.isRead() && one.outcome() == Outcome.OK)
                .count();
        List<Long> found = run.history()
                .reads()
                .filter(Operation::ok)
                .map(MultiPrimaryTest::number)
                .distinct()
                .toList();
        boolean lost = conflicts.equals("replay")
                && found.stream().anyMatch(sum -> sum < done || sum > asked);
        return found.size() != 1 || lost || judge(run, "convergence") == Status.INVALID
                ? "seed " + seed + ": " + done + " of " + asked + ", found " + found
                : "";
    }
}
