package dev.anachron.bench.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses only the development half, so that no failure shows an unseen mutant. */
class MutantsTest {

    private static final List<Mutant> MUTANTS = MutantFinder.of(Half.DEVELOPMENT);

    @Test
    void logicIsMutatedButNeitherWordingNorBugSwitches() {
        assertThat(MUTANTS.stream().map(Mutant::id))
                .doesNotHaveDuplicates()
                .contains("paxos.Acceptor.onAccept:call-save:1", "raft.Rules.mayCommit:negate:1")
                .noneMatch(id -> id.matches(
                        ".*(Reasons|describe|call-note|call-refuses|Rules.lastVerified).*"));
    }

    @Test
    void theScenarioSwitchesTheMutatedCodeOn() {
        assertThat(mutant("raft.RaftNode.finish:call-takeIfDue:1").scenario().text())
                .isEqualTo("snapshot-every: 4");
        assertThat(MUTANTS.stream().map(Mutant::scenario).distinct())
                .allMatch(scenario -> scenario.draft().setup().isPresent());
    }

    @Test
    @Tag("long")
    void oneWorkerRunsJobsUntilAMutantLoops() throws Exception {
        Mutant faulty = mutant("paxos.Proposer.take:call-onAccepted:1");
        try (WorkerProcess worker = new WorkerProcess()) {
            assertThat(worker.run(faulty.job(10))).startsWith("found").endsWith("calm-fails");
            assertThat(worker.run(new Job(faulty.scenario(), Map.of(), 0.5)))
                    .startsWith("survived")
                    .endsWith("calm-ok");
            assertThat(worker.run(mutant("paxos.Ballots.new:if:1").job(0))).startsWith("stuck");
            assertThat(worker.isAlive()).isFalse();
        }
    }

    @Test
    void anErrorInTheWorkerIsNoFinding() throws Exception {
        Map<String, byte[]> broken =
                Map.of(MutantLoader.prefix("zab") + "ZabProtocol", new byte[0]);
        try (WorkerProcess worker = new WorkerProcess()) {
            assertThat(worker.run(new Job(new PlainScenario("zab", "", ""), broken, 1)))
                    .startsWith("crashed")
                    .contains("ClassFormatError");
        }
    }

    private static Mutant mutant(String id) {
        return MUTANTS.stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow();
    }
}
