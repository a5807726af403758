package dev.anachron.comparison;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.measure.ShownLatency;
import dev.anachron.check.register.ReadsOfRegisters;
import dev.anachron.comparison.Row.Setting;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.harm.Harm;
import dev.anachron.report.harm.NamedHarms;
import dev.anachron.report.measure.LongestOutage;
import dev.anachron.report.measure.OfferedLoad;
import dev.anachron.report.text.Texts;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Subject.Overall;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results of one setting over all its runs: verdicts, measures, harms and the longest outage.
 * It is a row of the table of variants, and answers compare settings by its {@link #cost}.
 *
 * @param runs the runs that finished
 * @param numbers by measure; a count of errors is the sum of all runs
 * @param harms the gravest first
 * @param outage the longest of all runs; null if outages mean nothing for these clients
 */
public record Outcome(
        Setting setting,
        long runs,
        Map<Subject, Verdicts> promises,
        Map<Subject, Amount> numbers,
        List<Subject> harms,
        @Nullable Unserved outage) {
    /**
     * The measures that the table has if they are above zero, besides those of the question and of
     * harms.
     */
    public static final List<Subject> USUAL = List.of(
            Measures.LOST_WRITES, Measures.LOST_UPDATES, Measures.ABORTS, Measures.LEADER_CHANGES);

    /** The numbers of runs that violated a promise, and that left it undecided. */
    public record Verdicts(long violated, long undecided, boolean tested) {
        public Status status() {
            return violated > 0 ? Status.INVALID : undecided > 0 ? Status.UNKNOWN : Status.VALID;
        }

        /** The number of runs that have its status; none if it held. */
        public long runs() {
            return violated > 0 ? violated : undecided;
        }

        public boolean kept() {
            return tested && status() == Status.VALID;
        }
    }

    /**
     * An outage.
     *
     * @param requests empty for all, or words such as {@code writes}
     * @param client empty if a stored sweep does not know it
     */
    public record Unserved(Amount length, String requests, String client) implements Serializable {
        public static final Unserved NONE = new Unserved(Amount.millis(0, false), "", "");

        /** {@code (reads of c1)} after a space; empty if neither is known. */
        public String whose() {
            String whose = Texts.joined(" of ", requests, client);
            return whose.isEmpty() ? "" : " (" + whose + ")";
        }
    }

    static Outcome of(Setting setting, Judged judged, List<Subject> asked) {
        Map<Subject, Verdicts> promises = new LinkedHashMap<>();
        judged.findings().stream()
                .filter(finding -> asked.contains(finding.subject())
                        || !ReadsOfRegisters.notJudged(finding.verdict()))
                .forEach(finding -> promises.put(
                        finding.subject(),
                        new Verdicts(
                                finding.status() == Status.INVALID ? 1 : 0,
                                finding.status() == Status.UNKNOWN ? 1 : 0,
                                finding.verdict().tested())));
        List<Subject> harms = NamedHarms.of(judged);
        Map<Subject, Amount> numbers = new LinkedHashMap<>();
        Stream.of(asked, USUAL, harms)
                .flatMap(List::stream)
                .filter(subject -> !subject.is(Measures.LOST_WRITES)
                        || asked.contains(subject)
                        || harms.contains(subject)
                        || Harm.lostNothing(judged))
                .forEach(subject -> Findings.measured(judged, subject)
                        .ifPresent(measured -> numbers.put(subject, amount(measured, judged))));
        return new Outcome(setting, 1, promises, numbers, harms, outage(judged));
    }

    private static Amount amount(Judged.Measured measured, Judged judged) {
        boolean isShare = measured.measure().most() == 1;
        return ShownLatency.of(measured.measure(), judged.dossier())
                .map(latency -> latency.isRefused()
                        ? Amount.REFUSED
                        : Amount.millis(
                                latency.value().millis(), latency.value().over()))
                .orElseGet(() -> Amount.of(
                                measured.value() * (isShare ? 100 : 1),
                                isShare ? "%" : measured.unit())
                        .marked(
                                measured.result().atLeast()
                                        ? Amount.Mark.AT_LEAST
                                        : Amount.Mark.EXACT));
    }

    /**
     * The run's longest outage; null if that means nothing, as for clients that queue for a lock or
     * for a few scripted steps.
     */
    public static @Nullable Unserved outage(Judged judged) {
        Optional<LongestOutage> reported = LongestOutage.of(judged);
        boolean atLeast = reported.map(LongestOutage::atLeast)
                .orElseGet(() -> Measures.OUTAGE.isLowerBound(judged.dossier(), ""));
        boolean hasOutageMeasure = !Double.isNaN(Findings.number(judged, Measures.AVAILABILITY))
                && !LongestOutage.queuesForLocks(judged)
                && OfferedLoad.showsOutages(judged);
        return !hasOutageMeasure && reported.isEmpty()
                ? null
                : Outages.longest(judged.dossier())
                        .map(outage -> new Unserved(
                                Amount.millis(SimTime.toMillis(outage.time().nanos()), atLeast),
                                outage.isPartial() ? outage.requests() : "",
                                outage.client().owner().name()))
                        .orElse(Unserved.NONE);
    }

    /**
     * {@code (reads of c1)} after a space; empty unless the measure is the longest outage, and
     * there was one.
     */
    public static String whose(Judged judged, Subject measure) {
        Unserved outage = measure.is(Measures.OUTAGE) ? outage(judged) : null;
        return outage == null ? "" : outage.whose();
    }

    /**
     * The harms of this setting. An outage is left out if the other setting had about as long a
     * one.
     */
    public List<Subject> harmsBeyond(Outcome other) {
        double limit = Findings.CLEARLY_WORSE * other.number(Measures.OUTAGE).value();
        boolean shared = !equals(other) && number(Measures.OUTAGE).value() <= limit;
        return harms.stream()
                .filter(harm -> !(shared && harm.is(Measures.OUTAGE)))
                .toList();
    }

    /** {@code in 3 of 5} and the unit, after a space; empty for none, and for a single run. */
    public String inRuns(long count, String unit) {
        return count == 0 || runs == 1
                ? ""
                : " in " + Digits.grouped(count) + " of " + Digits.grouped(runs) + unit;
    }

    /**
     * The value of a measure. For the outage this is the longest one, unless several runs have a
     * mean for it.
     */
    public Amount number(Subject measure) {
        Amount number = numbers.getOrDefault(measure, Amount.NONE);
        return measure.is(Measures.OUTAGE) && outage != null && !isMean(measure)
                ? outage.length
                : number;
    }

    public boolean isMean(Subject measure) {
        return runs > 1
                && !Double.isNaN(numbers.getOrDefault(measure, Amount.NONE).low());
    }

    public List<Subject> promises(Predicate<Verdicts> wanted) {
        return promises.keySet().stream()
                .filter(subject -> wanted.test(Objects.requireNonNull(promises.get(subject))))
                .toList();
    }

    /** Whether this outcome has the error that the subject names; unknown for a cost. */
    public Status status(Subject subject) {
        Verdicts verdicts = promises.get(subject);
        if (verdicts != null || !subject.countsErrors() || !number(subject).exists()) {
            return verdicts == null ? Status.UNKNOWN : verdicts.status();
        }
        return number(subject).value() == 0 ? Status.VALID : Status.INVALID;
    }

    /** A score on a subject, where lower is better. An unknown or inexact result scores badly. */
    public double cost(Subject subject) {
        Verdicts verdicts = promises.get(subject);
        Amount number = number(subject);
        if (subject.is(Overall.OUTCOME, Overall.PROMISES)) {
            return harms.size();
        } else if (verdicts != null) {
            return verdicts.kept() ? 0 : 1 + verdicts.violated;
        } else if (!number.isExact()) {
            return Double.MAX_VALUE;
        }
        boolean moreIsBetter = subject instanceof Measure measure && measure.moreIsBetter();
        return moreIsBetter ? -number.value() : Math.abs(number.value());
    }
}
