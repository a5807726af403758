package dev.anachron.run.grade;

import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Simulation;
import dev.anachron.engine.SimulationException;
import dev.anachron.library.OwnProtocols;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.course.Lab;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Judged.Met;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.run.Simulated;
import dev.anachron.run.cause.Shrink;
import dev.anachron.run.cause.StoryCauses;
import dev.anachron.scenario.Expectation;
import dev.anachron.store.TraceStores;
import java.io.IOException;
import java.util.ArrayList;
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
    /** More than any task needs. A protocol that sends messages without end exceeds it. */
    private static final long EVENTS_AT_MOST = 5_000_000;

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
                List<Simulated> runs = runs(loaded, stores);
                repeats &= i > 0 || hashes(runs).equals(hashes(runs(loaded, stores)));
                for (Simulated run : runs) {
                    Judged judged = Judgement.inShort(run);
                    if (!passes(judged)) {
                        return new Failure.Unmet(
                                loaded, Judgement.check(List.of(run)).get(0));
                    }
                    if (part.isGraded(run.variant())) {
                        vacuity.merge(
                                run.variant().name(),
                                judged.vacuity(),
                                (before, now) -> now.isEmpty() ? now : before);
                    }
                }
                if (!part.workedIn(runs)) {
                    return new Failure.Idle();
                }
            } catch (SimulationException | NoEndException e) {
                return new Failure.Thrown(e.getMessage() + place(e.getCause()));
            } catch (RuntimeException | StackOverflowError e) {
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

    private static List<Simulated> runs(Loaded loaded, TraceStores stores) {
        return Watchdog.of(() -> Runs.simulate(
                loaded.scenario(),
                (setup, seed) -> Simulation.of(setup, seed)
                        .into(stores.store())
                        .overseenBy(Grading::limit)
                        .run(),
                Progress.NONE));
    }

    private static List<String> hashes(List<Simulated> runs) {
        return runs.stream().map(one -> one.run().trace().hash()).toList();
    }

    private static void limit(long events) {
        if (events > EVENTS_AT_MOST) {
            throw new NoEndException(
                    "the protocol has not come to an end after " + EVENTS_AT_MOST + " events");
        }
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
                .findFirst();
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
        return story(StoryCauses.of(Judgement.check(runs(again, stores)).get(0)), promise);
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
