package dev.anachron.report.story;

import dev.anachron.base.Counts;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Measure;
import dev.anachron.check.Measurement;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.words.MeasureSentences;
import dev.anachron.explain.Causes.Rerun;
import dev.anachron.report.Findings;
import dev.anachron.report.Grouping;
import dev.anachron.report.Judged;
import dev.anachron.report.measure.MeasureText;
import dev.anachron.report.measure.UnmeasuredTime;
import dev.anachron.subject.Family;
import dev.anachron.subject.Subject;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.FaultChanged;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the results of reruns, in which a variant was run again without some of its faults: "Rerun
 * without the crash at 2 s: linearizability holds." It also tells answers which faults they may
 * name as the cause. A rerun may show another violation than the story does.
 */
public record RerunSentences(Judged judged, Judged.Finding finding) {
    private static final int RESULTS_AT_MOST = 4;
    private static final int NAMES_AT_MOST = 3;
    private static final Comparator<Rerun> ORDER = Comparator.comparing(Rerun::status)
            .thenComparingInt(rerun -> rerun.faults().size() + rerun.clocks().size());

    /** A sentence for each result, beginning with the reruns that kept the promise. */
    public String all() {
        // Two long lists of faults, each told by one example, would read as a contradiction.
        boolean many = reruns().filter(this::helps).count() > NAMES_AT_MOST + 1;
        return sentences(rerun -> !many || helps(rerun), RESULTS_AT_MOST);
    }

    /**
     * One sentence: on the best rerun if any was better than this run, and otherwise on the first.
     */
    public String mostTelling() {
        return reruns().filter(this::helps)
                .min(ORDER.thenComparingDouble(rerun -> cost(rerun.result().value())))
                .map(best ->
                        sentences(rerun -> helps(rerun) && result(rerun).equals(result(best)), 1))
                .orElseGet(() -> sentences(rerun -> true, 1));
    }

    /**
     * Whether an answer may name a fault of this type as the cause: no other run contradicts that.
     */
    public boolean mayBlame(FaultType type) {

        // Each of two faults may suffice, so that only the run without both is better.
        return reruns().findAny().isEmpty()
                || helpfulWithoutOnly(type).anyMatch(rerun -> rerun.clocks().isEmpty());
    }

    /**
     * Whether the reruns allow a node's wrong clock as the cause, whether the set-up or a fault
     * made it wrong.
     */
    public boolean mayBlameClock(NodeId node) {

        return mayBlame(FaultType.CLOCK)
                || helpfulWithoutOnly(FaultType.CLOCK)
                        .anyMatch(rerun -> rerun.clocks().contains(node));
    }

    /** The reruns that were better, and lack no fault of another type. */
    private Stream<Rerun> helpfulWithoutOnly(FaultType type) {
        return reruns().filter(this::helps)
                .filter(rerun -> rerun.faults().stream()
                        .allMatch(fault -> fault.description().type() == type));
    }

    private Stream<Rerun> reruns() {
        return judged.causes(finding).reruns().stream();
    }

    private Subject measure() {
        return judged.causes(finding).measure();
    }

    /** Names the faults without each of which the run was clearly better. */
    public List<String> decisiveFaults() {
        return faults(this::helps).stream().map(this::name).toList();
    }

    /** Whether the harm vanishes altogether without one of the faults. */
    public boolean oneFaultExplainsAll() {
        return !faults(rerun -> measuresFinding()
                        ? rerun.result().value() == 0
                        : rerun.status() == Status.VALID)
                .isEmpty();
    }

    /** Whether the number is the same without this fault, and depends on another one. */
    boolean isHarmless(FaultChanged strike) {
        return measuresFinding()
                && !faults(this::helps).isEmpty()
                && faults(rerun -> rerun.result().value() == originalNumber()).stream()
                        .anyMatch(fault -> fault.fault() == strike.fault());
    }

    private List<FaultChanged> faults(Predicate<Rerun> wanted) {
        return reruns().filter(rerun -> rerun.faults().size() == 1
                        && rerun.clocks().isEmpty()
                        && wanted.test(rerun))
                .map(rerun -> rerun.faults().getFirst())
                .toList();
    }

    /** Whether the rerun kept the promise, or had a clearly lower cost than the original run. */
    private boolean helps(Rerun rerun) {
        return rerun.status() == Status.VALID
                || (Double.isFinite(rerun.result().value())
                        && !rerun.result().atLeast()
                        && Findings.CLEARLY_WORSE * cost(rerun.result().value())
                                < cost(originalNumber()));
    }

    private double cost(double number) {
        return Findings.cost(measure(), number);
    }

    private double originalNumber() {
        return Findings.compared(measure(), judged.measure(measure()), judged.dossier());
    }

    private String sentences(Predicate<Rerun> wanted, int most) {
        Stream<Rerun> all = reruns().filter(wanted).sorted(ORDER);
        return Grouping.by(all, this::result).entrySet().stream()
                .limit(most)
                .map(same -> "Rerun without " + names(same.getValue()) + ": " + same.getKey() + ".")
                .collect(Collectors.joining(" "));
    }

    private String names(List<Rerun> same) {
        List<String> names = same.stream()
                .filter(rerun -> rerun.faults().size() + rerun.clocks().size() == 1)
                .map(rerun -> rerun.faults().isEmpty()
                        ? "the wrong clock of " + rerun.clocks().getFirst()
                        : name(rerun.faults().getFirst()))
                .toList();
        if (names.isEmpty() || (names.size() < same.size() && !helps(same.getFirst()))) {
            return "any fault";
        }
        return names.size() > NAMES_AT_MOST
                ? "any one of " + names.size() + " faults, such as " + names.getFirst()
                : String.join(", or without ", names);
    }

    /**
     * The name of a fault. Faults of one type and moment are told apart by their labels, and a hold
     * says what it held.
     */
    private String name(FaultChanged strike) {
        FaultType type = strike.description().type();
        boolean ambiguous = reruns().flatMap(rerun -> rerun.faults().stream())
                .anyMatch(other -> !other.equals(strike)
                        && other.atNanos() == strike.atNanos()
                        && other.description().type() == type);
        return "the " + type.noun() + (type == FaultType.GARBAGE_COLLECTION ? " from " : " at ")
                + SimTime.moment(strike.atNanos())
                + (ambiguous || type == FaultType.HOLD
                        ? " (" + strike.description().label() + ")"
                        : "");
    }

    /** Whether the reruns measured the number that the finding is about. */
    private boolean measuresFinding() {
        return measure().equals(finding.subject());
    }

    private String result(Rerun rerun) {

        if (rerun.status() == Status.UNKNOWN) {
            return "undecided";
        } else if (!measuresFinding()
                && (rerun.status() == Status.VALID || !(rerun.result().value() > 0))) {
            return finding.subject().noun()
                    + (rerun.status() == Status.VALID ? " holds" : " is violated, too");
        }
        if (measure().isIn(Family.LATENCY) && Double.isInfinite(rerun.result().value())) {
            return "requests got no result" + (Double.isInfinite(originalNumber()) ? ", too" : "");
        }
        Judged.Measured original = judged.measured(measure());
        String inRerun = original.with(rerun.result()).text();
        Measure measure = original.measure();
        String inRun = MeasureText.of(judged, measure);
        double value = rerun.result().value();
        boolean same = inRerun.equals(inRun)
                || unmarked(original, value).equals(unmarked(original, originalNumber()));
        boolean inWindow = measure.is(Measures.STALE_READS)
                ? judged.setup().measuring().hasWindow()
                : measure.isIn(Family.AVAILABILITY)
                        && cost(value) == 0
                        && !UnmeasuredTime.suffix(judged, Measures.OUTAGE).isEmpty();
        return (measure.is(Measures.STALE_READS, Measures.LOST_WRITES)
                        ? Counts.of((long) value, measure.words().singular())
                        : MeasureSentences.withAmount(measure, value, inRerun))
                + (inWindow ? " in the measuring window" : "")
                + (same ? ", too" : value == 0 ? "" : " instead of " + inRun);
    }

    /** A number as text without its mark, so that "at least 2 s" equals "2 s". */
    private static String unmarked(Judged.Measured measure, double number) {
        return measure.with(Measurement.exactly(number)).text();
    }
}
