package dev.anachron.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Violation;
import dev.anachron.check.convergence.Convergence;
import dev.anachron.check.invariant.InvariantChecker;
import dev.anachron.check.invariant.LeaderCompleteness;
import dev.anachron.check.invariant.StateMachineSafety;
import dev.anachron.check.lost.Losses;
import dev.anachron.check.session.MonotonicWrites;
import dev.anachron.history.Operation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.scenario.Scenario;
import dev.anachron.truth.GeneratedStore.Data;
import dev.anachron.truth.GeneratedStore.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the verdicts on generated runs with the data that the nodes held. {@code
 * -Danachron.stores=10000} sets the number of runs of the long test.
 */
class VerdictsAgainstStatesTest {
    private final List<String> disagreements = new ArrayList<>();

    /** By rule, the number of runs that violated it. */
    private final Map<String, Integer> violations = new TreeMap<>();

    @Test
    void aSampleAgrees() throws InvalidScenarioException {
        compareRuns(195, 254);
    }

    @Test
    @Tag("long")
    void thousandsOfRunsAgree() throws InvalidScenarioException {
        compareRuns(1, Integer.getInteger("anachron.stores", 2000));
        System.out.println("Runs that violate each rule: " + violations);
        assertThat(violations)
                .hasSize(5)
                .allSatisfy((rule, runs) -> assertThat(runs).as(rule).isGreaterThanOrEqualTo(100));
    }

    private void compareRuns(int first, int last) throws InvalidScenarioException {
        for (int number = first; number <= last; number++) {
            GeneratedStore generated = new GeneratedStore(number);
            Scenario scenario = ScenarioLoader.load(
                            new Source("s.yaml", generated.yaml), Overrides.NONE)
                    .scenario();
            NodeStates states = new NodeStates(
                    scenario.variants().getFirst().setup(),
                    scenario.seed(),
                    generated.store.reader);
            Dossier run = new Dossier(states.run.history(), states.run.trace());
            compareLosses(generated, run, new TrueLosses(states));
            compareRules(generated, run, new TrueViolations(states));
        }
        assertThat(disagreements).isEmpty();
        assertThat(violations).containsKey("durability");
    }

    private void compareLosses(GeneratedStore generated, Dossier run, TrueLosses truth) {
        List<Operation> said = Losses.writes(run);
        if (!said.isEmpty()) {
            violations.merge("durability", 1, Integer::sum);
        }
        if (generated.store == Store.PRIMARY_BACKUP) {
            compareWrites(generated, said, truth.ofLog(), List.of());
        } else if (generated.data == Data.COUNTER) {
            if (said.size() < truth.additionsAtLeast() || said.size() > truth.additionsAtMost()) {
                disagree(generated, said.size() + " lost additions do not fit the sum");
            }
        } else {
            List<Operation> lost = truth.ofCopies();
            List<Operation> unclear = lost.stream()
                    .filter(change ->
                            generated.store == Store.GOSSIP && truth.leavesNoTraceInAMerge(change))
                    .toList();
            compareWrites(generated, said, lost, unclear);
        }
    }

    private void compareWrites(
            GeneratedStore generated,
            List<Operation> said,
            List<Operation> lost,
            List<Operation> unclear) {
        said.stream()
                .filter(write -> !lost.contains(write))
                .findFirst()
                .ifPresent(write -> disagree(generated, write.text() + " was not lost"));
        lost.stream()
                .filter(write -> !said.contains(write) && !unclear.contains(write))
                .findFirst()
                .ifPresent(write -> disagree(generated, write.text() + " was lost"));
    }

    private void compareRules(GeneratedStore generated, Dossier run, TrueViolations truth) {
        Verdict convergence = new Convergence().judge(run);
        if (convergence.violation() instanceof Violation.Divergence(Operation read, Operation _)) {
            confirm(
                    generated,
                    "convergence",
                    convergence,
                    () -> truth.diverge(read.command().key()));
        }
        if (generated.data == Data.REGISTERS) {
            confirm(
                    generated,
                    "monotonic-writes",
                    new MonotonicWrites().judge(run),
                    truth::breakTheOrderOfAWriter);
        }
        if (generated.store == Store.PRIMARY_BACKUP) {
            confirm(
                    generated,
                    "state-machine-safety",
                    new InvariantChecker(new StateMachineSafety()).judge(run),
                    truth::applyDifferentEntries);
            confirm(
                    generated,
                    "leader-completeness",
                    new InvariantChecker(new LeaderCompleteness()).judge(run),
                    truth::electIncompleteLeader);
        }
    }

    private void confirm(
            GeneratedStore generated, String rule, Verdict verdict, BooleanSupplier isTrue) {
        if (verdict.status() == Verdict.Status.INVALID) {
            violations.merge(rule, 1, Integer::sum);
            if (!isTrue.getAsBoolean()) {
                disagree(generated, rule + " is not violated: " + verdict.reason());
            }
        }
    }

    private void disagree(GeneratedStore generated, String truth) {
        disagreements.add(truth + "\n" + generated.yaml);
    }
}
