package dev.anachron.run;

import dev.anachron.base.Digits;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.Measurement;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict;
import dev.anachron.check.lattice.CheckerRunner;
import dev.anachron.check.measure.FreshReads;
import dev.anachron.check.measure.ShownLatency;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.check.txn.TransactionNumbers;
import dev.anachron.engine.Run;
import dev.anachron.engine.SecondLook;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Judged.Measured;
import dev.anachron.report.Judged.Met;
import dev.anachron.report.NoStorms;
import dev.anachron.report.Unmeasured;
import dev.anachron.report.content.Report;
import dev.anachron.report.search.SearchOutcome;
import dev.anachron.report.vacuity.WithstoodFaults;
import dev.anachron.run.bounded.Promises;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Expectation.Compares;
import dev.anachron.scenario.Expectation.Near;
import dev.anachron.scenario.Scenario.Published;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Judges a run: picks the checkers that apply, computes the measures, and compares both with the
 * expectations. It also formats the measured numbers.
 */
public final class Judgement {

    private static final double MS_PER_S = 1000;

    /** The result of a measure without a value. It meets no expectation. */
    public static final String NOTHING = "nothing to measure";

    private static final List<Checker> WITH_SESSIONS = Stream.concat(
                    Checkers.GENERAL.stream(), Checkers.OF_COORDINATION.stream())
            .sorted(Comparator.comparing(Checker::promise))
            .toList();

    private static final Judgement DEFAULT = new Judgement(Judgement::checkers, Measures.ALL);

    private final Function<Simulated, List<Checker>> checkers;
    private final List<Measure> measures;
    /**
     * Each measure with its summary, but without a value. The summaries are made once, since that
     * takes as long as many measures do.
     */
    private final List<Measured> templates;

    /** @param checkers chooses the checkers for a run */
    public Judgement(Function<Simulated, List<Checker>> checkers, List<Measure> measures) {
        this.checkers = checkers;
        this.measures = measures;
        this.templates = measures.stream().map(Judgement::withoutValue).toList();
    }

    /** Judges each run with the whole catalogue. */
    public static List<Judged> check(List<Simulated> runs) {
        return check(runs, false);
    }

    /** @param selected whether a command chose these runs from the scenario's variants */
    static List<Judged> check(List<Simulated> runs, boolean selected) {
        return WithstoodFaults.mark(runs.parallelStream().map(DEFAULT::judge).toList(), selected);
    }

    /**
     * Judges a run with the whole catalogue, but leaves a promise undecided if its search needs
     * more than these steps.
     */
    public static Judged within(long budget, Simulated run) {
        return DEFAULT.judge(
                run,
                (checkers, dossier) -> CheckerRunner.judge(
                        checkers.stream().map(checker -> checker.within(budget)).toList(),
                        dossier));
    }

    /**
     * Judges a run for statistics, which need no reasons for the promises that follow from others.
     */
    public static Judged inShort(Simulated run) {
        return DEFAULT.judge(
                run, (checkers, dossier) -> CheckerRunner.judge(checkers, dossier, subjects(run)));
    }

    private static List<Subject> subjects(Simulated run) {
        return Stream.concat(
                        Stream.of(run.variant().setup().measuring().about()),
                        run.variant().expectations().stream().map(Expectation::subject))
                .toList();
    }

    /** The verdict of one checker in the catalogue. Checkers on which it depends run, too. */
    public static Verdict verdict(Subject promise, Run run) {
        return Objects.requireNonNull(Promises.verdicts(List.of(promise), run).get(promise));
    }

    /**
     * Adds the verdict on a rule of consensus that a command or test asks for, if the scenario did
     * not.
     */
    public static Judged asking(Subject promise, Judged judged) {
        List<Checker> missing = Checkers.OF_CONSENSUS.stream()
                .filter(rule -> rule.promise().equals(promise)
                        && !judged.setup().cluster().protocol().usesConsensus()
                        && Findings.named(judged, promise).isEmpty())
                .toList();
        if (missing.isEmpty()) {
            return judged;
        }
        List<Finding> all = new ArrayList<>(judged.findings());
        all.addAll(findings(missing, _ -> verdict(promise, judged.run())));
        return new Judged(
                judged.variant(),
                judged.run(),
                judged.dossier(),
                all,
                judged.measures(),
                judged.expectations(),
                judged.others(),
                judged.selected());
    }

    /** The checkers that apply to the clients' operations, or that are requested. */
    private static List<Checker> checkers(Simulated simulated) {
        Variant variant = simulated.variant();
        List<Checker> checkers = new ArrayList<>(operationCheckers(simulated));
        if (variant.setup().cluster().work().exceptionsCrash()
                || isAsked(variant, Promise.NO_EXCEPTIONS)) {
            checkers.add(Checkers.NO_EXCEPTIONS);
        }
        Checkers.STEP_RULES.stream()
                .filter(rule -> isAsked(variant, rule.promise()))
                .forEach(checkers::add);
        if (hasStorm(simulated) || isAsked(variant, Promise.NO_STORMS)) {
            checkers.add(NoStorms.CHECKER);
        }
        checkers.removeIf(checker -> variant.setup().measuring().omits(checker.promise()));
        return checkers;
    }

    /** Whether an expectation or the question names the promise. */
    private static boolean isAsked(Variant variant, Subject promise) {
        return variant.expects(promise) || variant.setup().measuring().about().equals(promise);
    }

    private static boolean hasStorm(Simulated simulated) {
        return simulated.run().trace().aftermath().storm() != null;
    }

    /** A storm fails a run unless the scenario expects it. */
    private static Stream<Expectation> expectations(Simulated simulated) {
        Stream<Expectation> written = simulated.variant().expectations().stream();
        return hasStorm(simulated) && !simulated.variant().expects(Promise.NO_STORMS)
                ? Stream.concat(Stream.of(NoStorms.EXPECTED), written)
                : written;
    }

    private static List<Checker> operationCheckers(Simulated simulated) {
        Cluster cluster = simulated.variant().setup().cluster();
        Predicate<Checker> isAsked = checker -> isAsked(simulated.variant(), checker.promise());
        Predicate<Checker> applies =
                isAsked.or(checker -> checker.concerns(simulated.run().history()));
        if (cluster.transactions()) {
            return Stream.concat(Checkers.OF_TRANSACTIONS.stream(), Stream.of(Checkers.DURABILITY))
                    .filter(applies)
                    .toList();
        }
        boolean hasSessions = cluster.protocol().keepsSessions(cluster.settings());
        List<Checker> models = WITH_SESSIONS.stream()
                .filter(isAsked.or(
                        checker -> hasSessions || !Checkers.OF_COORDINATION.contains(checker)))
                .toList();
        List<Checker> specific = Checkers.OF_WORKLOADS.stream().filter(applies).toList();
        // Such a checker replaces the models, unless only the question names it.
        boolean replaces = specific.stream()
                .anyMatch(checker -> simulated.variant().expects(checker.promise())
                        || checker.concerns(simulated.run().history()));
        boolean logs = simulated.variant().setup().usesLogs();
        return Stream.concat(
                        specific.stream(), models.stream().filter(isAsked.or(model -> !replaces)))
                .filter(isAsked.or(checker -> cluster.protocol().usesConsensus()
                        || !Checkers.OF_CONSENSUS.contains(checker)))
                .filter(checker -> !logs || Checkers.appliesToLogs(checker.promise()))
                .toList();
    }

    /** The outcome of a report. An unmet expectation outweighs undecided and vacuous ones. */
    public static SearchOutcome outcome(Report report) {
        for (Judged judged : report.variants()) {
            for (Met met : judged.expectations()) {
                if (met.refuted() && !undecided(judged, met)) {
                    return SearchOutcome.NOT_MET;
                }
            }
        }
        return report.met() ? SearchOutcome.MET : SearchOutcome.UNDECIDED;
    }

    /** Whether a checker could not decide the expectation, or the run measured too little. */
    public static boolean undecided(Judged judged, Met met) {
        return met.unmeasured().isPresent()
                || Findings.is(judged, met.expectation().subject(), Verdict.Status.UNKNOWN);
    }

    public Judged judge(Simulated simulated) {
        return judge(
                simulated,
                (checkers, dossier) ->
                        CheckerRunner.withReasons(checkers, dossier, subjects(simulated)));
    }

    private Judged judge(
            Simulated simulated, BiFunction<List<Checker>, Dossier, Map<Promise, Verdict>> runner) {
        Run whole = SecondLook.probed(simulated.run(), simulated.variant().setup());
        Run run = simulated.run().with(whole.trace().visibility());
        Dossier kept = new Dossier(run.history(), run.trace());
        Dossier dossier = kept.isExcerpt() ? new Dossier(whole.history(), whole.trace()) : kept;
        List<Checker> chosen = checkers.apply(simulated);
        Map<Promise, Verdict> verdicts = NoStorms.qualified(runner.apply(chosen, dossier), dossier);
        Map<Promise, Verdict> shown = kept.isExcerpt()
                ? withKeptEvidence(verdicts, runner.apply(chosen, kept))
                : verdicts;
        List<Finding> findings =
                findings(chosen, checker -> Objects.requireNonNull(shown.get(checker.promise())));
        List<Measured> numbers = new ArrayList<>();
        for (int i = 0; i < measures.size(); i++) {
            numbers.add(templates.get(i).with(measures.get(i).measurement(dossier)));
        }
        Measures.beyond(measures, namedMeasures(simulated.variant()))
                .forEach(more -> numbers.add(withoutValue(more).with(more.measurement(dossier))));
        Judged measured =
                new Judged(simulated.variant(), run, kept.retained(), findings, numbers, List.of());
        if (IsolationChecker.judges(run.history())) {
            TransactionNumbers.of(measured.dossier())
                    .takeOver(
                            TransactionNumbers.of(dossier),
                            findings.stream().map(Finding::verdict).toList());
        }
        List<Met> expectations = expectations(simulated)
                .map(expectation -> compare(expectation, measured))
                .map(met -> qualified(met, measured, dossier, whole.faults()))
                .toList();
        return new Judged(
                simulated.variant(), run, measured.dossier(), findings, numbers, expectations);
    }

    /**
     * Adds why the whole run, of which {@code judged} may keep an excerpt, does not settle a bound.
     */
    private static Met qualified(Met met, Judged judged, Dossier whole, List<FaultReport> faults) {
        Expectation expectation = met.expectation();
        if (!expectation.demand().aboutNumber()) {
            return met;
        }
        Measurement result = judged.measured(expectation.subject()).result();
        return new Met(
                expectation,
                met.met(),
                met.measured(),
                Unmeasured.of(expectation, result, whole, faults));
    }

    /**
     * Merges the verdicts on a whole run with those on its kept excerpt. A violation beyond the
     * excerpt keeps its reason, but no evidence.
     */
    private static Map<Promise, Verdict> withKeptEvidence(
            Map<Promise, Verdict> all, Map<Promise, Verdict> kept) {
        Map<Promise, Verdict> shown = new TreeMap<>(kept);
        shown.replaceAll((promise, early) -> {
            Verdict whole = Objects.requireNonNull(all.get(promise));
            return early.status() == Verdict.Status.INVALID
                    ? early
                    : whole.status() == Verdict.Status.INVALID
                            ? Verdict.invalid(whole.reason(), List.of())
                            : whole;
        });
        return shown;
    }

    /** The finding on the same promise with another verdict. */
    public static Finding revised(Finding finding, Verdict verdict) {
        return new Finding(finding.subject(), finding.definition(), verdict);
    }

    static List<Finding> findings(List<Checker> checkers, Function<Checker, Verdict> verdict) {
        return checkers.stream()
                .map(checker -> new Finding(
                        checker.promise(), checker.definition(), verdict.apply(checker)))
                .toList();
    }

    private static Measured withoutValue(Measure measure) {
        return new Measured(measure, Double.NaN);
    }

    /**
     * Measures that only the variant names, since their names contain values, and so the catalogue
     * lacks them.
     */
    private static Stream<Subject> namedMeasures(Variant variant) {
        return Stream.of(
                        variant.expectations().stream().map(Expectation::subject),
                        variant.published().stream().map(Published::measure),
                        Stream.of(variant.setup().measuring().about()),
                        variant.setup().probing().freshAtNanos().stream()
                                .<Subject>map(FreshReads::new))
                .flatMap(subjects -> subjects);
    }

    /** Compares a verdict or a measure of the run with an expectation. */
    public static Met compare(Expectation expectation, Judged judged) {
        Subject subject = expectation.subject();
        if (expectation.demand() instanceof Compares demand) {
            Measurement result = judged.measured(subject).result();
            double number = result.value();
            boolean met = result.meets(value -> demand.relation().holds(value, demand.bound()));
            String unit = unit(judged, subject);
            String measured = Double.isFinite(number)
                    ? Digits.textBeside(number, demand.bound(), 3) + unit
                    : number(judged, subject);
            return new Met(expectation, met, result.marked(measured));
        }
        if (expectation.demand() instanceof Near demand) {
            Measurement result = judged.measured(subject).result();
            return new Met(
                    expectation,
                    result.meets(demand::holds),
                    result.marked(number(judged, subject)));
        }
        Verdict.Status status = judged.verdict(subject).status();
        Verdict.Status demanded = expectation.demand() instanceof Expectation.Holds
                ? Verdict.Status.VALID
                : Verdict.Status.INVALID;
        return new Met(expectation, status == demanded, Findings.word(status));
    }

    /**
     * A measure's value as text. An infinite latency comes with what became of the requests without
     * a result.
     */
    private static String number(Judged judged, Subject measure) {
        double number = judged.measure(measure);
        return ShownLatency.of(measure, judged.dossier())
                .filter(_ -> Double.isInfinite(number))
                .flatMap(latency -> latency.account().losses())
                .map(losses -> "infinite (" + losses + ")")
                .orElse(number(number, unit(judged, measure)));
    }

    /**
     * A verdict of {@code result.json} in the words of {@code expect}. Other words stay as they
     * are.
     */
    public static String word(String verdict) {
        return Arrays.stream(Verdict.Status.values())
                .filter(status -> status.text().equals(verdict))
                .map(Findings::word)
                .findFirst()
                .orElse(verdict);
    }

    /**
     * The number with its unit and three decimals, or more if it would look like a whole number
     * otherwise.
     */
    public static String number(double number, String unit) {
        if (Double.isNaN(number)) {
            return NOTHING;
        }
        if (Double.isInfinite(number)) {
            return number > 0 ? "never" : "minus infinite";
        }
        return Digits.text(number, 3) + unit;
    }

    /** The number for readers: from one second on, a time is in seconds. */
    public static String shown(double number, String unit) {
        return isShownInSeconds(number, unit)
                ? Digits.text(number / MS_PER_S, 2) + " s"
                : number(number, unit);
    }

    /** What was measured, for readers; with enough decimals to distinguish it from the bound. */
    public static String shown(Judged judged, Met met) {
        Expectation expectation = met.expectation();
        if (!expectation.demand().aboutNumber()) {
            return met.measured();
        }
        Measurement result = judged.measured(expectation.subject()).result();
        double number = result.value();
        if (!isShownInSeconds(number, unit(judged, expectation.subject()))) {
            return met.measured();
        }
        return result.marked(
                expectation.demand() instanceof Compares demand
                        ? Digits.textBeside(number / MS_PER_S, demand.bound() / MS_PER_S, 2) + " s"
                        : shown(number, "ms"));
    }

    private static boolean isShownInSeconds(double number, String unit) {
        return unit.equals("ms") && Double.isFinite(number) && Math.abs(number) >= MS_PER_S;
    }

    private static String unit(Judged judged, Subject measure) {
        return Findings.measured(judged, measure).map(Measured::unit).orElse("");
    }
}
