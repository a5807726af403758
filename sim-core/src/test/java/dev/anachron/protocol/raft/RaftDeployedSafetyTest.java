package dev.anachron.protocol.raft;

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
import dev.anachron.fault.membership.Membership;
import dev.anachron.subject.Promise;
import dev.anachron.testing.Brief;
import dev.anachron.testing.RandomFaults;
import dev.anachron.testing.SampleSize;
import dev.anachron.testing.Setups;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Raft as it is deployed, under random faults: every promise holds. */
@Tag("long")
class RaftDeployedSafetyTest {
    private static final int SEEDS = SampleSize.of(2, 40);

    private static final List<Promise> PROMISES = List.of(
            Promise.ELECTION_SAFETY,
            Promise.LOG_MATCHING,
            Promise.LEADER_COMPLETENESS,
            Promise.STATE_MACHINE_SAFETY,
            Promise.DURABILITY,
            Promise.LINEARIZABLE);

    enum Kind {
        LEARNERS,
        WITNESSES,
        ARBITERS,
        PREFERRED,
        JOINT_CONSENSUS,
        LEASEHOLDER;

        private Setups onto(Setups setups, RandomStream random) {
            return switch (this) {
                case LEARNERS -> setups.set("learners", 2L);
                case WITNESSES -> setups.set("witnesses", 2L);
                case ARBITERS -> setups.set("arbiters", 1L);
                case PREFERRED -> setups.set("preferred", 2L);
                case LEASEHOLDER -> setups.set("leaseholder", 2L);
                case JOINT_CONSENSUS -> {
                    setups.set("members", 3L).set("membership-change", "joint");
                    for (int i = 0; i < 8; i++) {
                        List<String> two =
                                List.of("n" + random.between(1, 2), "n" + random.between(3, 5));
                        setups.fault(
                                random.between(300, 3500),
                                -1,
                                random.chance(0.6)
                                        ? new Membership(two, List.of())
                                        : new Membership(List.of(), two));
                    }
                    yield setups;
                }
            };
        }
    }

    @Brief(rows = 2)
    @ParameterizedTest
    @EnumSource(Kind.class)
    void everyPromiseHolds(Kind kind) {
        long done = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            RandomStream random = RandomStream.root(seed).child("deployed");
            Setups setups = kind.onto(
                            Setups.raft(5)
                                    .set("separate-heartbeats", random.chance(0.5))
                                    .set("pre-vote", random.chance(0.5))
                                    .set("check-quorum", random.chance(0.5))
                                    .set("tell-commit", seed % 2 == 0)
                                    .set(
                                            "step-down-after",
                                            SimTime.millis(seed % 3 == 0 ? 120 : 0)),
                            random)
                    .latency(Latency.exponential(SimTime.millis(4), SimTime.millis(1)))
                    .seconds(4)
                    .registerClient("c1", 40, 0.5)
                    .registerClient("c2", 40, 0.5);
            Run run = Simulation.run(RandomFaults.crashes(setups, seed).build(), seed);
            Dossier dossier = new Dossier(run.history(), run.trace());
            for (Checker checker : Checkers.GENERAL) {
                if (PROMISES.contains(checker.promise())) {
                    Verdict verdict = checker.check(dossier);
                    assertThat(verdict.status())
                            .as("%s, seed %d: %s", checker.promise().key(), seed, verdict.reason())
                            .isEqualTo(Status.VALID);
                }
            }
            done += run.history().operations().stream().filter(o -> o.ok()).count();
        }
        assertThat(done).isGreaterThan(SEEDS * 20L);
    }
}
