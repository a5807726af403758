package dev.anachron.sweep;

import dev.anachron.base.SimTime;
import dev.anachron.check.FailureCount;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.comparison.Amount;
import dev.anachron.comparison.ComparisonTable;
import dev.anachron.comparison.Outcome;
import dev.anachron.comparison.Outcome.Verdicts;
import dev.anachron.comparison.Phase;
import dev.anachron.comparison.PooledRuns;
import dev.anachron.comparison.ResultTables;
import dev.anachron.comparison.Row;
import dev.anachron.comparison.Row.Requests;
import dev.anachron.comparison.Row.Setting;
import dev.anachron.report.harm.NamedHarms;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Makes the two tables of a sweep: one with the counts and latencies of requests, and one with each
 * setting's promises, measures and harms.
 */
record SweepTables(List<Tally> tallies, Curves curves) {
    /** The counts of errors that are a harm whatever the workload. */
    private static final List<Subject> ERRORS =
            List.of(Measures.LOST_WRITES, Measures.LOST_UPDATES, Measures.STALE_READS);

    static ResultTables of(List<Tally> tallies, Curves curves) {
        return new SweepTables(tallies, curves).tables();
    }

    private ResultTables tables() {
        List<Factor> factors = curves.answer().variables().axisLast();
        Map<Tally, Integer> indexes = new HashMap<>();
        tallies.forEach(tally -> indexes.put(tally, indexes.size()));
        Map<Setting, PooledRuns> settings = new LinkedHashMap<>();
        // Line by line of the curves, so that the setting on the axis changes from row to row.
        curves.answer().lines().values().stream()
                .flatMap(List::stream)
                .map(Estimate::tally)
                .forEach(tally -> settings.put(
                        new Setting(
                                Objects.requireNonNull(indexes.get(tally)),
                                tally.cell().variant(),
                                factors.stream()
                                        .map(factor -> factor.value(tally.cell()))
                                        .toList()),
                        tally.requests()));
        ComparisonTable requests = ComparisonTable.of(
                factors.stream().map(Factor::words).toList(),
                settings,
                tallies.getFirst().runs());
        boolean isAsked = !curves.answer().variables().about().is(Subject.NONE)
                || tallies.stream()
                        .anyMatch(tally -> !tally.cell().expectations().isEmpty());
        List<Subject> asked = askedSubjects(isAsked);
        return new ResultTables(
                tallies.stream().allMatch(Tally::isPooled)
                        ? requests
                        : requests.withMeans(settings.keySet().stream()
                                .flatMap(this::meanRows)
                                .toList()),
                settings.keySet().stream()
                        .map(setting -> outcome(setting, asked))
                        .toList(),
                asked,
                isAsked);
    }

    /**
     * As in a run, a question without a subject is about the gravest harm, or else about outages,
     * or else about a cost.
     */
    private List<Subject> askedSubjects(boolean isAsked) {
        Stream<Subject> harms = tallies.stream()
                .flatMap(tally -> harms(tally).stream().limit(1))
                .sorted(Comparator.comparing(subject -> subject.is(Measures.OUTAGE)));
        List<Subject> harm = harms.limit(isAsked ? 0 : 1).toList();
        boolean expectsAvailability = tallies.stream()
                .flatMap(tally -> tally.cell().expectations().stream())
                .anyMatch(expected -> expected.subject().is(Measures.AVAILABILITY));
        return Stream.of(
                        harm.stream(),
                        curves.asked().stream()
                                .skip(harm.size())
                                .map(curve -> curve.quantity().subject()),
                        Stream.<Subject>of(Measures.AVAILABILITY).filter(_ -> expectsAvailability))
                .flatMap(some -> some)
                .distinct()
                .toList();
    }

    private static List<Subject> harms(Tally tally) {
        Outcome.Unserved outage = tally.outage();
        return NamedHarms.of(
                ERRORS.stream().filter(subject -> tally.mean(subject) > 0).toList(),
                tally.violated().keySet(),
                outage != null && outage.length().value() >= SimTime.toMillis(SimTime.SECOND));
    }

    private Outcome outcome(Setting setting, List<Subject> asked) {
        Tally tally = tallies.get(setting.index());
        Map<Subject, Verdicts> promises = new TreeMap<>(Subject.BY_KEY);
        Stream.of(tally.violated().keySet(), tally.undecided().keySet(), tally.held())
                .flatMap(Collection::stream)
                .forEach(subject -> promises.put(
                        subject,
                        new Verdicts(
                                tally.violated(subject).count(),
                                tally.undecided()
                                        .getOrDefault(subject, new Tally.Seeds())
                                        .count(),
                                true)));
        asked.stream()
                .filter(subject -> Quantity.of(subject).isChance() && tally.ended() > 0)
                .forEach(subject -> promises.putIfAbsent(subject, new Verdicts(0, 0, false)));
        Map<Subject, Amount> numbers = new HashMap<>();
        Stream.of(
                        asked,
                        Outcome.USUAL,
                        List.<Subject>of(
                                Measures.STALE_READS, Measures.STALE_SHARE, Measures.STALENESS_MAX))
                .flatMap(List::stream)
                .filter(subject -> !Quantity.of(subject).isChance())
                .filter(subject -> !subject.is(Measures.LOST_WRITES)
                        || asked.contains(subject)
                        || tally.tested(Promise.DURABILITY)
                        || tally.mean(subject) > 0)
                .forEach(subject -> numbers.put(subject, number(subject, setting)));
        return new Outcome(setting, tally.ended(), promises, numbers, harms(tally), tally.outage());
    }

    private Amount number(Subject measure, Setting setting) {
        Tally tally = tallies.get(setting.index());
        return curves.all().containsKey(measure)
                ? curves.estimate(measure, setting.index()).amount()
                : tally.total(measure)
                        .orElse(Amount.of(
                                tally.mean(measure), Quantity.of(measure).unit()));
    }

    /**
     * A setting's rows from the means of its runs, for stored sweeps without single requests. Lost
     * writes are known only for all clients together.
     */
    private Stream<Row> meanRows(Setting setting) {
        Tally tally = tallies.get(setting.index());
        double lost = number(Measures.LOST_WRITES, setting).value();
        boolean oneGroup = tally.clients().equals(List.of(""));
        List<Row> rows = new ArrayList<>();
        for (String clients : tally.clients()) {
            Function<Measure, Estimate> estimateOf = measure ->
                    curves.estimate(Measures.selected(measure, clients), setting.index());
            Row.Stale stale = new Row.Stale(
                    estimateOf.apply(Measures.STALE_SHARE).amount().value(),
                    Double.NaN,
                    estimateOf.apply(Measures.STALENESS_MAX).most());
            Requests reads = requests(
                    tally.failures(true, clients),
                    estimateOf.apply(Measures.READ_P50),
                    estimateOf.apply(Measures.READ_P99));
            Requests writes = requests(
                    tally.failures(false, clients),
                    estimateOf.apply(Measures.WRITE_P50),
                    estimateOf.apply(Measures.WRITE_P99));
            if (reads.median().exists()
                    || writes.median().exists()
                    || reads.count() + writes.count() > 0) {
                rows.add(new Row(
                        setting,
                        clients,
                        Phase.ALL,
                        tally.ended(),
                        reads,
                        writes,
                        Requests.NONE,
                        stale,
                        0,
                        0,
                        oneGroup ? lost : Double.NaN));
            }
        }
        if (!oneGroup && lost > 0) {
            Requests none = Requests.NONE;
            Row.Stale unknown = new Row.Stale(Double.NaN, Double.NaN, Double.NaN);
            long runs = tally.ended();
            rows.add(new Row(setting, "", Phase.ALL, runs, none, none, none, unknown, 0, 0, lost));
        }
        return rows.stream();
    }

    private static Requests requests(FailureCount failures, Estimate median, Estimate p99) {
        return new Requests(
                failures.all(),
                failures.all() == 0 ? Double.NaN : 100 * (1 - failures.share()),
                latency(median.amount()),
                p99.lacksP99() ? Amount.NONE : latency(p99.amount()));
    }

    private static Amount latency(Amount mean) {
        return Double.isFinite(mean.value())
                ? Amount.millis(mean.value(), mean.atLeast())
                : Amount.NONE;
    }
}
