package dev.anachron.teach.course;

import dev.anachron.load.Difference;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.course.Exercise;
import dev.anachron.report.Judged;
import dev.anachron.report.Limits;
import dev.anachron.run.Judgement;
import dev.anachron.run.Runs;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A reader's solution of an exercise, with its result. Every permitted change that meets the goal
 * is a solution, unless it misses the {@link ServiceGoal}.
 *
 * @param outside changes of parts that must stay, such as {@code faults.1.for: 4s → 1s}
 * @param seed the seed of the run that the goals are about: the scenario's own, or the first one
 *     after it that missed a goal
 * @param goals the expectations
 */
public record Solution(List<String> outside, long seed, List<Goal> goals) {
    /** The number of seeds with which a solution must work. */
    public static final int SEEDS = 3;

    public Solution {
        outside = List.copyOf(outside);
        goals = List.copyOf(goals);
    }

    public boolean solved() {
        return outside.isEmpty() && goals.stream().allMatch(Goal::met);
    }

    /** What keeps it from being a solution: {@code stale-reads is 265, but must be 0 (seed 7)}. */
    public String missing() {
        return Stream.concat(
                        outside.stream().map(change -> "'change' does not allow " + change),
                        goals.stream()
                                .filter(goal -> !goal.met())
                                .map(goal -> goal.result() + " (seed " + seed + ")"))
                .collect(Collectors.joining("; "));
    }

    /**
     * Runs a solution.
     *
     * @param start the scenario with which the exercise begins
     * @param edited the reader's scenario
     * @param sets further changes of the reader, each as {@code path=value}
     * @throws InvalidScenarioException if the reader's scenario is invalid
     */
    public static Solution of(
            Exercise exercise,
            Source start,
            Source edited,
            List<String> sets,
            Runs.Simulator simulator)
            throws InvalidScenarioException {
        List<String> outside = Stream.concat(
                        Difference.between(start, edited).stream(),
                        sets.stream().map(set -> set.replaceFirst("=", ": ")))
                .filter(change -> !exercise.allows(change.substring(0, change.indexOf(": "))))
                .toList();
        Scenario original = ScenarioLoader.load(start, Overrides.NONE).scenario();
        long seed = original.seed();
        List<String> changes = new ArrayList<>(sets);
        changes.add("expect=" + exercise.goal());
        Loaded loaded = ScenarioLoader.load(edited, new Overrides(changes, seed, List.of()));
        Variant variant = loaded.scenario().variants().getFirst();
        List<Goal> goals = List.of();
        for (int i = 0; i < SEEDS; i++) {
            goals = goals(variant, original.variants().getFirst(), simulator, seed + i);
            if (!goals.stream().allMatch(Goal::met)) {
                return new Solution(outside, seed + i, goals);
            }
        }
        return new Solution(outside, seed, goals);
    }

    private static List<Goal> goals(
            Variant variant, Variant start, Runs.Simulator simulator, long seed) {
        Simulated run = new Simulated(variant, simulator.run(variant.setup(), seed));
        Judged judged = Judgement.inShort(run);
        // An exercise may also ask to break the cluster.
        boolean repairs = Limits.brokenIn(judged).isEmpty()
                && variant.expectations().stream()
                        .noneMatch(expectation ->
                                expectation.demand() instanceof Expectation.Violated);
        Optional<Goal> service = repairs && judged.met()
                ? ServiceGoal.missed(judged.run(), () -> simulator.run(start.setup(), seed))
                : Optional.empty();
        return Stream.concat(
                        judged.expectations().stream().map(met -> Goal.of(judged, met)),
                        service.stream())
                .toList();
    }
}
