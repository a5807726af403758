package dev.anachron.search.hunt;

import dev.anachron.load.yaml.Quantities;

import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.load.Draft;
import dev.anachron.scenario.Setup;
import dev.anachron.run.bounded.Assessment;
import dev.anachron.run.bounded.RunResult;
import dev.anachron.run.bounded.Symptom;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The runs of one round. */
final class Search {

    /** Until then most states are new, so that rare ones cannot be told from others. */
    private static final int FRESH_RUNS = 20;

    private final Subject subject;
    private final Oracle oracle;
    private final Round round;
    private final RandomStream random;
    private final Coverage coverage;
    private final Tried tried = new Tried();
    private final List<Sighting> sightings = new ArrayList<>();

    /** The experiment that is running, for another thread that gives this one up. */
    private volatile @Nullable Experiment running;

    private long askedAt;

    Search(Subject subject, Round round) {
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
     * @param seen hears of each sighting at once
     */
    Round.Result run(BooleanSupplier goesOn, Consumer<Sighting> seen) {
        while (tried.runs() < round.runs()
                && (sightings.isEmpty() || subject.scope.all())
                && goesOn.getAsBoolean()) {
            Sighting sighting = run(next());
            if (sighting != null) {
                sightings.add(sighting);
                seen.accept(sighting);
            }
        }
        tried.reached(coverage.states());
        return new Round.Result(tried, sightings);
    }

    private Experiment next() {
        Coverage.Visit rare =
                tried.runs() >= FRESH_RUNS && random.chance(0.5) ? coverage.rare(random) : null;
        if (rare == null) {
            return new FaultSampler(Stage.draw(subject, random), coverage.vocabulary, random)
                    .fresh();
        }
        FaultSampler sampler =
                new FaultSampler(rare.experiment.stage(), coverage.vocabulary, random);
        return random.chance(0.4)
                ? sampler.reseeded(rare.experiment, rare.atNanos)
                : sampler.continued(rare.experiment, rare.atNanos);
    }

    /** Runs an experiment; returns its sighting if it has a new symptom. */
    private @Nullable Sighting run(Experiment experiment) {
        running = experiment;
        Draft draft = experiment.draft(subject);
        Setup setup = draft.setup().orElse(null);
        if (setup == null) {
            tried.addInvalid();
            return null;
        }
        coverage.begin(experiment);
        RunResult outcome = oracle.judge(setup, experiment.seed(), coverage);
        tried.add(experiment, outcome);
        Symptom symptom = outcome.symptom();
        if (symptom == null) {
            return null;
        }
        Assessment ended = outcome.assessment();
        Run run = ended == null ? null : ended.run();
        long endNanos = run == null ? setup.durationNanos() : run.simulatedNanos();
        Draft cut = cut(draft, setup, endNanos);
        Sighting bare = new Sighting(0, symptom, "", List.of(), Set.of()).reducedTo(cut);
        if (sightings.stream().anyMatch(bare::repeats)) {
            return null;
        }
        List<String> broken = subject.scope.all() && run != null
                ? oracle.broken(setup.lasting(endNanos + subject.quietNanos()), experiment.seed())
                : List.of();
        return new Sighting(
                round.first() + tried.runs(),
                symptom,
                Reduction.expecting(cut, symptom, subject).yaml(),
                broken,
                bare.suffered());
    }

    /** The scenario up to a moment. */
    private static Draft cut(Draft whole, Setup setup, long endNanos) {
        Draft draft =
                whole.withText("duration", Quantities.durationText(Math.max(SimTime.MICRO, endNanos + 1)));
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
                new Tried(),
                experiment == null
                        ? List.of()
                        : List.of(new Sighting(
                                round.first() + tried.runs() + 1,
                                Symptom.abort(why),
                                experiment.draft(subject).yaml(),
                                List.of(),
                                Set.of())));
    }
}
