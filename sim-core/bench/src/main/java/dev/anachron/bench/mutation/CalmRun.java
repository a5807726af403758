package dev.anachron.bench.mutation;

import dev.anachron.base.SimTime;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.observation.SimulationException;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;

import java.util.List;

/** One short run without faults, since a mutant that fails in it needs no hunt. */
final class CalmRun {

    private static final long NANOS = SimTime.seconds(2);

    private CalmRun() {}

    /**
     * Whether it has an exception, stops serving, or breaks this promise or state machine safety.
     */
    static boolean fails(PlainScenario scenario, Subject promise) {
        Run run;
        try {
            run = Simulation.of(scenario.draft().setup().orElseThrow().lasting(NANOS), 1)
                    .run();
        } catch (SimulationException | AssertionError | StackOverflowError e) {
            return true;
        }
        Dossier dossier = new Dossier(run.history(), run.trace());
        List<Subject> judged =
                List.of(promise, Promise.STATE_MACHINE_SAFETY, Promise.NO_EXCEPTIONS);
        return !servesReadsAndWrites(run)
                || Checkers.all().stream()
                        .filter(checker -> judged.contains(checker.promise()))
                        .anyMatch(checker ->
                                checker.judge(dossier).status() == Verdict.Status.INVALID);
    }

    private static boolean servesReadsAndWrites(Run run) {
        List<Operation> late = run.history().operations().stream()
                .filter(call -> call.ok() && call.returnedNanos() > NANOS / 2)
                .toList();
        return late.stream().anyMatch(Operation::isRead)
                && !late.stream().allMatch(Operation::isRead);
    }
}
