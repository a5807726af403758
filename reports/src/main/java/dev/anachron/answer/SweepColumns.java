package dev.anachron.answer;

import dev.anachron.answer.Table.Cell;
import dev.anachron.answer.Table.Column;
import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.check.measure.Elections;
import dev.anachron.check.words.MeasureSentences;
import dev.anachron.check.words.MeasureWords;
import dev.anachron.picture.view.sweep.Amounts;
import dev.anachron.report.LoadNotices;
import dev.anachron.sweep.Curve;
import dev.anachron.sweep.Estimate;
import dev.anachron.sweep.Quantity;
import dev.anachron.sweep.Spread;
import dev.anachron.sweep.Summary;
import dev.anachron.sweep.TableNumbers;
import dev.anachron.sweep.Tally;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The columns of a sweep's table that concern a whole setting.
 *
 * @param order the indexes of the settings in the order of their rows
 */
record SweepColumns(Summary summary, List<Integer> order) {
    private static final int PROMISES_AT_MOST = 3;
    private static final double NOTABLY_SKIPPED = 0.1;
    private static final double OFTEN_SKIPPED = 0.25;
    private static final double SATURATED_PERCENT = 95;

    List<Tally> tallies() {
        return order.stream().map(summary.tallies()::get).toList();
    }

    /** Without {@code about}, the first curve is only a choice for the chart. */
    private List<Curve> asked() {
        return summary.curves().asked().stream()
                .filter(one -> isAsked(one.quantity()))
                .toList();
    }

    private boolean isAsked(Quantity quantity) {
        return quantity.name().equals(summary.variables().about())
                || summary.variables().also().contains(quantity.name())
                || (!quantity.isChance()
                        && summary.tallies().stream()
                                .flatMap(one -> one.cell().expectations().stream())
                                .anyMatch(one -> one.written().subject().equals(quantity.name())));
    }

    void addAsked(OutcomeTable table, List<String> notes) {
        asked().forEach(curve ->
                add(table, curve.quantity().label(), curve, SweepColumns::withInterval));
        if (summary.seeds() > 1) {
            notes.add("Numbers are means of " + Counts.grouped(summary.seeds(), "seed")
                    + (asked().isEmpty() ? "." : ", with 95 % intervals in brackets."));
        }
        asked().stream()
                .flatMap(curve -> tooFewSamples(curve.quantity()).stream())
                .findFirst()
                .ifPresent(notes::add);
    }

    /** A mean of maxima hides a rare one, so the largest gets a column if it is far above the mean in any setting. */
    private void addLargest(OutcomeTable table, String heading, String measure) {
        Function<Tally, Optional<Spread>> spread = tally ->
                Optional.ofNullable(tally.measures().get(measure)).filter(one -> one.most() > 0);
        if (any(tally ->
                spread.apply(tally).filter(one -> one.most() > 2 * one.mean()).isPresent())) {
            add(
                    table,
                    Column.number(heading),
                    tally -> spread.apply(tally)
                            .map(one -> (tally.lowerBounds(measure) > 0 ? "at least " : "")
                                    + MeasureSentences.number(one.most(), "ms"))
                            .orElse(""));
        }
    }

    private Optional<String> tooFewSamples(Quantity quantity) {
        return quantity.latency()
                .flatMap(one -> Optional.ofNullable(one.percentile()))
                .filter(percentile -> summary.tallies().stream()
                        .anyMatch(tally -> tally.failures(quantity).all()
                                < percentile.fewestSamples() * tally.ended()))
                .map(percentile -> "The " + quantity.label() + " is uncertain: it needs "
                        + Digits.grouped(percentile.fewestSamples()) + " requests per run.");
    }

    void addNumbers(OutcomeTable table) {
        for (String name : TableNumbers.OF_SETTINGS) {
            Curve curve = summary.curves().ofTable(name, "");
            if (asked().stream().noneMatch(one -> one.quantity().name().equals(name))
                    && (name.equals("availability")
                            ? curve.means().getCount() > 0
                            : curve.means().getMax() > 0)) {
                add(table, MeasureWords.label(name), curve, SweepColumns::mean);
            }
        }
        addLargest(table, "longest outage of any run", "unavailable-for");
        addLargest(table, "oldest read of any run", "staleness.max");
        if (any(one -> one.tableMean(Elections.LEADER_CHANGES) > 0)) {
            add(
                    table,
                    Column.number(MeasureWords.label(Elections.LEADER_CHANGES)),
                    one -> Double.isNaN(one.tableMean(Elections.LEADER_CHANGES))
                            ? ""
                            : Amounts.count(one.tableMean(Elections.LEADER_CHANGES)));
        }
        // A client that skips requests flatters their latency, and does not put its load on the
        // store.
        boolean ofLoad = asked().stream()
                .anyMatch(one -> LoadNotices.isOfLoad(one.quantity().name()));
        if (any(one -> skipped(one) >= (ofLoad ? NOTABLY_SKIPPED : OFTEN_SKIPPED))) {
            add(table, Column.number("requests skipped"), one -> percent(skipped(one)));
        }
        // A queue may stop growing although its node is saturated.
        for (String part : List.of("disk", "processor")) {
            String measure = "utilisation." + part;
            if (any(one ->
                    one.mean(measure) >= SATURATED_PERCENT && one.overloaded() < one.runs())) {
                add(
                        table,
                        Column.number("busiest " + part),
                        one -> Double.isNaN(one.mean(measure))
                                ? ""
                                : percent(one.mean(measure) / 100));
            }
        }
        add(table, Column.number("overloaded"), one -> inRuns(one.overloaded(), one.runs()));
        add(
                table,
                Column.number("little was tested"),
                one -> one.mean("requests.answered") == 0
                        ? ""
                        : inRuns(one.vacuous().count(), one.runs()));
        add(
                table,
                Column.number("did not finish"),
                one -> inRuns(one.runs() - one.ended(), one.runs()));
    }

    private static double skipped(Tally tally) {
        return tally.mean("requests.skipped") / tally.mean("requests.offered");
    }

    void addPromises(OutcomeTable table) {
        table.add(
                Column.words("broke"),
                tallies().stream()
                        .map(one -> new Cell(broken(one), !one.violated().isEmpty()))
                        .toList());
        List<String> telling = Stream.of(
                        Stream.of(MeasureWords.toldBy(summary.variables().about())),
                        summary.tallies().stream()
                                .flatMap(one -> one.mainlyBroken().keySet().stream()),
                        PromiseColumns.USUAL.stream())
                .flatMap(names -> names)
                .distinct()
                .toList();
        add(
                table,
                Column.words("kept in these runs"),
                one -> telling.stream()
                        .filter(one.held()::contains)
                        .findFirst()
                        .map(name -> PromiseColumns.withLinearizable(
                                name, one.held().contains(PromiseColumns.LINEARIZABLE)))
                        .orElse(""));
        add(
                table,
                Column.words("undecided"),
                one -> Stream.concat(telling.stream(), one.undecided().keySet().stream())
                        .flatMap(name -> Stream.ofNullable(one.undecided().get(name))
                                .map(seeds -> name + " " + inRuns(seeds.count(), one.ended())))
                        .findFirst()
                        .orElse(""));
    }

    /** Promises that broke equally often are named together. */
    private String broken(Tally tally) {
        String asked = MeasureWords.toldBy(summary.curves().answer().quantity().name());
        Map<Long, String> byCount = new LinkedHashMap<>();
        Stream<String> namedElsewhere = Stream.of(PromiseColumns.LINEARIZABLE)
                .filter(name -> tally.violated().containsKey(name)
                        && any(one -> one.mainlyBroken().containsKey(name)));
        Stream.concat(tally.mainlyBroken().keySet().stream(), namedElsewhere)
                .distinct()
                .sorted(Comparator.comparing(name -> !name.equals(asked)))
                .limit(PROMISES_AT_MOST)
                .forEach(name -> byCount.merge(
                        tally.violated(name).count(), name, (some, next) -> some + ", " + next));
        return byCount.entrySet().stream()
                .map(same -> same.getValue() + " " + inRuns(same.getKey(), tally.ended()))
                .collect(Collectors.joining("; "));
    }

    private boolean any(Predicate<Tally> test) {
        return summary.tallies().stream().anyMatch(test);
    }

    private void add(OutcomeTable table, Column column, Function<Tally, String> text) {
        table.add(column, tallies().stream().map(text).map(Cell::of).toList());
    }

    private void add(
            OutcomeTable table, String heading, Curve curve, Function<Estimate, Cell> cell) {
        table.add(
                Column.number(heading),
                order.stream().map(curve.estimates()::get).map(cell).toList());
    }

    /** The text is empty for no run. */
    static String inRuns(long count, long runs) {
        return count == 0
                ? ""
                : "in " + Digits.grouped(count) + " of " + Counts.grouped(runs, "run");
    }

    static String percent(double share) {
        return MeasureSentences.number(100 * share, "%");
    }

    static Cell mean(Estimate estimate) {
        Quantity quantity = estimate.quantity();
        return new Cell(
                Amounts.mean(estimate),
                quantity.isChance()
                        ? estimate.mean() > 0
                        : NumberColumns.isHarm(quantity.name(), estimate.mean()));
    }

    private static Cell withInterval(Estimate estimate) {
        Cell mean = mean(estimate);
        Quantity quantity = estimate.quantity();
        List<String> remarks = new ArrayList<>();
        if (estimate.hasInterval() && !estimate.result().isAbsent()) {
            remarks.add(Amounts.text(quantity, estimate.low())
                    + (estimate.lowerBounds() > 0
                            ? " or more"
                            : " to " + Amounts.text(quantity, estimate.high())));
        }
        if (Double.isInfinite(estimate.mean())) {
            remarks.add(inRuns(estimate.lowerBounds(), estimate.measured()));
        } else if (estimate.measured() > 0
                && estimate.measured() < estimate.tally().ended()) {
            remarks.add(inRuns(estimate.measured(), estimate.tally().ended()));
        }
        return remarks.isEmpty()
                ? mean
                : new Cell(mean.text() + " (" + String.join(", ", remarks) + ")", mean.harm());
    }
}
