package dev.anachron.teach.grade;

import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.engine.SimulationException;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.course.Lab;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Judged.Met;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.run.VariantPromises;
import dev.anachron.run.blame.StoryCauses;
import dev.anachron.run.bounded.BoundedRun;
import dev.anachron.run.bounded.Recording;
import dev.anachron.run.bounded.RunLimits;
import dev.anachron.run.bounded.RunResult;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.search.shrink.Shrink;
import dev.anachron.store.TraceStores;
import dev.anachron.trace.Storm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs the scenarios of a lab with the seeds of one student. The result does not depend on the
 * machine, since work is limited by events and runs, not by time.
 */
public final class Grading {
    /** More than any task needs. */
    private static final RunLimits LIMITS = RunLimits.ofEvents(5_000_000);

    /** The number of smaller scenarios that are tried for the hint. */
    private static final int SMALLER = 300;

    private final Lab lab;
    private final String student;
    private final StudentsPart part = new StudentsPart(OwnProtocols.namesInUse());
    private boolean repeats = true;

    /** A run in which a task failed. */
    private sealed interface Failure {
        /** Promises were broken, or expectations about numbers were not met. */
        record Unmet(Loaded loaded, Judged judged) implements Failure {}

        /** The protocol itself threw an exception. */
        record Thrown(String words) implements Failure {}

        /** The expectations were met only because nothing happened. */
        record Idle() implements Failure {}

        /** With every seed, the expectations of a variant were met without any fault that had an effect. */
        record Vacuous(List<String> reasons) implements Failure {}
    }

    private Grading(Lab lab, String student) {
        this.lab = lab;
        this.student = student;
    }

    /** The points of a student, for the protocols that scenarios can currently name. */
    public static Grade of(Lab lab, String student) throws InvalidScenarioException, IOException {
        return new Grading(lab, student).grade();
    }

    private Grade grade() throws InvalidScenarioException, IOException {
        for (Lab.Task task : lab.tasks()) {
            part.check(
                    task, ScenarioLoader.load(task.scenario(), Overrides.NONE).scenario());
        }
        List<Grade.Mark> marks = new ArrayList<>();
        List<String> hint = List.of();
        for (Lab.Task task : lab.tasks()) {
            try (TraceStores stores = TraceStores.temporary()) {
                Failure failure = firstFailure(task, stores);
                marks.add(new Grade.Mark(task, failure == null ? task.points() : 0));
                if (failure != null && hint.isEmpty()) {
                    hint = hint(failure, stores);
                }
            }
        }
        return new Grade(marks, hint, repeats);
    }

    private @Nullable Failure firstFailure(Lab.Task task, TraceStores stores)
            throws InvalidScenarioException {
        // One unlucky seed must not cost a student the points, so one real test of each variant is
        // enough.
        Map<String, List<String>> vacuity = new LinkedHashMap<>();
        for (int i = 0; i < task.seeds(); i++) {
            long seed = Seeds.of(lab, task, student, i);
            Loaded loaded =
                    ScenarioLoader.load(task.scenario(), new Overrides(List.of(), seed, List.of()));
            try {
                List<Judged> runs = runs(loaded, stores);
                repeats &= i > 0 || hashes(runs).equals(hashes(runs(loaded, stores)));
                for (Judged judged : runs) {
                    if (!passes(judged)) {
                        return new Failure.Unmet(loaded, inFull(judged));
                    }
                    if (part.isGraded(judged.variant())) {
                        vacuity.merge(
                                judged.variant().name(),
                                judged.vacuity(),
                                (before, now) -> now.isEmpty() ? now : before);
                    }
                }
                if (!part.workedIn(runs)) {
                    return new Failure.Idle();
                }
            } catch (NoEndException e) {
                return new Failure.Thrown(String.valueOf(e.getMessage()));
            } catch (RuntimeException e) {
                String line = OwnProtocols.lineAtFault(e);
                if (line == null) {
                    throw e;
                }
                return new Failure.Thrown(e + " in " + line);
            }
        }
        return vacuity.values().stream()
                .filter(reasons -> !reasons.isEmpty())
                .findFirst()
                .map(Failure.Vacuous::new)
                .orElse(null);
    }

    /** The student's line in which it happened, for an exception that has one. */
    private static String place(@Nullable Throwable cause) {
        String line = cause == null ? null : OwnProtocols.lineAtFault(cause);
        return line == null ? "" : " in " + line;
    }

    private static List<Judged> runs(Loaded loaded, TraceStores stores) {
        return loaded.scenario().variants().stream()
                .map(variant -> run(variant, loaded.scenario().seed(), stores))
                .toList();
    }

    private static Judged run(Variant variant, long seed, TraceStores stores) {
        // Only the student's handlers are timed, since checkers have budgets of their own.
        Recording watched = (setup, from, overseer) ->
                Watchdog.of(() -> Recording.whole(stores).simulate(setup, from, overseer));
        RunResult result = new BoundedRun(
                        variant.setup(), seed, LIMITS, new VariantPromises(variant))
                .run(watched);
        Judged judged = result.judged();
        if (judged != null) {
            return judged;
        } else if (result instanceof RunResult.Failed failed) {
            Throwable thrown = failed.thrown();
            throw new NoEndException(failed.symptom().reason()
                    + place(thrown instanceof SimulationException e ? e.getCause() : thrown));
        }
        throw new NoEndException(
                "the protocol has not come to an end after " + LIMITS.events() + " events");
    }

    private static Judged inFull(Judged judged) {
        return Judgement.check(List.of(new Simulated(judged.variant(), judged.run())))
                .get(0);
    }

    private static List<String> hashes(List<Judged> runs) {
        return runs.stream().map(one -> one.run().trace().hash()).toList();
    }

    /**
     * Whether a task is solved. An untested promise does not count, since a store that never
     * answers breaks none.
     */
    private static boolean passes(Judged judged) {
        return judged.met()
                && judged.expectations().stream()
                        .map(Met::expectation)
                        .filter(expectation -> expectation.demand() instanceof Expectation.Holds)
                        .allMatch(expectation ->
                                judged.verdict(expectation.subject()).tested());
    }

    private static List<String> hint(Failure failure, TraceStores stores)
            throws InvalidScenarioException {
        if (failure instanceof Failure.Thrown thrown) {
            return List.of(thrown.words());
        }
        if (failure instanceof Failure.Idle) {
            return List.of("Your nodes served no operation, so the run shows nothing about them.");
        }
        if (failure instanceof Failure.Vacuous vacuous) {
            return List.of("The runs show nothing about your nodes: "
                    + String.join("; ", vacuous.reasons()) + ".");
        }
        Failure.Unmet unmet = (Failure.Unmet) failure;
        Judged judged = unmet.judged();
        Optional<Finding> broken = judged.findings().stream()
                .filter(finding -> judged.expectations().stream()
                        .anyMatch(met -> !met.met()
                                && met.expectation().subject().equals(finding.checker())))
                .filter(finding -> finding.verdict().status() == Verdict.Status.INVALID)
                .min(Comparator.comparing(finding -> !finding.checker().equals(Storm.PROMISE)));
        if (broken.isEmpty()) {
            return judged.expectations().stream()
                    .filter(met -> !met.met() || judged.idle(met))
                    .map(met -> met.met()
                            ? "Nothing put " + met.expectation().subject() + " to the test."
                            : "Expected " + met.expectation().text() + ", but it was "
                                    + met.measured() + ".")
                    .toList();
        }
        String promise = broken.get().checker();
        String smallest = Shrink.of(
                        unmet.loaded(),
                        judged,
                        broken.get(),
                        new Shrink.Budget(SMALLER, Long.MAX_VALUE / 2, 1),
                        (runs, found) -> {})
                .yaml();
        Loaded again = ScenarioLoader.load(new Source("the smallest", smallest), Overrides.NONE);
        return story(StoryCauses.of(inFull(runs(again, stores).get(0))), promise);
    }

    private static List<String> story(Judged judged, String promise) {
        List<String> lines = new ArrayList<>();
        for (Finding finding : judged.findings()) {
            if (finding.checker().equals(promise)) {
                lines.add(promise + " is broken: " + finding.verdict().reason());
                judged.story(finding)
                        .forEach(step -> lines.add(
                                "  " + SimTime.moment(step.atNanos()) + "  " + step.text()));
            }
        }
        return lines;
    }
}
