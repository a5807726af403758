package dev.anachron.search.hunt;

import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.load.Draft;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.run.bounded.Assessment;
import dev.anachron.run.bounded.RunResult;
import dev.anachron.run.bounded.Symptom;
import dev.anachron.scenario.Setup;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The runs of one round. */
final class RoundRunner {

    /** Until then most states are new, so that rare ones cannot be told from others. */
    private static final int FRESH_RUNS = 20;

    private final Subject subject;
    private final Oracle oracle;
    private final Round round;
    private final RandomStream random;
    private final Coverage coverage;
    private final HuntStatistics statistics = new HuntStatistics();
    private final List<FailedRun> failedRuns = new ArrayList<>();

    /** The experiment that is running, for another thread that gives this one up. */
    private volatile @Nullable Experiment running;

    private long askedAt;

    RoundRunner(Subject subject, Round round) {
        this.subject = subject;
        this.oracle = new Oracle(subject);
        this.round = round;
        this.random = RandomStream.root(round.seed()).child("round " + round.index());
        this.coverage = new Coverage(new Vocabulary(subject.calibration.vocabulary));
    }

    /**
     * Runs the round.
     *
     * @param goesOn is asked before each run
     * @param seen hears of each failed run at once
     */
    Round.Result run(BooleanSupplier goesOn, Consumer<FailedRun> seen) {
        while (statistics.runs() < round.runs()
                && (failedRuns.isEmpty() || subject.scope.all())
                && goesOn.getAsBoolean()) {
            FailedRun failedRun = run(next());
            if (failedRun != null) {
                failedRuns.add(failedRun);
                seen.accept(failedRun);
            }
        }
        statistics.reached(coverage.states());
        return new Round.Result(statistics, failedRuns);
    }

    private Experiment next() {
        Coverage.Visit rare = statistics.runs() >= FRESH_RUNS && random.chance(0.5)
                ? coverage.rare(random)
                : null;
        if (rare == null) {
            return new FaultSampler(
                            Configuration.draw(subject, random), coverage.vocabulary, random)
                    .fresh();
        }
        FaultSampler sampler =
                new FaultSampler(rare.experiment.configuration(), coverage.vocabulary, random);
        return random.chance(0.4)
                ? sampler.reseeded(rare.experiment, rare.atNanos)
                : sampler.continued(rare.experiment, rare.atNanos);
    }

    /** Runs an experiment; returns its run if it has a new symptom. */
    private @Nullable FailedRun run(Experiment experiment) {
        running = experiment;
        Draft draft = experiment.draft(subject);
        Setup setup = draft.setup().orElse(null);
        if (setup == null) {
            statistics.addInvalid();
            return null;
        }
        coverage.begin(experiment);
        RunResult outcome = oracle.judge(setup, experiment.seed(), coverage);
        statistics.add(experiment, outcome);
        Symptom symptom = outcome.symptom();
        if (symptom == null) {
            return null;
        }
        Assessment ended = outcome.assessment();
        Run run = ended == null ? null : ended.run();
        long endNanos = run == null ? setup.durationNanos() : run.simulatedNanos();
        Draft cut = cut(draft, setup, endNanos);
        FailedRun bare = new FailedRun(0, symptom, "", List.of(), Set.of()).reducedTo(cut);
        if (failedRuns.stream().anyMatch(bare::repeats)) {
            return null;
        }
        List<String> broken = subject.scope.all() && run != null
                ? oracle.broken(setup.lasting(endNanos + subject.quietNanos()), experiment.seed())
                : List.of();
        return new FailedRun(
                round.first() + statistics.runs(),
                symptom,
                Reduction.expecting(cut, symptom, subject).yaml(),
                broken,
                bare.suffered());
    }

    /** The scenario up to a moment. */
    private static Draft cut(Draft whole, Setup setup, long endNanos) {
        Draft draft = whole.withText(
                "duration", Quantities.durationText(Math.max(SimTime.MICRO, endNanos + 1)));
        for (int i = setup.faults().size(); i >= 1; i--) {
            draft = setup.faults().get(i - 1).atNanos() > endNanos
                    ? draft.without("faults." + i)
                    : draft;
        }
        for (int i = setup.script().size(); i >= 1; i--) {
            draft = setup.script().get(i - 1).atNanos() > endNanos
                    ? draft.without("script." + i)
                    : draft;
        }
        return draft.size("script") == 0 ? draft.without("script") : draft;
    }

    /** Whether virtual time has gone on since this was last asked. */
    boolean progresses() {
        long before = askedAt;
        askedAt = coverage.pulse.get();
        return askedAt != before;
    }

    /** The result if the run that is under way never ends. */
    Round.Result hung(String why) {
        Experiment experiment = running;
        return new Round.Result(
                new HuntStatistics(),
                experiment == null
                        ? List.of()
                        : List.of(new FailedRun(
                                round.first() + statistics.runs() + 1,
                                Symptom.abort(why),
                                experiment.draft(subject).yaml(),
                                List.of(),
                                Set.of())));
    }
}
