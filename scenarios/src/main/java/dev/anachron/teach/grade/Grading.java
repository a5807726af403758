package dev.anachron.teach.grade;

import dev.anachron.engine.Simulation;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.course.Lab;
import dev.anachron.observation.SimulationException;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Met;
import dev.anachron.report.search.Doubt;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.run.VariantPromises;
import dev.anachron.run.bounded.BoundedRun;
import dev.anachron.run.bounded.Recording;
import dev.anachron.run.bounded.RunLimits;
import dev.anachron.run.bounded.RunResult;
import dev.anachron.run.bounded.Watchdog;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.search.hunt.Hunt;
import dev.anachron.search.hunt.Scope;
import dev.anachron.search.parallel.ThisMachine;
import dev.anachron.store.TraceStores;
import dev.anachron.sweep.Design;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Grades one student: runs each task of a lab with the student's own seeds, then hunts for further
 * failures if the task asks for that. The first failure becomes a hint. The points do not depend on
 * the machine, since events and runs limit the work, not time.
 */
public final class Grading {
    /** More than any task needs. */
    private static final RunLimits LIMITS = RunLimits.ofEvents(5_000_000);

    /**
     * Runs and events limit the work on a hint, so this only stops one that hangs. No point depends
     * on it.
     */
    static final int HINT_SECONDS = 300;

    private final Lab lab;
    private final String student;
    private final StudentsPart studentCode = new StudentsPart(OwnProtocols.namesInUse());
    private boolean deterministic = true;
    private boolean hasFailed;
    private final Set<String> rerunScenarios = new HashSet<>();

    private Grading(Lab lab, String student) {
        this.lab = lab;
        this.student = student;
    }

    /**
     * The points of a student, for the protocols that scenarios can currently name.
     *
     * @param hintStores holds the trace of the hint
     * @param onMark gets the result of each task at once
     */
    public static Grade of(
            Lab lab, String student, TraceStores hintStores, Consumer<Grade.Mark> onMark)
            throws InvalidScenarioException, IOException, InterruptedException {
        return new Grading(lab, student).grade(hintStores, onMark);
    }

    private Grade grade(TraceStores hintStores, Consumer<Grade.Mark> onMark)
            throws InvalidScenarioException, IOException, InterruptedException {
        for (Lab.Task task : lab.tasks()) {
            studentCode.check(
                    task, ScenarioLoader.load(task.scenario(), Overrides.NONE).scenario());
        }
        List<Grade.Mark> marks = new ArrayList<>();
        TaskFailure first = null;
        for (Lab.Task task : lab.tasks()) {
            try (TraceStores stores = TraceStores.temporary()) {
                TaskFailure failure = firstFailure(task, stores);
                failure = failure == null ? huntFailure(task) : failure;
                Grade.Mark mark = new Grade.Mark(task, failure == null ? "" : failure.cause());
                marks.add(mark);
                onMark.accept(mark);
                first = first == null ? failure : first;
            }
        }
        return new Grade(
                marks, first == null ? Grade.Hint.NONE : hint(first, hintStores), deterministic);
    }

    private @Nullable TaskFailure firstFailure(Lab.Task task, TraceStores stores)
            throws InvalidScenarioException {
        // One unlucky seed must not cost a student the points, so one real test of each variant is
        // enough.
        Map<String, List<String>> whyUntested = new LinkedHashMap<>();
        for (int i = 0; i < task.seeds(); i++) {
            long seed = Seeds.of(lab, task, student, i);
            Loaded loaded =
                    ScenarioLoader.load(task.scenario(), new Overrides(List.of(), seed, List.of()));
            try {
                List<Judged> runs = runs(loaded, stores);
                for (Judged judged : runs) {
                    if (breaksRule(judged) || !passes(judged)) {
                        deterministic &=
                                hasFailed || hashes(runs).equals(hashes(runs(loaded, stores)));
                        hasFailed = true;
                        return new TaskFailure.Unmet(new FailureCause(judged), loaded);
                    }
                    if (studentCode.isGraded(judged.variant())) {
                        whyUntested.merge(
                                judged.variant().name(),
                                new Vacuity(judged).reasons(),
                                (before, now) -> now.isEmpty() ? now : before);
                    }
                }
                deterministic &= !rerunScenarios.add(task.scenario().name())
                        || hashes(runs).equals(hashes(runs(loaded, stores)));
                if (!studentCode.workedIn(runs)) {
                    return new TaskFailure.Plain(
                            "Your nodes served no operation, so the run shows nothing about them.");
                }
            } catch (NoEndException e) {
                return e.failure;
            } catch (RuntimeException e) {
                String line = OwnProtocols.lineAtFault(e);
                if (line == null) {
                    throw e;
                }
                return new TaskFailure.Plain(e + " in " + line);
            }
        }
        return whyUntested.values().stream()
                .filter(reasons -> !reasons.isEmpty())
                .findFirst()
                .map(reasons -> new TaskFailure.Plain("The runs show nothing about your nodes: "
                        + String.join("; ", reasons) + "."))
                .orElse(null);
    }

    /** The student's line that threw an exception, after ' in '; empty if there is none. */
    private static String faultyLine(@Nullable Throwable cause) {
        String line = cause == null ? null : OwnProtocols.lineAtFault(cause);
        return line == null ? "" : " in " + line;
    }

    private static List<Judged> runs(Loaded loaded, TraceStores stores) {
        return loaded.scenario().variants().stream()
                .map(variant -> run(loaded, variant, stores))
                .toList();
    }

    private static Judged run(Loaded loaded, Variant variant, TraceStores stores) {
        // Only the student's handlers are timed, since checkers have budgets of their own.
        Recording watched =
                (setup, from, overseer) -> Watchdog.over(alive -> Simulation.of(setup, from)
                                .into(stores.store())
                                .overseenBy(overseer.andThen(alive))
                                .run(mustKeepStepRules(variant)))
                        .orElseThrow(() -> new NoEndException(Watchdog.STOOD_STILL));
        long seed = loaded.scenario().seed();
        RunResult result = new BoundedRun(
                        variant.setup(), seed, LIMITS, new VariantPromises(variant))
                .run(watched);
        Judged judged = result.judged();
        if (judged != null) {
            return judged;
        } else if (result instanceof RunResult.Failed failed) {
            Throwable thrown = failed.thrown();
            String reason = failed.symptom().reason();
            throw new NoEndException(
                    thrown instanceof SimulationException e
                            ? new TaskFailure.Thrown(
                                    reason + faultyLine(e.getCause()),
                                    EditableScenario.of(loaded.variantYaml(variant.name())),
                                    e)
                            : new TaskFailure.Plain(reason + faultyLine(thrown)));
        }
        throw new NoEndException(
                "the protocol has not come to an end after " + LIMITS.events() + " events");
    }

    private static List<String> hashes(List<Judged> runs) {
        return runs.stream().map(run -> run.run().trace().hash()).toList();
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

    /**
     * Searches generated faults for a failure; null if there is none. The hunt adds no kinds of
     * operations beyond those of the task.
     */
    private @Nullable TaskFailure huntFailure(Lab.Task task)
            throws InvalidScenarioException, InterruptedException {
        Lab.HuntPlan plan = task.hunt();
        if (plan == null) {
            return null;
        }
        Scope scope = new Scope(
                plan.faults(),
                plan.nodes(),
                List.of(),
                List.of(Scope.Part.OPERATIONS),
                Map.of(),
                false);
        Hunt.Budget budget = new Hunt.Budget(plan.runs(), Hunt.Budget.UNLIMITED, Design.Part.WHOLE);
        Loaded loaded = ScenarioLoader.load(task.scenario(), Overrides.NONE);
        for (Variant variant : loaded.scenario().variants()) {
            if (!studentCode.isGraded(variant)) {
                continue;
            }
            Hunt hunt = new Hunt(EditableScenario.of(loaded.variantYaml(variant.name())), scope);
            int jobs = TaskFailure.jobs(variant.setup());
            Hunt.Result result = hunt.run(
                    Seeds.of(lab, task, student, task.seeds()),
                    budget,
                    new ThisMachine(),
                    null,
                    jobs,
                    new Hunt.Watcher() {
                        @Override
                        public boolean pursuesRules() {
                            return false;
                        }
                    });
            if (!result.failedRuns().isEmpty()) {
                return new TaskFailure.Hunted(hunt, result.failedRuns().getFirst(), jobs);
            } else if (!result.doubts().isEmpty()) {
                return new TaskFailure.Plain("The hunt shows nothing about your nodes: "
                        + Doubt.joined(result.doubts()) + ".");
            }
        }
        return null;
    }

    /**
     * Makes the hint. Nondeterministic code may fail in another way meanwhile, which must not end
     * the grading.
     */
    private static Grade.Hint hint(TaskFailure failure, TraceStores stores) {
        return Watchdog.over(HINT_SECONDS, _ -> {
                    try {
                        return failure.hint(stores);
                    } catch (SimulationException
                            | InvalidScenarioException
                            | NoSuchElementException e) {
                        return failure.untold("The failure did not repeat.");
                    }
                })
                .orElseGet(() -> failure.untold(
                        "Its story was given up after " + HINT_SECONDS + " s of real time."));
    }

    /**
     * Whether every step is checked against all step rules, which is so if the program claims to
     * report all its facts.
     */
    private static boolean mustKeepStepRules(Variant variant) {
        return OwnProtocols.claimCompleteFacts(variant.setup().cluster().settings());
    }

    static boolean breaksRule(Judged judged) {
        return mustKeepStepRules(judged.variant())
                && !judged.run().trace().aftermath().steps().broken().isEmpty();
    }
}
