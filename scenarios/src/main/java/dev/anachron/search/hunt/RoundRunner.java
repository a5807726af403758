package dev.anachron.search.hunt;

import dev.anachron.base.RandomStream;
import dev.anachron.engine.Run;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.run.bounded.Assessment;
import dev.anachron.run.bounded.FailureSignature;
import dev.anachron.run.bounded.RunResult;
import dev.anachron.scenario.Setup;
import dev.anachron.subject.Subject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one round of a hunt, and collects distinct failures. It draws each experiment, fresh or from
 * a rare state or broken rule of an earlier run. The first round begins with the scenario as it is
 * written, since the hunt's own clients and latencies can hide a mistake.
 */
final class RoundRunner {

    /**
     * The first runs are all fresh: most states are still new then, so rare ones cannot be
     * recognized.
     */
    private static final int FRESH_RUNS = 20;

    /** After a broken rule, a round goes on for this many runs to break a promise. */
    private static final int RUNS_AFTER_RULE = 3_000;

    private final HuntedScenario hunted;
    private final ExperimentReader reader;
    private final Round round;
    private final RandomStream random;
    private final Coverage coverage;
    private final HuntStatistics statistics = new HuntStatistics();
    private final List<FailedRun> failedRuns = new ArrayList<>();

    /** The runs with broken rules, to go on from. */
    private final List<WrongStep> wrongSteps = new ArrayList<>();

    /** The first run for each broken rule. It is reported unless a promise breaks. */
    private final List<FailedRun> brokenRules = new ArrayList<>();

    private record WrongStep(Experiment experiment, long atNanos) {}

    /** The scenario that is running, for another thread that gives this one up. */
    private volatile @Nullable Supplier<EditableScenario> running;

    /** Changes as long as runs go on. */
    private final AtomicLong pulse = new AtomicLong();

    private long lastPulse;
    private @Nullable Configuration configuration;

    RoundRunner(HuntedScenario hunted, Round round) {
        this.hunted = hunted;
        this.reader = new ExperimentReader(hunted);
        this.round = round;
        this.random = RandomStream.root(round.seed()).child("round " + round.index());
        this.coverage = new Coverage(new Vocabulary(hunted.calibration.vocabulary));
    }

    /**
     * Runs the round.
     *
     * @param goesOn is asked before each run
     * @param watcher hears of each failed run at once
     */
    Round.Result run(BooleanSupplier goesOn, Hunt.Watcher watcher) {
        boolean all = hunted.scope.all();
        boolean endsAtRule = !watcher.pursuesRules() && hunted.scope.promises().isEmpty();
        Oracle oracle = new Oracle(hunted, events -> pulse.lazySet(pulse.get() + 1), endsAtRule);
        long runs = round.runs();
        while (statistics.runs() < runs && (failedRuns.isEmpty() || all) && goesOn.getAsBoolean()) {
            FailedRun failedRun = round.first() + statistics.runs() == 0
                    ? runAsWritten(oracle)
                    : run(nextExperiment().accepted(hunted), oracle);
            if (failedRun == null) {
                continue;
            }
            if (failedRun.symptom().kind() != FailureSignature.Kind.RULE
                    || !hunted.scope.promises().isEmpty()
                    || !watcher.pursuesRules()) {
                failedRuns.add(failedRun);
                watcher.seen(failedRun);
            } else if (all || brokenRules.isEmpty()) {
                brokenRules.add(failedRun);
                watcher.seen(failedRun);
                runs = all ? runs : statistics.runs() + RUNS_AFTER_RULE;
            }
        }
        for (FailedRun rule : brokenRules) {
            if (failedRuns.stream().noneMatch(other -> !all || other.sharesCauseWith(rule))) {
                failedRuns.add(rule);
            }
        }
        statistics.reached(coverage);
        return new Round.Result(statistics, failedRuns);
    }

    private Experiment nextExperiment() {
        if (!wrongSteps.isEmpty() && random.chance(0.35)) {
            // An early step is reached again sooner.
            WrongStep step = Collections.min(
                    List.of(
                            random.pick(wrongSteps),
                            random.pick(wrongSteps),
                            random.pick(wrongSteps)),
                    Comparator.comparingLong(WrongStep::atNanos));
            return new FaultSampler(step.experiment().configuration(), coverage.vocabulary, random)
                    .continued(step.experiment(), step.atNanos());
        }
        Coverage.Visit rare = statistics.runs() >= FRESH_RUNS && random.chance(0.5)
                ? coverage.rare(random)
                : null;
        if (rare == null) {
            if (configuration == null || statistics.runs() < FRESH_RUNS || random.chance(0.4)) {
                configuration = Configuration.draw(hunted, random);
            }
            FaultSampler sampler = new FaultSampler(configuration, coverage.vocabulary, random);
            return hunted.scope.all() && Dethroning.isPossible(sampler) && random.chance(0.3)
                    ? Dethroning.draw(configuration, random)
                    : sampler.fresh();
        }
        FaultSampler sampler =
                new FaultSampler(rare.experiment.configuration(), coverage.vocabulary, random);
        return random.chance(0.4)
                ? sampler.reseeded(rare.experiment, rare.atNanos)
                : sampler.continued(rare.experiment, rare.atNanos);
    }

    /** Runs the scenario without faults; returns its run if it has a symptom. */
    private @Nullable FailedRun runAsWritten(Oracle oracle) {
        EditableScenario written = hunted.withoutFaults;
        Setup whole = written.setup().orElseThrow();
        // A short run would end before it shows a stall. Final reads stay at their time.
        long neededNanos = hunted.aftermathNanos() + LivenessWatch.attemptsNanos(whole);
        EditableScenario scenario = whole.endsWithReads() || whole.durationNanos() >= neededNanos
                ? written
                : written.withText("duration", Quantities.durationText(neededNanos));
        running = () -> scenario;
        Setup setup = scenario.setup().orElse(whole);
        RunResult outcome = oracle.judgeAtLeast(whole.durationNanos(), setup, scenario.seed());
        statistics.add(List.of(), setup, outcome);
        return newFailure(() -> scenario, setup, outcome, oracle);
    }

    /** Runs an experiment; returns its run if it has a new symptom. */
    private @Nullable FailedRun run(Experiment experiment, Oracle oracle) {
        Supplier<EditableScenario> scenario = () -> experiment.draft(hunted);
        running = scenario;
        Setup setup = reader.setup(experiment).orElse(null);
        if (setup == null) {
            statistics.addInvalid();
            return null;
        }
        coverage.begin(experiment);
        RunResult outcome = oracle.judge(setup, experiment.seed(), coverage);
        statistics.add(experiment.faults(), setup, outcome);
        for (long atNanos : momentsOfBrokenRules(outcome).values()) {
            if (wrongSteps.stream().noneMatch(known -> known.atNanos() == atNanos)) {
                wrongSteps.add(new WrongStep(experiment, atNanos));
            }
        }
        return newFailure(scenario, setup, outcome, oracle);
    }

    /** When each rule first broke, by its name. */
    private static Map<String, Long> momentsOfBrokenRules(RunResult outcome) {
        Map<String, Long> rules = new LinkedHashMap<>();
        Assessment ended = outcome.assessment();
        if (ended != null) {
            var brokenSteps = ended.run().trace().aftermath().steps().broken();
            brokenSteps.forEach((rule, step) -> rules.put(rule.text(), step.atNanos()));
        }
        return rules;
    }

    /** The failed run; null unless its symptom is new. Writing the scenario takes time. */
    private @Nullable FailedRun newFailure(
            Supplier<EditableScenario> scenario, Setup setup, RunResult outcome, Oracle oracle) {
        FailureSignature symptom = outcome.symptom();
        if (symptom == null
                || brokenRules.stream().anyMatch(known -> known.symptom().isLike(symptom))) {
            return null;
        }
        Assessment ended = outcome.assessment();
        Run run = ended == null ? null : ended.run();
        Map<String, Long> rules = momentsOfBrokenRules(outcome);
        long endNanos = rules.getOrDefault(
                symptom.subject(), run == null ? setup.durationNanos() : run.simulatedNanos());
        EditableScenario cut = scenario.get().until(setup, endNanos);
        FailedRun summary = new FailedRun(0, symptom, "", List.of(), Set.of()).reducedTo(cut);
        if (failedRuns.stream().anyMatch(summary::repeats)) {
            return null;
        }
        List<String> broken = new ArrayList<>();
        if (hunted.scope.all() && run != null) {
            broken.addAll(rules.keySet());
            broken.addAll(Subject.keys(
                    oracle.broken(setup.lasting(endNanos + hunted.quietNanos()), run.seed())));
        }
        return new FailedRun(
                // Runs beyond the round continue the one that broke a rule, and have its number.
                statistics.runs() > round.runs()
                        ? brokenRules.getFirst().run()
                        : round.first() + statistics.runs(),
                symptom,
                Reduction.expecting(cut, symptom, hunted).yaml(),
                broken,
                summary.suffered());
    }

    /** Whether virtual time has gone on since this was last asked. */
    boolean progresses() {
        long before = lastPulse;
        lastPulse = pulse.get();
        return lastPulse != before;
    }

    /** The result if the run that is under way never ends. */
    Round.Result hung(String why) {
        Supplier<EditableScenario> scenario = running;
        if (scenario == null) {
            return Round.Result.withoutRuns();
        }
        FailedRun hung = new FailedRun(
                round.first() + statistics.runs() + 1,
                FailureSignature.abort(why),
                scenario.get().yaml(),
                List.of(),
                Set.of());
        return new Round.Result(new HuntStatistics(), List.of(hung));
    }
}
