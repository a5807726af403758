package dev.anachron.search.hunt;

import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.convergence.Convergence;
import dev.anachron.check.invariant.Guard;
import dev.anachron.check.lattice.CheckerRunner;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.observation.Observer;
import dev.anachron.report.Limits;
import dev.anachron.run.bounded.Assessment;
import dev.anachron.run.bounded.BoundedRun;
import dev.anachron.run.bounded.FailureSignature;
import dev.anachron.run.bounded.Promises;
import dev.anachron.run.bounded.Recording;
import dev.anachron.run.bounded.RunLimits;
import dev.anachron.run.bounded.RunResult;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.FailureMode;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.trace.Aftermath;
import dev.anachron.trace.CheckedSteps;
import dev.anachron.trace.FaultType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one set-up of a hunt and decides whether it failed: by a broken promise or rule, an
 * exception, a storm or a stall. The overseer gets each event.
 */
record Oracle(HuntedScenario hunted, LongConsumer overseer, boolean endsAtBrokenRule) {

    /** A usual run has a few thousand events. */
    private static final RunLimits USUAL_LIMITS = RunLimits.ofEvents(200_000);

    /** For a busy cluster, so that neither a stall nor a storm is excused by its events. */
    private static final RunLimits EXTENDED_LIMITS = RunLimits.ofEvents(2_000_000);

    /**
     * Nodes that are still busy after this many times the time to recover are not working off a
     * backlog.
     */
    private static final int RESTS_AT_MOST = 256;

    private static final Verdict KEPT = Verdict.valid("It was watched during the run.");

    /**
     * The steps of a checker's search. A harder history is left undecided, since other runs use the
     * time better.
     */
    private static final long STEPS_AT_MOST = 50_000;

    private static final Map<Promise, Checker> CHECKERS = Checkers.all().stream()
            .collect(Collectors.toMap(
                    Checker::promise,
                    checker -> checker.within(STEPS_AT_MOST),
                    (first, same) -> first));

    Oracle(HuntedScenario hunted) {
        this(hunted, events -> {}, false);
    }

    /**
     * Runs a set-up until something goes wrong.
     *
     * @param coverage takes the states of a new run, which ends when the cluster has recovered;
     *     null for a run of full length
     */
    RunResult judge(Setup setup, long seed, @Nullable Coverage coverage) {
        long leastNanos = coverage == null ? setup.durationNanos() : 0;
        return judge(setup, seed, leastNanos, coverage, USUAL_LIMITS);
    }

    /** Runs a set-up for at least this long, and then until its cluster has served or stalled. */
    RunResult judgeAtLeast(long nanos, Setup setup, long seed) {
        return judge(setup, seed, nanos, null, USUAL_LIMITS);
    }

    /** The failure in a run of full length; null for none. */
    @Nullable
    FailureSignature symptom(Setup setup, long seed) {
        return judge(setup, seed, null).symptom();
    }

    private RunResult judge(
            Setup setup,
            long seed,
            long leastNanos,
            @Nullable Coverage coverage,
            RunLimits limits) {
        List<Promise> promises = hunted.requiredPromises.promises(setup);
        Monitor monitor = new Monitor(
                hunted,
                setup,
                promises,
                mustRecover(setup) && !setup.endsWithReads() ? hunted.demanded() : List.of(),
                leastNanos,
                coverage);
        monitor.endsAtBrokenRule = endsAtBrokenRule;
        RunResult result = observed(
                new BoundedRun(setup, seed, limits, run -> assessed(run, setup, promises, monitor)),
                monitor);
        boolean isLong = result instanceof RunResult.OutOfBudget && result.assessment() == null;
        // A client follows each copy of a redirection, so duplicates can multiply its requests
        // without end.
        boolean multiplied = monitor.requests > USUAL_LIMITS.events() / 10
                && SetupFailures.modes(setup).contains(FailureMode.DUPLICATION);
        return isLong && !multiplied && limits.equals(USUAL_LIMITS)
                ? judge(setup, seed, leastNanos, coverage, EXTENDED_LIMITS)
                : result;
    }

    /**
     * Whether the cluster has to serve again after its faults. It need not if a disk was damaged,
     * clients follow a script, too many nodes stay down, or a protocol for TCP met reordering.
     * After a removal, no node may stay down, and the protocol must tolerate partial links, since
     * the removed node may not know of it (Raft dissertation, section 4.2.3).
     */
    private static boolean mustRecover(Setup setup) {
        long lasting = setup.faults().stream().filter(LivenessWatch::isForGood).count();
        boolean removes = setup.faults().stream()
                .anyMatch(planned -> planned.fault().type() == FaultType.REMOVAL);
        boolean disordered = setup.cluster().protocol().reliesOnOrder()
                && SetupFailures.modes(setup).contains(FailureMode.REORDERING);
        return !disordered
                && !damagesDisks(setup)
                && setup.script().isEmpty()
                && lasting <= ExpectedLiveness.spareNodes(setup)
                && (!removes || (lasting == 0 && ExpectedLiveness.of(setup).despitePartialLinks()));
    }

    private static boolean damagesDisks(Setup setup) {
        return setup.faults().stream()
                .anyMatch(planned ->
                        planned.fault().failureModes().contains(FailureMode.STORAGE_LOSS));
    }

    private Assessment assessed(Run run, Setup setup, List<Promise> promises, Monitor monitor) {
        Guard.Breach breach = monitor.breach();
        Aftermath end = run.trace().aftermath();
        if (end.storm() != null) {
            return new Assessment(run, Map.of());
        } else if (breach != null) {
            return new Assessment(run, Map.of(breach.promise(), breach.verdict()));
        }
        Dossier dossier = new Dossier(run.history(), run.trace());
        Map<Subject, Verdict> verdicts = new LinkedHashMap<>();
        // A node may refuse to work with a damaged disk.
        if (damagesDisks(setup)
                ? hunted.scope.names(Promise.NO_EXCEPTIONS)
                : hunted.scope.judges(Promise.NO_EXCEPTIONS)) {
            verdicts.put(Promise.NO_EXCEPTIONS, Checkers.NO_EXCEPTIONS.judge(dossier));
        }
        if (!end.exceptions().isEmpty()) {
            verdicts.putIfAbsent(
                    Promise.NO_EXCEPTIONS, Verdict.unknown("An exception ended the run."));
            return new Assessment(run, verdicts);
        } else if (endsAtBrokenRule && !end.steps().broken().isEmpty()) {
            return new Assessment(run, ruleVerdicts(dossier));
        }
        promises.stream()
                .filter(monitor::hasTested)
                .forEach(promise -> verdicts.put(promise, KEPT));
        verdicts.putAll(verdicts(promises, dossier, monitor));
        if (hunted.scope.names(Promise.NO_STORMS)) {
            verdicts.put(Promise.NO_STORMS, KEPT);
        }
        if (monitor.recovery.hasServedAny()) {
            verdicts.put(Promise.LIVENESS, KEPT);
        }
        FailureSignature stall = monitor.recovery.stall(run.simulatedNanos());
        if (stall != null && staysStalled(setup, run, monitor.recovery)) {
            return new Assessment(run, verdicts, stall, null);
        }
        verdicts.putAll(ruleVerdicts(dossier));
        return new Assessment(run, verdicts);
    }

    /**
     * Tells a stall from an overload, in which a correct cluster answers too late. The run goes on
     * without requests until the nodes have worked off their backlog. If they then serve a few slow
     * ones, they had only been overloaded.
     */
    private boolean staysStalled(Setup setup, Run run, LivenessWatch stalled) {
        long quietNanos = stalled.quietNanos();
        for (long restNanos = quietNanos; ; restNanos *= 4) {
            Setup rested = stalled.rested(setup, run, restNanos);
            long backNanos = run.simulatedNanos() + restNanos;
            long leastNanos = backNanos + 2 * quietNanos;
            Monitor monitor =
                    new Monitor(hunted, rested, List.of(), hunted.demanded(), leastNanos, null);
            monitor.restEndsNanos = backNanos;
            Promises recovers = later -> new Assessment(
                    later, Map.of(), monitor.recovery.stall(later.simulatedNanos()), null);
            BoundedRun again = new BoundedRun(rested, run.seed(), EXTENDED_LIMITS, recovers);
            boolean stalls = observed(again, monitor).symptom() != null;
            boolean isBusy = monitor.workedNanos > monitor.restEndsNanos - quietNanos / 2;
            if (!stalls || !isBusy || restNanos >= RESTS_AT_MOST * quietNanos) {
                return stalls;
            }
        }
    }

    private RunResult observed(BoundedRun run, Monitor monitor) {
        return run.run((setup, seed, limit) ->
                Recording.observed(monitor).simulate(setup, seed, limit.andThen(overseer)));
    }

    /** The verdicts on the protocol's step rules, beginning with the rule that broke first. */
    private Map<Subject, Verdict> ruleVerdicts(Dossier run) {
        CheckedSteps steps = run.trace().aftermath().steps();
        List<Promise> rules = new ArrayList<>();
        steps.broken().keySet().forEach(rule -> rules.add(Promise.of(rule)));
        if (steps.contradiction() != null || hunted.scope.names(Promise.CONSISTENT_FACTS)) {
            rules.add(Promise.CONSISTENT_FACTS);
        }
        Map<Subject, Verdict> verdicts = new LinkedHashMap<>();
        checkers(rules).forEach(checker -> verdicts.put(checker.promise(), checker.judge(run)));
        steps.tests().forEach((rule, tests) -> {
            if (tests > 0 && steps.contradiction() == null) {
                verdicts.putIfAbsent(Promise.of(rule), KEPT);
            }
        });
        verdicts.keySet().removeIf(rule -> !hunted.scope.judges(rule));
        return verdicts;
    }

    /**
     * The verdicts that the monitor cannot give. Those that follow from linearizability are not
     * searched for.
     */
    private Map<Subject, Verdict> verdicts(List<Promise> promises, Dossier run, Monitor monitor) {
        List<Checker> checkers = checkers(promises.stream()
                .filter(promise -> !Guard.PROMISES.contains(promise))
                .filter(promise -> !RequiredPromises.needsFinalReads(promise)
                        || hasSettled(run, monitor.recovery))
                .toList());
        Map<Subject, Verdict> verdicts = new LinkedHashMap<>(CheckerRunner.forHunt(checkers, run));
        Limits.of(hunted.limits).forEach(limit -> verdicts.put(limit.measure(), limit.judge(run)));
        return verdicts;
    }

    private static List<Checker> checkers(List<Promise> promises) {
        return promises.stream()
                .map(promise -> Objects.requireNonNull(CHECKERS.get(promise)))
                .toList();
    }

    /**
     * Whether all is healed, and the last reads come late enough. The checker allows a second, and
     * long timeouts need more.
     */
    private boolean hasSettled(Dossier run, LivenessWatch recovery) {
        long lastNanos = run.history().operations().stream()
                .filter(operation -> !operation.isRead())
                .mapToLong(Operation::invokedNanos)
                .reduce(Math.max(0, run.history().circumstances().lastFaultNanos()), Math::max);
        return recovery.isHealed()
                && run.history()
                        .reads()
                        .allMatch(read -> read.invokedNanos() < lastNanos + Convergence.QUIET_NANOS
                                || read.invokedNanos() >= lastNanos + hunted.quietNanos());
    }

    /** All promises that a run breaks if it goes on after its first violation. */
    List<Subject> broken(Setup setup, long seed) {
        Promises all = run -> new Assessment(
                run,
                CheckerRunner.forHunt(
                        checkers(hunted.requiredPromises.promises(setup)),
                        new Dossier(run.history(), run.trace())));
        return Stream.ofNullable(new BoundedRun(setup, seed, USUAL_LIMITS, all)
                        .run(Recording.observed(new Observer() {}))
                        .assessment())
                .flatMap(ended -> ended.verdicts().entrySet().stream())
                .filter(entry -> entry.getValue().status() == Verdict.Status.INVALID)
                .map(Map.Entry::getKey)
                .toList();
    }
}
