package dev.anachron.answer;

import dev.anachron.base.Counts;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.measure.Percentile;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.words.MeasureSentences;
import dev.anachron.comparison.Amount;
import dev.anachron.comparison.Outcome;
import dev.anachron.comparison.ResultTables;
import dev.anachron.report.text.Texts;
import dev.anachron.subject.Subject;
import dev.anachron.sweep.Quantity;
import dev.anachron.sweep.Summary;
import dev.anachron.sweep.Tally;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Writes the answer of a sweep by describing a few of its settings: the failing or costliest one,
 * or the ends of a line, and a rival for contrast. A line is the settings that differ only in the
 * value on the chart's axis. No cause is named, since a sweep has no stories.
 */
record SweepFacts(Summary summary) {
    /** A setting that beats another by a smaller share may owe that to its seeds. */
    private static final double CLEAR_GAIN = 0.1;

    /** The answer; empty if no run finished, or if nothing was asked or measured. */
    String text() {
        ResultTables tables = summary.tables();
        List<Outcome> ran =
                tables.outcomes().stream().filter(outcome -> outcome.runs() > 0).toList();
        List<Outcome> measured = ran.stream().filter(this::hasValue).toList();
        List<Outcome> all = measured.isEmpty() && tables.isAsked() ? ran : measured;
        if (all.isEmpty()) {
            return "";
        }
        List<Outcome> described = new ArrayList<>();
        Optional<Outcome> failing = all.stream().filter(this::fails).findFirst();
        if (summary.variables().axis().isPresent()) {
            Outcome onLine = failing.orElse(all.getFirst());
            described.addAll(notableOnLine(
                    all.stream().filter(outcome -> isOnLine(outcome, onLine)).toList()));
        } else {
            described.add(failing.orElseGet(() -> Collections.max(
                    all, Comparator.comparingDouble(outcome -> outcome.cost(tables.subject())))));
        }
        Outcome last = described.getLast();
        tables.contrast(all.stream().filter(outcome -> areRivals(outcome, last)).toList(), last)
                .ifPresent(described::add);
        List<String> sentences = new ArrayList<>();
        Outcome previous = described.getFirst();
        for (Outcome outcome : new LinkedHashSet<>(described)) {
            // As in a run, the costliest setting gets its extra cost relative to the contrasting
            // one.
            boolean costliest = outcome.equals(previous)
                    && summary.variables().axis().isEmpty()
                    && outcome.status(tables.subject()) == Status.UNKNOWN;
            sentences.addAll(words(outcome, previous, costliest ? described.getLast() : previous)
                    .sentences(SettingNames.opening(tables, outcome.setting())));
            previous = outcome;
        }
        return sentences.stream().map(Texts::sentence).collect(Collectors.joining(" "));
    }

    /**
     * The settings at both ends of a line, which an overload ends early. A setting in between is
     * added if only it fails, or if it is clearly the best.
     */
    private List<Outcome> notableOnLine(List<Outcome> line) {
        ToDoubleFunction<Outcome> cost =
                outcome -> outcome.cost(summary.tables().subject());
        Outcome first = line.getFirst();
        Outcome last =
                line.stream().skip(1).filter(this::isOverloaded).findFirst().orElse(line.getLast());
        Optional<Outcome> failing = line.stream().filter(this::fails).findFirst();
        if (failing.isPresent() && !fails(first) && !fails(last)) {
            return List.of(first, failing.get(), last);
        }
        Outcome best = Collections.min(
                line.subList(0, line.indexOf(last) + 1), Comparator.comparingDouble(cost));
        double least = cost.applyAsDouble(best);
        double gain = Math.min(cost.applyAsDouble(first), cost.applyAsDouble(last)) - least;
        return gain > CLEAR_GAIN * Math.abs(least)
                ? List.of(first, best, last)
                : List.of(first, last);
    }

    /**
     * Whether two settings may be contrasted: variants at the same values or, without variants,
     * settings at the same place on the axis.
     */
    private boolean areRivals(Outcome outcome, Outcome other) {
        List<String> values = outcome.setting().values();
        return summary.table().namesVariants()
                ? values.equals(other.setting().values())
                : summary.variables().axis().isEmpty()
                        || values.getLast().equals(other.setting().values().getLast());
    }

    private static boolean isOnLine(Outcome outcome, Outcome other) {
        int axisIndex = outcome.setting().values().size() - 1;
        return outcome.setting().variant().equals(other.setting().variant())
                && outcome.setting()
                        .values()
                        .subList(0, axisIndex)
                        .equals(other.setting().values().subList(0, axisIndex));
    }

    /** A setting whose requests all failed has no number, and must still be worded. */
    private boolean hasValue(Outcome outcome) {
        Subject subject = summary.tables().subject();
        return outcome.promises().containsKey(subject)
                || !outcome.number(subject).text().isEmpty()
                || tally(outcome).failures(Quantity.of(subject)).failed() > 0;
    }

    private boolean fails(Outcome outcome) {
        return outcome.status(summary.tables().subject()) == Status.INVALID;
    }

    private boolean isOverloaded(Outcome outcome) {
        return tally(outcome).overloaded() > 0;
    }

    private Tally tally(Outcome outcome) {
        return summary.tallies().get(outcome.setting().index());
    }

    private VariantWords words(Outcome outcome, Outcome previous, Outcome cheaper) {
        Subject subject = summary.tables().subject();
        Prices prices = Prices.of(summary.tables(), outcome.setting(), cheaper.setting());
        Status status = outcome.status(subject);
        String harm = VariantWords.otherHarm(outcome.harmsBeyond(previous), subject, status, prices)
                .map(other -> clause(outcome, other))
                .orElse("");
        boolean good = !isOverloaded(outcome)
                && (status == Status.VALID || outcome.cost(subject) < previous.cost(subject));
        return new VariantWords(resultClauses(outcome, subject), "", harm, prices, good);
    }

    /**
     * The clauses on a setting's result. The winners take the place of the number of elections,
     * which also counts those before the first fault.
     */
    private List<String> resultClauses(Outcome outcome, Subject subject) {
        Tally tally = tally(outcome);
        String value = clause(outcome, subject)
                + (isOverloaded(outcome)
                        ? ", and nodes were overloaded"
                                + outcome.inRuns(tally.overloaded(), " runs")
                        : "");
        if (!tally.hasOnlyElections()) {
            return List.of(value);
        }
        String won = "the election " + (tally.omitsEarlyElections() ? "after the first fault " : "")
                + "was won by " + SweepTable.winners(tally);
        return subject.is(Measures.ELECTIONS) ? List.of(won) : List.of(won, value);
    }

    private String clause(Outcome outcome, Subject subject) {
        Outcome.Verdicts verdicts = outcome.promises().get(subject);
        Amount number = outcome.number(subject);
        if (verdicts != null) {
            return ResultSentences.verdict(subject, verdicts.status(), verdicts.tested())
                    + outcome.inRuns(verdicts.runs(), " runs");
        } else if (subject.is(Measures.OUTAGE)
                && outcome.outage() != null
                && !outcome.isMean(subject)) {
            return ResultSentences.outage(outcome.outage());
        }
        if (!number.exists() || !(subject instanceof Measure measure)) {
            return (number.mark() == Amount.Mark.REFUSED
                            ? "requests were refused, so there is no "
                            : "no run measured the ")
                    + subject.label();
        }
        String text = MeasureSentences.withAmount(measure, number.value(), number.words());
        if (number.value() == 0) {
            return text;
        }
        text += basis(outcome, subject);
        Amount age = outcome.number(Measures.STALENESS_MAX);
        if (!subject.is(Measures.STALE_READS) || !age.exists()) {
            return text;
        }
        boolean hasShare = outcome.number(Measures.STALE_SHARE).exists();
        return (hasShare ? clause(outcome, Measures.STALE_SHARE) : text) + ", by up to "
                + age.text();
    }

    /**
     * A suffix that says what a number is based on, such as "(mean of 20 runs)"; empty if it cannot
     * be misread.
     */
    private String basis(Outcome outcome, Subject measure) {
        String runs = Counts.grouped(outcome.runs(), "run");
        long requests = tally(outcome).failures(Quantity.of(measure)).all();
        if (outcome.isMean(measure)) {
            return " (mean of " + runs + ")";
        } else if (outcome.runs() > 1 && measure.countsErrors()) {
            return " in " + runs;
        }
        return OperationLatency.of(measure)
                .filter(latency -> latency.countsAllSent() && requests > 0)
                .map(OperationLatency::percentile)
                .filter(percentile -> !percentile.equals(Percentile.MAX)
                        && !Quantiles.exists(percentile.perMille() / 10.0, (double) requests))
                .map(_ -> " (the slowest of only " + Counts.grouped(requests, "request") + ")")
                .orElse("");
    }
}
