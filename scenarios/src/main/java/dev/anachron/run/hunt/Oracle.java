package dev.anachron.run.hunt;

import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.convergence.Convergence;
import dev.anachron.check.invariant.Guard;
import dev.anachron.check.invariant.NoExceptions;
import dev.anachron.check.lattice.CheckerRunner;
import dev.anachron.engine.Observer;
import dev.anachron.engine.Run;
import dev.anachron.engine.SecondLook;
import dev.anachron.engine.SimulationException;
import dev.anachron.history.Operation;
import dev.anachron.report.Limits;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.FailureMode;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.NodeException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs set-ups, and says what went wrong in them. Several threads may use it. */
record Oracle(Subject subject) {

    /** A usual run has a few thousand. */
    private static final long EVENTS_AT_MOST = 200_000;

    /** The steps of a checker's search. A harder history is left undecided, since other runs use the time better. */
    private static final long STEPS_AT_MOST = 50_000;

    private static final Map<String, Checker> CHECKERS = Checkers.all().stream()
            .collect(Collectors.toMap(
                    Checker::name, one -> one.within(STEPS_AT_MOST), (one, same) -> one));

    /**
     * The result of a run.
     *
     * @param symptom null if nothing went wrong
     * @param run null if it was given up or aborted
     * @param tested the promises that it could have broken
     * @param undecided whether it was given up, or a checker did not decide
     */
    record Outcome(
            @Nullable Symptom symptom, @Nullable Run run, List<String> tested, boolean undecided) {}

    private static final class TooLongException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /**
     * Runs a set-up until something goes wrong.
     *
     * @param coverage takes the states of a new run, which ends when the cluster has recovered; null for a run of full length
     */
    Outcome judge(Setup setup, long seed, @Nullable Coverage coverage) {
        List<String> promises = subject.demands.promises(setup);
        Monitor monitor = new Monitor(
                subject,
                setup,
                promises,
                mustRecover(setup) && !setup.endsWithReads() ? subject.demanded() : List.of(),
                coverage);
        try {
            return judged(
                    SecondLook.observed(setup, seed, Oracle::oversee, monitor), promises, monitor);
        } catch (TooLongException e) {
            return new Outcome(null, null, List.of(), true);
        } catch (SimulationException | AssertionError | StackOverflowError e) {
            return new Outcome(
                    Symptom.abort(String.valueOf(e.getMessage())), null, List.of(), false);
        }
    }

    private static void oversee(long events) {
        if (events > EVENTS_AT_MOST) {
            throw new TooLongException();
        }
    }

    /** A removed node that does not know it is heard and hears nothing, as over a partial link (Raft dissertation, section
     * 4.2.3). Nodes that stay away may be all that is left of the members. Clients with a script stop asking. A protocol for TCP need
     * not recover from what TCP prevents. */
    private static boolean mustRecover(Setup setup) {
        long away = setup.faults().stream().filter(Recovery::isForGood).count();
        boolean removes = setup.faults().stream()
                .anyMatch(planned -> planned.fault().type() == FaultType.REMOVAL);
        boolean disordered = setup.cluster().protocol().reliesOnOrder()
                && Demands.failures(setup).contains(FailureMode.REORDERING);
        return !disordered
                && setup.script().isEmpty()
                && away <= Demands.spareNodes(setup)
                && (!removes || (away == 0 && Demands.liveness(setup).despitePartialLinks()));
    }

    private Outcome judged(Run run, List<String> promises, Monitor monitor) {
        Guard.Breach breach = monitor.breach();
        List<NodeException> thrown = run.trace().aftermath().exceptions();
        if (breach != null) {
            return new Outcome(
                    Symptom.violation(breach.promise(), breach.verdict()), run, List.of(), false);
        } else if (!thrown.isEmpty()) {
            return new Outcome(
                    subject.scope.judges(NoExceptions.NAME) ? Symptom.of(thrown.get(0)) : null,
                    run,
                    List.of(),
                    false);
        }
        List<String> tested = new ArrayList<>(
                subject.scope.judges(NoExceptions.NAME) ? List.of(NoExceptions.NAME) : List.of());
        promises.stream().filter(monitor::hasTested).forEach(tested::add);
        boolean undecided = false;
        for (Map.Entry<String, Verdict> one : verdicts(
                        promises, new Dossier(run.history(), run.trace()), monitor)
                .entrySet()) {
            Verdict verdict = one.getValue();
            if (verdict.status() == Verdict.Status.INVALID) {
                return new Outcome(Symptom.violation(one.getKey(), verdict), run, tested, false);
            }
            undecided |= verdict.status() == Verdict.Status.UNKNOWN;
            if (verdict.status() == Verdict.Status.VALID && verdict.tested()) {
                tested.add(one.getKey());
            }
        }
        if (monitor.recovery.demandsAnything()) {
            tested.add(Scope.LIVENESS);
        }
        return new Outcome(monitor.recovery.stall(run.simulatedNanos()), run, tested, undecided);
    }

    /** The verdicts that the monitor cannot give. Those that follow from linearizability are not searched for. */
    private Map<String, Verdict> verdicts(List<String> promises, Dossier run, Monitor monitor) {
        List<Checker> checkers = checkers(promises.stream()
                .filter(promise -> !Guard.PROMISES.contains(promise))
                .filter(promise ->
                        !Demands.needsFinalReads(promise) || hasSettled(run, monitor.recovery))
                .toList());
        Map<String, Verdict> verdicts =
                new LinkedHashMap<>(CheckerRunner.judge(checkers, run, List.of()));
        Limits.of(subject.limits)
                .forEach(limit -> verdicts.put(limit.measure().name(), limit.judge(run)));
        return verdicts;
    }

    private static List<Checker> checkers(List<String> promises) {
        return promises.stream()
                .map(promise -> Objects.requireNonNull(CHECKERS.get(promise)))
                .toList();
    }

    /** Whether all is healed, and the last reads come late enough. The checker allows a second, and long time-outs need more. */
    private boolean hasSettled(Dossier run, Recovery recovery) {
        long lastNanos = run.history().operations().stream()
                .filter(one -> !one.isRead())
                .mapToLong(Operation::invokedNanos)
                .reduce(Math.max(0, run.history().circumstances().lastFaultNanos()), Math::max);
        return recovery.isHealed()
                && run.history()
                        .reads()
                        .allMatch(read -> read.invokedNanos() < lastNanos + Convergence.QUIET_NANOS
                                || read.invokedNanos() >= lastNanos + subject.quietNanos());
    }

    /** All promises that a run breaks if it goes on after its first violation. */
    List<String> broken(Setup setup, long seed) {
        try {
            Run run = SecondLook.observed(setup, seed, Oracle::oversee, new Observer() {});
            return CheckerRunner.judge(
                            checkers(subject.demands.promises(setup)),
                            new Dossier(run.history(), run.trace()),
                            List.of())
                    .entrySet()
                    .stream()
                    .filter(one -> one.getValue().status() == Verdict.Status.INVALID)
                    .map(Map.Entry::getKey)
                    .toList();
        } catch (TooLongException | SimulationException e) {
            return List.of();
        }
    }
}
