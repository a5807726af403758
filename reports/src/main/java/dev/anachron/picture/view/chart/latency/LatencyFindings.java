package dev.anachron.picture.view.chart.latency;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.Enumerations;
import dev.anachron.check.requests.OperationKind;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.requests.Quantiles.Sample;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.picture.view.chart.Durations;
import dev.anachron.picture.view.chart.OutageTitle;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.picture.view.chart.TitleWords;
import dev.anachron.report.Judged;
import dev.anachron.report.LoadNotices;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The titles and subtitles of the latency charts of one variant. */
final class LatencyFindings {
    private static final String NOTHING = "No client asked for anything";

    /** A title mentions failures from one in this many operations on. */
    private static final int ONE_FAILURE_IN = 20;

    private final Judged judged;
    private final Run run;
    private final List<RequestAccount> kinds;

    LatencyFindings(Judged judged, List<RequestAccount> kinds) {
        this.judged = judged;
        this.run = judged.run();
        this.kinds = kinds;
    }

    /** The expected number, or else the outage, or else the gravest thing that the chart over time shows. */
    String overTime() {
        if (kinds.isEmpty()) {
            return NOTHING;
        }
        return ExpectedLatency.of(judged)
                .map(this::withSlowdown)
                .or(() -> OutageTitle.of(judged))
                .orElseGet(this::gravest);
    }

    private String withSlowdown(ExpectedLatency expected) {
        return expected.title(judged)
                + expected.kinds(judged)
                        .findFirst()
                        .flatMap(this::medians)
                        .filter(Medians::isSlowdown)
                        .map(both -> ";" + duringFaults() + " the median rose to "
                                + both.during().text())
                        .orElse("");
    }

    private String gravest() {
        if (kinds.stream().anyMatch(this::lacksAnswers)) {
            return when(RequestAccount::unanswered, RequestAccount.fate(kinds.stream()));
        }
        if (kinds.stream()
                .anyMatch(one -> (long) ONE_FAILURE_IN * one.refused().size()
                        >= one.sent().count())) {
            return when(RequestAccount::refused, "failed");
        }
        if (measured().findAny().isPresent() && measured().allMatch(this::isUnmoved)) {
            return "Medians hardly changed" + duringFaults() + ": "
                    + each("", ", ", OperationKind::noun, " ", Quantiles::median);
        }
        return Stream.concat(
                        measured().flatMap(one -> slowdown(one).stream()),
                        measured().flatMap(one -> spike(one).stream()))
                .findFirst()
                .orElseGet(this::typical);
    }

    private String typical() {
        return each(
                "The median ", ", the median ", OperationKind::noun, " took ", Quantiles::median);
    }

    /** A rare time-out that no fault explains is left to the subtitle. */
    private boolean lacksAnswers(RequestAccount one) {
        List<Operation> later = one.unanswered().stream().toList();
        return later.stream().anyMatch(this::disturbed)
                || 100L * later.size() > one.sent().count();
    }

    /** The expected number, or else the tail of the distribution. */
    String distribution() {
        return ExpectedLatency.of(judged)
                .map(expected -> expected.title(judged))
                .orElseGet(this::tail);
    }

    private String tail() {
        Optional<RequestAccount> worst = measured()
                .filter(one -> one.sent().max().over())
                .max(Comparator.comparingDouble(one -> one.sent().percentOver()));
        if (worst.isPresent()) {
            RequestAccount one = worst.get();
            return TitleWords.percent(one.sent().percentOver()) + " of "
                    + one.kind().plural() + " "
                    + one.fate()
                    + (one.omissionHidesOutage()
                            ? ", or " + TitleWords.percent(one.due().percentOver())
                                    + " counting those never sent"
                            : "");
        }
        if (measured().findAny().isEmpty()) {
            return kinds.isEmpty() ? NOTHING : "Every operation failed";
        }
        boolean few = measured().anyMatch(one -> one.sent().count() < 100);

        if (few) {
            return each(
                    "The slowest ",
                    ", the slowest ",
                    OperationKind::noun,
                    " took ",
                    Quantiles::max);
        }
        return each(
                "99% of ", ", 99% of ", OperationKind::plural, " took at most ", Quantiles::p99);
    }

    /** The operations that were counted, and what waiting clients left out. */
    List<String> details() {
        if (kinds.isEmpty()) {
            return List.of();
        }
        List<String> troubles = new ArrayList<>();
        add(troubles, RequestAccount::timedOut, " timed out");
        add(troubles, RequestAccount::abandoned, " got no answer");
        add(troubles, RequestAccount::refused, " failed");
        List<String> counts = kinds.stream()
                .map(one -> Counts.grouped(one.sent().count(), one.kind().noun()))
                .toList();
        return List.of(
                Enumerations.all(counts)
                        + LoadNotices.window(judged).map(time -> " " + time).orElse("")
                        + (troubles.isEmpty()
                                ? ", all answered."
                                : ", of which " + Enumerations.all(troubles) + "."),
                omission());
    }

    private void add(
            List<String> troubles, Function<RequestAccount, List<Operation>> which, String verb) {
        long count = kinds.stream().mapToLong(one -> which.apply(one).size()).sum();
        if (count > 0) {
            troubles.add(Digits.grouped(count) + verb);
        }
    }

    private String omission() {
        List<RequestAccount> hidden =
                kinds.stream().filter(RequestAccount::omissionMatters).toList();
        if (hidden.isEmpty()) {
            return "";
        }
        List<String> counts = hidden.stream()
                .map(one -> Counts.grouped(one.skipped(), one.kind().noun()))
                .toList();
        List<String> effects = hidden.stream()
                .map(one -> one.omissionHidesOutage()
                        ? TitleWords.percent(one.due().percentOver()) + " of "
                                + one.kind().plural() + " get no answer"
                        : "the " + one.kind().noun() + " p99 is "
                                + one.due().p99().text())
                .toList();
        return "Waiting clients never sent " + Enumerations.all(counts) + "; with those, "
                + Enumerations.all(effects) + ".";
    }

    private Stream<RequestAccount> measured() {
        return kinds.stream().filter(RequestAccount::measured);
    }

    /** {@code 13 reads and 1 write timed out during the fault}. */
    private String when(Function<RequestAccount, List<Operation>> which, String verb) {
        List<String> counts = kinds.stream()
                .filter(one -> !which.apply(one).isEmpty())
                .map(one -> Counts.grouped(which.apply(one).size(), one.kind().noun()))
                .toList();
        List<Operation> all =
                kinds.stream().flatMap(one -> which.apply(one).stream()).toList();
        String what = Enumerations.all(counts) + " " + verb;
        long disturbed = all.stream().filter(this::disturbed).count();
        if (disturbed > 0) {
            return what
                    + (disturbed == all.size() ? "" : ", " + Digits.grouped(disturbed) + " of them")
                    + duringFaults();
        }
        long[] invoked =
                all.stream().mapToLong(Operation::invokedNanos).sorted().toArray();
        String first = moment(invoked[0]);
        String last = moment(invoked[invoked.length - 1]);
        return what
                + (first.equals(last)
                        ? ", sent at " + first
                        : ", sent from " + first + " to " + last);
    }

    private boolean disturbed(Operation operation) {
        return run.faults().stream().anyMatch(fault -> fault.overlaps(operation));
    }

    private String duringFaults() {
        return OverTime.during(run.faults());
    }

    /** The medians during faults and at other times. */
    private record Medians(Sample during, Sample otherwise) {
        boolean isSlowdown() {
            return ratio() > 2;
        }

        double ratio() {
            return (double) during.nanos() / Math.max(1, otherwise.nanos());
        }
    }

    private Optional<Medians> medians(RequestAccount one) {
        List<Sample> during = new ArrayList<>();
        List<Sample> otherwise = new ArrayList<>();
        for (Operation operation : one.answered()) {
            (disturbed(operation) ? during : otherwise).add(Sample.of(operation.latencyNanos()));
        }
        return during.size() < RequestAccount.FEWEST || otherwise.size() < RequestAccount.FEWEST
                ? Optional.empty()
                : Optional.of(new Medians(
                        new Quantiles(during).median(), new Quantiles(otherwise).median()));
    }

    /** Whether faults left the median within a fifth, and caused no long wait. */
    private boolean isUnmoved(RequestAccount one) {
        return medians(one).filter(both -> Math.abs(both.ratio() - 1) <= 0.2).isPresent()
                && spike(one).isEmpty();
    }

    private Optional<String> slowdown(RequestAccount one) {
        return medians(one)
                .filter(Medians::isSlowdown)
                .map(both -> "The median " + one.kind().noun() + " took "
                        + both.during().text() + duringFaults() + ", and "
                        + both.otherwise().text() + " otherwise");
    }

    /** A single slow operation is a finding only if it met a fault. */
    private Optional<String> spike(RequestAccount one) {
        Sample median = one.sent().median();
        return one.answered().stream()
                .max(Comparator.comparingLong(Operation::latencyNanos))
                .filter(slowest ->
                        disturbed(slowest) && slowest.latencyNanos() > 10 * median.nanos())
                .map(slowest -> "The median " + one.kind().noun() + " took " + median.text()
                        + ", but one" + duringFaults() + " took "
                        + Durations.text(slowest.latencyNanos()));
    }

    /** {@code The median read took 4 ms, the median write 9 ms}. */
    private String each(
            String opening,
            String further,
            Function<OperationKind, String> noun,
            String verb,
            Function<Quantiles, Sample> which) {
        StringBuilder text = new StringBuilder();
        for (RequestAccount one : measured().toList()) {
            boolean first = text.length() == 0;
            text.append(first ? opening : further)
                    .append(noun.apply(one.kind()))
                    .append(first ? verb : " ")
                    .append(which.apply(one.sent()).text());
        }
        return text.toString();
    }

    private static String moment(long atNanos) {
        return Digits.plain(OverTime.seconds(atNanos), 2) + " s";
    }
}
