package dev.anachron.report;

import dev.anachron.base.Command;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.Measurement;
import dev.anachron.check.SubjectNames;
import dev.anachron.check.Verdict;
import dev.anachron.check.register.ReadsOfRegisters;
import dev.anachron.check.words.MeasureSentences;
import dev.anachron.engine.Run;
import dev.anachron.explain.Causes;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.blame.Blame;
import dev.anachron.report.blame.Odds;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.Trace;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One variant with its run, verdicts, measures and checked expectations: the input of every report.
 * This record is immutable; the {@code with} methods add what later runs showed.
 *
 * @param variant the variant
 * @param run the variant's run
 * @param dossier answers about the run that several checkers and stories share
 * @param findings the verdict of every checker, in the order of the catalogue
 * @param measures the result of every measure, in the order of the catalogue
 * @param expectations the scenario's expectations, in order, and whether they were met
 * @param others what other runs showed
 * @param selected the finding that answers the scenario's question; null before a report has chosen
 *     one
 */
public record Judged(
        Scenario.Variant variant,
        Run run,
        Dossier dossier,
        List<Finding> findings,
        List<Measured> measures,
        List<Met> expectations,
        OtherRuns others,
        @Nullable Finding selected) {
    /** A result that was compared with no other run. */
    public Judged(
            Scenario.Variant variant,
            Run run,
            List<Finding> findings,
            List<Measured> measures,
            List<Met> expectations) {
        this(
                variant,
                run,
                new Dossier(run.history(), run.trace()),
                findings,
                measures,
                expectations);
    }

    /** Holds a judged run with the dossier that its checkers used. */
    public Judged(
            Scenario.Variant variant,
            Run run,
            Dossier dossier,
            List<Finding> findings,
            List<Measured> measures,
            List<Met> expectations) {
        this(variant, run, dossier, findings, measures, expectations, OtherRuns.NONE, null);
    }

    /**
     * The verdict of a checker.
     *
     * @param subject the promise, or the measure whose limit was exceeded
     * @param definition the promise, as a sentence
     * @param verdict the verdict
     */
    public record Finding(Subject subject, String definition, Verdict verdict) {
        /** The verdicts of the findings that are about promises, in their order. */
        public static Map<Promise, Verdict> byPromise(List<Finding> findings) {
            Map<Promise, Verdict> verdicts = new LinkedHashMap<>();
            for (Finding finding : findings) {
                if (finding.subject instanceof Promise promise) {
                    verdicts.put(promise, finding.verdict);
                }
            }
            return verdicts;
        }

        /** A promise that was not judged counts as undecided. */
        public Verdict.Status status() {
            return ReadsOfRegisters.notJudged(verdict) ? Verdict.Status.UNKNOWN : verdict.status();
        }
    }

    /**
     * The result of a measure.
     *
     * @param summary what the measure means for this run
     * @param result the number with its marks
     */
    public record Measured(Measure measure, String summary, Measurement result) {
        /** An exact number, or NaN. */
        public Measured(Measure measure, double value) {
            this(measure, measure.summary(), Measurement.exactly(value));
        }

        /** The measure's unit; empty for none. */
        public String unit() {
            return measure.unit();
        }

        /** The bare number, or NaN. */
        public double value() {
            return result.value();
        }

        /** The value with few digits, its unit and its mark: {@code at least 2.0 s}. */
        public String text() {
            return MeasureSentences.amount(measure, result);
        }

        /** The failures that the number leaves out, if they are many. */
        public Optional<String> failuresLeftOut() {
            return measure.failuresLeftOut(result);
        }

        /** Copies this measure with the marked result of another run. */
        public Measured with(Measurement measured) {
            return new Measured(measure, summary, measured);
        }

        /** Copies this measure with the result of another run. */
        public Measured with(double measured) {
            return with(Measurement.exactly(measured));
        }
    }

    /**
     * An expectation and the result.
     *
     * @param met whether the result fits the demand; {@code Vacuity.idle} tells whether that counts
     * @param measured the result in a few words: {@code violated}, {@code 37}
     * @param unmeasured why the run does not settle the expectation; mostly empty
     */
    public record Met(
            Expectation expectation,
            boolean met,
            String measured,
            Optional<Unmeasured> unmeasured) {
        public Met(Expectation expectation, boolean met, String measured) {
            this(expectation, met, measured, Optional.empty());
        }

        /**
         * Whether this expectation fails the run. One seed cannot refute what is expected only
         * "sometimes".
         */
        public boolean refuted() {
            return !met
                    && unmeasured.isEmpty()
                    && expectation.sense() != Expectation.Sense.WITH_ANOTHER_SEED;
        }
    }

    /**
     * What runs other than this one showed.
     *
     * @param blame the faults that the main violation needs; null if this was not examined
     * @param odds the probability of the violation, moment by moment
     * @param needs for each broken promise, its verdict in runs without some faults
     * @param comparison what the other variants show about faults that had no effect here
     */
    public record OtherRuns(
            @Nullable Blame blame,
            Odds odds,
            Map<Subject, Causes> needs,
            FaultComparison comparison) {
        static final OtherRuns NONE =
                new OtherRuns(null, Odds.UNKNOWN, Map.of(), FaultComparison.NONE);
    }

    public @Nullable Blame blame() {
        return others.blame;
    }

    public Odds odds() {
        return others.odds;
    }

    /** This result under another name or description. */
    public Judged with(Scenario.Variant renamed) {
        return new Judged(
                renamed, run, dossier, findings, measures, expectations, others, selected);
    }

    private Judged with(OtherRuns found) {
        return new Judged(variant, run, dossier, findings, measures, expectations, found, selected);
    }

    /** This result with a more complete run. */
    public Judged with(Run more) {
        return new Judged(
                variant, more, dossier, findings, measures, expectations, others, selected);
    }

    /** This result with the faults that the violation needs. */
    public Judged with(Blame found) {
        return with(new OtherRuns(found, odds(), others.needs, others.comparison));
    }

    /** This result with the probability of the violation. */
    public Judged with(Odds found) {
        return with(new OtherRuns(blame(), found, others.needs, others.comparison));
    }

    /** This result with the finding that its terminal, page and slides show. */
    public Judged showing(Finding finding) {
        return new Judged(variant, run, dossier, findings, measures, expectations, others, finding);
    }

    /** Whether faults that had no effect here harmed another variant. */
    public boolean withstood() {
        return others.comparison == FaultComparison.WITHSTOOD;
    }

    /** This result after a comparison with other variants. */
    public Judged compared(FaultComparison result) {
        return with(new OtherRuns(blame(), odds(), others.needs, result));
    }

    public String name() {
        return variant.name();
    }

    public History history() {
        return run.history();
    }

    public Trace trace() {
        return run.trace();
    }

    public List<FaultReport> faults() {
        return run.faults();
    }

    public long simulatedNanos() {
        return run.simulatedNanos();
    }

    /** The violated promises, in the order of the catalogue. */
    public List<Subject> brokenPromises() {
        return findings.stream()
                .filter(finding -> finding.verdict().status() == Verdict.Status.INVALID)
                .map(Finding::subject)
                .toList();
    }

    public Setup setup() {
        return variant.setup();
    }

    /** The subject that the author of the variant names; its key is empty if there is none. */
    public Subject asked() {
        return setup().measuring().about();
    }

    public List<Operation> operations() {
        return run.history().operations();
    }

    public ClusterTimeline timeline() {
        return dossier.timeline();
    }

    /** This result with the runs without some faults. */
    public Judged with(Map<Subject, Causes> found) {
        return with(new OtherRuns(blame(), odds(), found, others.comparison));
    }

    /** Whether the finding refutes an expectation of the variant. */
    public boolean isUnmet(Finding finding) {
        return expectations.stream()
                .anyMatch(met ->
                        met.refuted() && met.expectation().subject().equals(finding.subject()));
    }

    public boolean hasTransactions() {
        return operations().stream()
                .anyMatch(operation -> operation.command() instanceof Command.Transaction);
    }

    /** The runs without some faults, if any were made. */
    public Causes causes(Finding finding) {
        return others.needs.getOrDefault(finding.subject(), Causes.UNKNOWN);
    }

    public boolean refuted() {
        return expectations.stream().anyMatch(Met::refuted);
    }

    public boolean met() {
        return expectations.stream().allMatch(Met::met);
    }

    /** Whether the variant is meant to show that this promise breaks. */
    public boolean expectsBroken(Subject promise) {
        return variant.expectations().stream()
                .anyMatch(e -> e.demand() instanceof Expectation.Violated
                        && e.subject().equals(promise));
    }

    /** Every verdict, in the alphabetical order of the promises. */
    public SortedMap<Promise, Verdict> verdicts() {
        return new TreeMap<>(Finding.byPromise(findings));
    }

    /** Whether the nodes note roles, so that one of them may lead. */
    public boolean hasRoles() {
        return run.trace().events().noted(Fact.Role.class).iterator().hasNext();
    }

    /** The verdict of a checker in the catalogue. */
    public Verdict verdict(String promise) {
        return verdict(SubjectNames.parse(promise));
    }

    public Verdict verdict(Subject promise) {
        return findings.stream()
                .filter(finding -> finding.subject().equals(promise))
                .findFirst()
                .map(Finding::verdict)
                .orElseThrow(() -> new IllegalArgumentException("no verdict on " + promise.key()));
    }

    /** The value of a measure in the catalogue. */
    public double measure(String measure) {
        return measure(SubjectNames.parse(measure));
    }

    public double measure(Subject measure) {
        return measured(measure).value();
    }

    /** The result of a measure in the catalogue. */
    public Measured measured(Subject measure) {
        return measures.stream()
                .filter(measured -> measured.measure().equals(measure))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no measure " + measure.key()));
    }
}
