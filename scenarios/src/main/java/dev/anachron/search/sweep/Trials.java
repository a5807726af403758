package dev.anachron.search.sweep;

import dev.anachron.check.Measure;
import dev.anachron.check.Measurement;
import dev.anachron.check.Measures;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.check.Verdict;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.measure.Percentile;
import dev.anachron.check.measure.Waits;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.comparison.Pooling;
import dev.anachron.comparison.RunCounts;
import dev.anachron.history.Operation;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.SweepLoader;
import dev.anachron.load.experiment.SweepSection;
import dev.anachron.load.variant.VariantContent;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.report.FaultComparison;
import dev.anachron.report.Judged;
import dev.anachron.report.measure.OfferedLoad;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.report.vacuity.WithstoodFaults.Seen;
import dev.anachron.report.warning.Warning;
import dev.anachron.report.warning.Warnings;
import dev.anachron.run.Judgement;
import dev.anachron.run.VariantPromises;
import dev.anachron.run.bounded.BoundedRun;
import dev.anachron.run.bounded.Recording;
import dev.anachron.run.bounded.RunLimits;
import dev.anachron.run.bounded.RunResult;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Expectation.Sense;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Setup;
import dev.anachron.search.parallel.Tasks;
import dev.anachron.store.TraceStores;
import dev.anachron.subject.Family;
import dev.anachron.sweep.Cell;
import dev.anachron.sweep.Latencies;
import dev.anachron.sweep.RunLine.Ending;
import dev.anachron.sweep.RunLine.Failed;
import dev.anachron.sweep.RunLine.How;
import dev.anachron.sweep.RunLine.Ran;
import dev.anachron.sweep.RunLine.Unmet;
import dev.anachron.sweep.RunMarks;
import dev.anachron.sweep.TableNumbers;
import dev.anachron.trace.InsightEvents;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes the tasks of a sweep. For one seed and one combination of settings (a choice), it
 * simulates and judges every variant, and reduces each run to an {@link Ending}: its verdicts and
 * numbers, or why it failed. Several threads may use it.
 */
public final class Trials implements Tasks<Task, List<Ending>> {

    private final List<Loaded> choices;
    /**
     * For each choice, the variants whose faults are drawn from the seed (by a nemesis), by name.
     */
    private final List<Map<String, EditableScenario>> nemesisDrafts;

    private final RunLimits limits;

    /** Whether the command chose the variants, so that others may be missing. */
    private final boolean partial;

    /**
     * The trials of all variants, to see whether the faults harm a variant that was left out; null
     * if there are none.
     */
    private final @Nullable Trials whole;

    /**
     * The measures that the sweep's charts need. They are computed even if a run does not report
     * them.
     */
    private final List<Measure> chartMeasures;

    /** The client, group or region of the answer; empty for all. */
    private final String clients;

    private final Pooling pooling;

    /** Variants with a checker that reads every event. */
    private final Set<String> needAllEvents = ConcurrentHashMap.newKeySet();

    private Trials(
            List<Loaded> choices, RunLimits limits, boolean partial, @Nullable Trials whole) {
        this.whole = whole;
        this.choices = List.copyOf(choices);
        this.nemesisDrafts = choices.stream().map(Trials::nemesisDrafts).toList();
        this.limits = limits;
        this.partial = partial;
        SweepSection section = section(choices.getFirst());
        this.clients = SelectedMeasure.clientsOf(section.about());
        this.pooling = Pooling.of((whole == null ? this : whole).setups());
        // The columns of these two medians are part of sweep.csv.
        this.chartMeasures = Stream.of(
                        Measures.named(section.about()).stream(),
                        Stream.of(true, false)
                                .map(reads -> new OperationLatency(
                                        reads, OperationLatency.Among.SENT, Percentile.P50)),
                        section.also().stream().flatMap(name -> Measures.named(name).stream()))
                .<Measure>flatMap(measures -> measures)
                .toList();
    }

    /**
     * Reads the scenario for each combination, so that errors are found before the first run.
     *
     * @param only the variants to run; empty for all
     * @param whole the runs of all variants; null if these are all, or if they cannot be loaded
     * @throws InvalidScenarioException with all problems of the first invalid combination
     */
    public static Trials of(
            SweepLoader loader,
            Grid grid,
            List<String> only,
            RunLimits limits,
            @Nullable Trials whole)
            throws InvalidScenarioException {
        List<Loaded> choices = new ArrayList<>();
        for (List<String> choice : grid.choices()) {
            choices.add(loader.load(grid.sets(choice), only));
        }
        return choices.stream().anyMatch(loaded -> OwnProtocols.changeFor(loaded.scenario()))
                ? of(loader, grid, only, limits, whole)
                : new Trials(choices, limits, !only.isEmpty(), whole);
    }

    /** Rebuilds the trials from a job that was sent to another machine. */
    static Trials of(SweepJob errand) {
        SweepJob whole = errand.whole();
        return new Trials(
                errand.choices().stream().map(Trials::reload).toList(),
                errand.limits(),
                errand.partial(),
                whole == null ? null : of(whole));
    }

    @Override
    public SweepJob errand() {
        return new SweepJob(
                choices.stream().map(Loaded::resolvedYaml).toList(),
                limits,
                partial,
                whole == null ? null : whole.errand());
    }

    private static SweepSection section(Loaded loaded) {
        try {
            return SweepLoader.section(new Source("the scenario", loaded.resolvedYaml()));
        } catch (InvalidScenarioException e) {
            throw new IllegalStateException("what was read cannot be read again", e);
        }
    }

    private static Map<String, EditableScenario> nemesisDrafts(Loaded loaded) {
        return loaded.scenario().variants().stream()
                .filter(variant -> !variant.drawn().isNothing())
                .collect(Collectors.toMap(
                        Variant::name,
                        variant -> EditableScenario.of(loaded.variantYaml(variant.name()))));
    }

    private static Loaded reload(String yaml) {
        try {
            Loaded loaded = ScenarioLoader.load(new Source("the scenario", yaml), Overrides.NONE);
            return OwnProtocols.changeFor(loaded.scenario()) ? reload(yaml) : loaded;
        } catch (InvalidScenarioException e) {
            throw new IllegalStateException("what was read cannot be read again", e);
        }
    }

    /** The scenario with the first combination. */
    public Loaded loaded() {
        return choices.getFirst();
    }

    /** The variants in each combination. */
    List<List<Variant>> variants() {
        return choices.stream().map(loaded -> loaded.scenario().variants()).toList();
    }

    /** The variants of the first combination, even if they do not run. */
    List<Variant> wholeScenario() {
        return (whole == null ? this : whole).variants(0);
    }

    /** The set-up of each cell. */
    public List<Setup> setups() {
        return variants().stream().flatMap(List::stream).map(Variant::setup).toList();
    }

    /** The cells, by combination and then by variant. */
    public List<Cell> cells(Grid grid) {
        List<Cell> cells = new ArrayList<>();
        for (int choice = 0; choice < choices.size(); choice++) {
            for (Variant variant : variants(choice)) {
                cells.add(new Cell(variant.name(), grid.choices().get(choice), expected(variant)));
            }
        }
        return cells;
    }

    private static List<Cell.Expected> expected(Variant variant) {
        return variant.expectations().stream()
                .map(expectation -> new Cell.Expected(
                        expectation.written(), expectation.sense() != Sense.ALWAYS))
                .toList();
    }

    /** Runs every variant in order. */
    @Override
    public List<Ending> result(Task task) {
        List<Trial> trials = trials(task, List.of());
        List<Seen> all = new ArrayList<>(faultEffects(trials));
        if (whole != null && trials.stream().anyMatch(trial -> trial.isOpenAmong(all))) {
            all.addAll(faultEffects(whole.trials(
                    task, variants(task.choice()).stream().map(Variant::name).toList())));
        }
        return trials.stream()
                .map(trial -> trial.among(all, partial && whole == null))
                .toList();
    }

    private List<Trial> trials(Task task, List<String> except) {
        List<Variant> variants = variants(task.choice());
        return variants.stream()
                .filter(variant -> !except.contains(variant.name()))
                .map(variant ->
                        trial(withDrawnFaults(variant, task), task, partial || variants.size() > 1))
                .toList();
    }

    private static List<Seen> faultEffects(List<Trial> trials) {
        return trials.stream().flatMap(trial -> Stream.ofNullable(trial.seen())).toList();
    }

    /**
     * A run before its comparison with the other variants.
     *
     * @param seen the effects of its faults; null if there is nothing to compare
     * @param excusable whether the run is a real test, provided that its faults harm another
     *     variant
     */
    private record Trial(Ending ending, @Nullable Seen seen, boolean excusable) {
        Trial(Ending ending) {
            this(ending, null, false);
        }

        boolean isOpenAmong(List<Seen> some) {
            return excusable && seen != null && seen.among(some, true) == FaultComparison.OPEN;
        }

        Ending among(List<Seen> all, boolean partial) {
            return excusable && seen != null && ending instanceof Ran ran
                    ? ran.compared(seen.among(all, partial))
                    : ending;
        }
    }

    @Override
    public List<Ending> givenUp(Task task) {
        return Collections.nCopies(
                variants(task.choice()).size(), exceeded(RunLimits.Kind.REAL_TIME));
    }

    private List<Variant> variants(int choice) {
        return choices.get(choice).scenario().variants();
    }

    /** The real time for a task. Simulations end themselves earlier, with a limit per variant. */
    @Override
    public long patienceNanos() {
        return whole == null
                ? Math.multiplyExact(limits.realNanos(), variants(0).size() + 1)
                : whole.patienceNanos();
    }

    /** The variant with the choices that its nemesis draws from the task's seed. */
    private Variant withDrawnFaults(Variant variant, Task task) {
        EditableScenario draft = nemesisDrafts.get(task.choice()).get(variant.name());
        if (draft == null) {
            return variant;
        }
        try {
            VariantContent content = draft.content(task.seed());
            return new Variant(
                    variant.name(),
                    variant.story(),
                    variant.changes(),
                    Objects.requireNonNull(content.setup()),
                    content.expectations(),
                    content.published(),
                    content.resolved().drawn(),
                    List.of(),
                    variant.values());
        } catch (InvalidScenarioException e) {
            throw new IllegalStateException("what was read cannot be read again", e);
        }
    }

    private Trial trial(Variant variant, Task task, boolean compared) {
        try (TraceStores stores = TraceStores.temporary()) {
            // All events are kept only if a checker reads them; most checkers need a fifth.
            RunResult result = new BoundedRun(
                            variant.setup(), task.seed(), limits, new VariantPromises(variant))
                    .run(
                            needAllEvents.contains(variant.name())
                                    ? Recording.whole(stores)
                                    : Recording.onDemand(stores));
            if (result instanceof RunResult.OutOfBudget over && over.limit() != null) {
                return new Trial(exceeded(over.limit()));
            } else if (result instanceof RunResult.Failed failed && failed.thrown() != null) {
                return new Trial(new Failed(How.CRASHED, failed.thrown().toString()));
            }
            Judged judged = Objects.requireNonNull(result.judged());
            Trial trial = new Trial(
                    summarise(judged, (whole == null ? this : whole).variants(task.choice())),
                    compared && !judged.run().faults().isEmpty() ? Seen.of(judged) : null,
                    isRealTest(judged.compared(FaultComparison.WITHSTOOD)));
            if (judged.run().trace().events() instanceof InsightEvents insights
                    && insights.wasTooLittle()) {
                needAllEvents.add(variant.name());
            }
            return trial;
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            return new Trial(new Failed(How.CRASHED, e.toString()));
        }
    }

    private Ending exceeded(RunLimits.Kind limit) {
        return new Failed(
                limit == RunLimits.Kind.EVENTS ? How.OUT_OF_BUDGET : How.HUNG,
                limits.exceeded(limit));
    }

    private static boolean isRealTest(Judged judged) {
        return new Vacuity(judged).isRealTest() && !isIdle(judged);
    }

    /**
     * A run without a successful operation tests nothing, unless its scenario is about that outage.
     */
    private static boolean isIdle(Judged judged) {
        List<Operation> operations = judged.run().history().operations();
        return !operations.isEmpty()
                && operations.stream().noneMatch(Operation::ok)
                && judged.expectations().stream()
                        .map(Judged.Met::expectation)
                        .noneMatch(
                                expectation -> expectation.demand() instanceof Expectation.Violated
                                        || Waits.isAboutLongWaits(expectation.subject())
                                        || (expectation.demand().aboutNumber()
                                                && judged.measure(expectation.subject()) > 0));
    }

    private Ran summarise(Judged judged, List<Variant> rivals) {
        SortedMap<String, Measurement> results = new TreeMap<>();
        judged.measures()
                .forEach(measured -> results.put(measured.measure().key(), measured.result()));
        chartMeasures.forEach(measure -> results.computeIfAbsent(
                measure.key(), name -> measure.measurement(judged.dossier())));
        boolean ofAvailability = OfferedLoad.asksAboutAvailability(judged)
                || chartMeasures.stream().anyMatch(subject -> subject.isIn(Family.AVAILABILITY));

        List<Warning> caveats = Warnings.inSweep(judged);
        if (ofAvailability) {
            Measures.BESIDE_AVAILABILITY.forEach(
                    measure -> results.put(measure.key(), measure.measurement(judged.dossier())));
        }
        SortedMap<String, Double> measures = new TreeMap<>();
        results.forEach((name, result) -> measures.put(name, result.value()));
        measures.values().removeIf(value -> value.isNaN());
        SortedMap<String, Latencies> latencies = new TreeMap<>();
        for (boolean reads : List.of(true, false)) {
            Quantiles sent = RequestAccount.of(judged.dossier(), reads, clients).sent();
            if (sent.count() > 0) {
                latencies.put(Latencies.kind(reads), Latencies.of(sent));
            }
        }
        List<Unmet> unmet = judged.expectations().stream()
                .filter(met -> !met.met() && met.unmeasured().isEmpty())
                .map(met -> new Unmet(
                        met.expectation().text(), met.measured(), Judgement.undecided(judged, met)))
                .toList();
        List<String> rows = pooling.rows(judged.variant().setup());
        return new Ran(
                judged.run().trace().hash(),
                judged.run().events(),
                !isRealTest(judged),
                isRealTest(judged) || isIdle(judged) ? List.of() : testedExpectations(judged),
                checkersWith(judged, Verdict.Status.INVALID),
                checkersWith(judged, Verdict.Status.UNKNOWN),
                measures,
                unmet,
                judged.findings().stream()
                        .filter(finding -> finding.verdict().status() == Verdict.Status.VALID
                                && finding.verdict().tested())
                        .map(finding -> finding.subject().key())
                        .toList(),
                latencies,
                caveats,
                RunMarks.of(results, rows, judged.dossier()),
                TableNumbers.of(
                        judged,
                        rows,
                        Stream.concat(
                                        chartMeasures.stream(),
                                        judged.variant().expectations().stream()
                                                .map(Expectation::subject))
                                .toList()),
                RunCounts.of(judged, rows, rivals));
    }

    private static List<String> testedExpectations(Judged judged) {
        return judged.expectations().stream()
                .filter(met -> met.met() && !new Vacuity(judged).idle(met))
                .map(met -> met.expectation().text())
                .toList();
    }

    private static List<String> checkersWith(Judged judged, Verdict.Status status) {
        return judged.findings().stream()
                .filter(finding -> finding.verdict().status() == status)
                .map(finding -> finding.subject().key())
                .toList();
    }
}
