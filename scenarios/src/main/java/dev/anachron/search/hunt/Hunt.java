package dev.anachron.search.hunt;

import dev.anachron.check.Checkers;
import dev.anachron.check.SubjectNames;
import dev.anachron.check.lattice.Lattice;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.report.search.Doubt;
import dev.anachron.report.search.SearchOutcome;
import dev.anachron.run.bounded.FailureSignature;
import dev.anachron.search.hunt.RequiredPromises.Obligation;
import dev.anachron.search.parallel.Engine;
import dev.anachron.search.parallel.InOrder;
import dev.anachron.search.shrink.Shrink;
import dev.anachron.search.shrink.Specimen;
import dev.anachron.spi.StepRule;
import dev.anachron.store.TraceStores;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.sweep.Design.Part;
import dev.anachron.trace.BrokenRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Searches with random faults for a run in which a cluster breaks a promise, stalls or throws, and
 * shrinks such a run. The same scenario, seed and number of runs give the same result with any
 * engine.
 */
public final class Hunt {
    private final EditableScenario written;
    private final HuntedScenario hunted;

    /**
     * When a hunt without a finding ends: at whichever limit comes first.
     *
     * @param runs the number of runs of all parts together
     * @param nanos real time
     * @param part the share of the rounds that this process runs
     */
    public record Budget(long runs, long nanos, Part part) {

        /** For a limit that is not given. */
        public static final long UNLIMITED = Long.MAX_VALUE / 4;
    }

    /** Follows a hunt. Several threads may call it. */
    public interface Watcher {

        /** Whether the hunt may begin another run on this machine. */
        default boolean goesOn() {
            return true;
        }

        /** Whether a run and its round go on after a broken rule, to break a promise. */
        default boolean pursuesRules() {
            return true;
        }

        /** A run has failed. An earlier one that is still under way may take its place. */
        default void seen(FailedRun failedRun) {}

        /** A round has ended. */
        default void counted(HuntStatistics statistics, List<FailedRun> findings) {}
    }

    /**
     * The result of a hunt.
     *
     * @param failedRuns the first run for each cause
     * @param lookalikes runs that may share a cause with one of those, but do not
     *     {@linkplain FailedRun#repeats repeat} it
     * @param doubts why the runs prove too little if there is no finding
     */
    public record Result(
            HuntStatistics statistics,
            List<FailedRun> failedRuns,
            List<FailedRun> lookalikes,
            List<Doubt> doubts) {
        public SearchOutcome outcome() {
            return SearchOutcome.of(!failedRuns.isEmpty(), doubts);
        }
    }

    /**
     * Prepares a hunt, with a few calm runs.
     *
     * @param written a variant as a scenario of its own
     * @throws UnhuntableException if the scope does not fit it
     */
    public Hunt(EditableScenario written, Scope scope) {
        this.written = written;
        this.hunted = new HuntedScenario(written, scope);
    }

    /**
     * The promises of the protocol that are not judged, since the scenario does not meet their
     * preconditions. Isolation levels are left out.
     */
    public List<String> unpromised() {
        List<Promise> judged = hunted.requiredPromises.obligations(hunted.calm).stream()
                .flatMap(obligation -> obligation.promises().stream())
                .toList();
        return hunted.calm.cluster().protocol().promises().stream()
                .flatMap(kept -> kept.promises().stream())
                .map(SubjectNames::parse)
                .filter(promise -> hunted.scope.judges(promise) && hunted.varied.isEmpty())
                .filter(promise -> Checkers.OF_TRANSACTIONS.stream()
                        .noneMatch(level -> level.promise() == promise))
                .filter(promise -> !isImplied(promise, judged))
                .map(Subject::key)
                .distinct()
                .toList();
    }

    /**
     * The promises that are judged only because the user names them, although the protocol states
     * others.
     */
    public List<String> unstated() {
        List<Obligation> obligations = hunted.requiredPromises.obligations(hunted.calm);
        List<Promise> stated = obligations.stream()
                .filter(Obligation::stated)
                .flatMap(obligation -> obligation.promises().stream())
                .toList();
        return obligations.stream()
                .flatMap(obligation -> obligation.promises().stream())
                .filter(promise -> !hunted.calm.cluster().protocol().promises().isEmpty()
                        && !isImplied(promise, stated))
                .map(Promise::key)
                .distinct()
                .toList();
    }

    /** The kinds of operations that the hunt tries beside those of the scenario. */
    public List<OtherOperation> operations() {
        return hunted.operations;
    }

    /** The settings that the hunt changes because the protocol marks them as free. */
    public List<String> thresholds() {
        return List.copyOf(hunted.thresholds.keySet());
    }

    /** The free values that the hunt cannot use, each as {@code name=value}. */
    public List<String> unusableValues() {
        return List.copyOf(hunted.unusableValues);
    }

    /** The rule that broke first on the way to a broken promise, which is closer to the mistake. */
    public Optional<Map.Entry<StepRule, BrokenRule>> firstWrongStep(
            FailedRun failedRun, EditableScenario smallest) {
        return smallest.setup()
                .filter(setup -> failedRun.symptom().kind() == FailureSignature.Kind.VIOLATION)
                .map(setup ->
                        new Oracle(hunted).judge(setup, smallest.seed(), null).assessment())
                .flatMap(ended ->
                        ended.run().trace().aftermath().steps().broken().entrySet().stream()
                                .findFirst());
    }

    public Unreached unreached(HuntStatistics statistics) {
        return Unreached.by(statistics, hunted);
    }

    private static boolean isImplied(Subject promise, List<Promise> others) {
        return others.stream()
                .anyMatch(other -> other.equals(promise)
                        || (Lattice.has(other) && Lattice.implied(other).contains(promise)));
    }

    /**
     * Runs the hunt.
     *
     * @param master and {@code jobs} are for {@link Engine#crew}
     */
    public Result run(
            long seed,
            Budget budget,
            Engine engine,
            @Nullable String master,
            @Nullable Integer jobs,
            Watcher watcher)
            throws InterruptedException {
        Rounds rounds = new Rounds(written, hunted);
        rounds.watchedBy(watcher);
        HuntStatistics statistics = new HuntStatistics();
        List<FailedRun> causes = new ArrayList<>();
        List<FailedRun> lookalikes = new ArrayList<>();
        List<FailedRun> distinctFailures = new ArrayList<>();
        try (Engine.Crew<Round, Round.Result> crew = engine.crew(rounds, master, jobs)) {
            new InOrder<>(crew.jobs(), schedule(seed, budget), new CrewWork(rounds, crew))
                    .run(0, Budget.UNLIMITED, (index, result) -> {
                        statistics.add(result.statistics());
                        for (FailedRun failedRun : result.failedRuns()) {
                            if (distinctFailures.stream().noneMatch(failedRun::sharesCauseWith)) {
                                causes.add(failedRun);
                            } else if (distinctFailures.stream().noneMatch(failedRun::repeats)) {
                                lookalikes.add(failedRun);
                            }
                            if (distinctFailures.stream()
                                    .noneMatch(known -> known.symptom().isLike(failedRun.symptom())
                                            && known.broken().equals(failedRun.broken())
                                            && known.suffered().equals(failedRun.suffered()))) {
                                distinctFailures.add(failedRun);
                            }
                        }
                        watcher.counted(statistics, causes);
                        return result.statistics().runs() > 0
                                && (causes.isEmpty() || hunted.scope.all());
                    });
        } finally {
            rounds.end();
        }
        return new Result(
                statistics, causes, lookalikes, statistics.doubts(hunted.scope.promises()));
    }

    /** The rounds of one part in their order. A round after the end of the budget has no runs. */
    private static LongFunction<Round> schedule(long seed, Budget budget) {
        long startNanos = System.nanoTime();
        return task -> {
            long index = task * budget.part().of() + budget.part().index() - 1;
            return Round.of(
                    seed, index, budget.runs(), budget.nanos() - (System.nanoTime() - startNanos));
        };
    }

    /** Lets a crew run the rounds that have runs and time left. */
    private record CrewWork(Rounds rounds, Engine.Crew<Round, Round.Result> crew)
            implements InOrder.Work<Round, Round.Result> {
        @Override
        public Round.Result result(Round round) {
            return round.runs() == 0 || round.nanos() <= 0
                    ? Round.Result.withoutRuns()
                    : crew.run(List.of(round)).getFirst();
        }

        @Override
        public Round.Result givenUp(Round round) {
            return rounds.givenUp(round);
        }

        @Override
        public boolean progresses(Round round) {
            return rounds.progresses(round);
        }

        @Override
        public long patienceNanos() {
            return crew.patienceNanos();
        }
    }

    /** The smallest scenario with the symptom of a failed run. */
    public EditableScenario smallest(FailedRun failedRun, int jobs, Shrink.Watcher watcher) {
        return smallest(failedRun, Integer.MAX_VALUE, jobs, watcher);
    }

    /**
     * The smallest scenario with the symptom of a failed run, with a limit on the runs for
     * shrinking, and on those for rounding.
     */
    public EditableScenario smallest(
            FailedRun failedRun, int runs, int jobs, Shrink.Watcher watcher) {
        return new Reduction(hunted, failedRun.symptom(), written.rewritten(failedRun.yaml()))
                .smallest(runs, jobs, watcher);
    }

    /**
     * Runs the smallest scenario of a failed run for its story and its page; empty if the
     * simulation cannot go on in it.
     */
    public Optional<Specimen> told(
            FailedRun failedRun, EditableScenario smallest, TraceStores stores)
            throws InvalidScenarioException {
        return new Reduction(hunted, failedRun.symptom(), smallest).told(stores);
    }
}
