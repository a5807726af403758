package dev.anachron.picture.view.chart.latency;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.measure.Percentile;
import dev.anachron.picture.view.chart.Durations;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;
import dev.anachron.scenario.Expectation;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The latency that a scenario is about. Like its expectation, it counts only answered operations. */
record ExpectedLatency(OperationLatency measure) {
    private static final List<String> OUTAGES = List.of("unavailable-for", "availability");

    /** The first one that the variant expects. */
    static Optional<ExpectedLatency> of(Judged judged) {
        return first(subjects(judged)).filter(one -> one.isIn(judged));
    }

    /** The one that the author names as the subject, or else the first that a variant expects. */
    static Optional<ExpectedLatency> of(Report report) {
        return first(Stream.concat(
                Stream.of(report.scenario().told().about()),
                report.variants().stream().flatMap(ExpectedLatency::subjects)));
    }

    private static Stream<String> subjects(Judged judged) {
        return judged.variant().expectations().stream().map(Expectation::subject);
    }

    /** Empty if an outage is named first. */
    private static Optional<ExpectedLatency> first(Stream<String> subjects) {
        return subjects.filter(name -> OUTAGES.contains(name) || named(name).isPresent())
                .findFirst()
                .flatMap(ExpectedLatency::named);
    }

    private static Optional<ExpectedLatency> named(String name) {
        return OperationLatency.ALL.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .map(one -> new ExpectedLatency((OperationLatency) one));
    }

    /** The operations of the run that it is about. */
    Stream<Latencies> kinds(Judged judged) {
        return Latencies.of(judged).stream()
                .filter(one -> one.kind() != OperationKind.LOCK
                        && (one.kind() == OperationKind.READ) == measure.reads());
    }

    /** {@code The write p99 is 94.7 ms}. */
    String title(Judged judged) {
        return subject(List.of(judged)) + " is " + text(judged);
    }

    /** The slowest and the fastest variant; empty unless two have this latency. */
    Optional<String> comparison(List<Judged> all) {
        List<Judged> variants = all.stream().filter(this::isIn).toList();
        if (variants.size() < 2) {
            return Optional.empty();
        }
        Judged slowest = Collections.max(variants, Comparator.comparingDouble(this::millis));
        Judged fastest = Collections.min(variants, Comparator.comparingDouble(this::millis));
        String where = text(slowest).equals(text(fastest))
                ? Counts.of(variants.size(), "variant")
                : slowest.variant().name() + " and " + text(fastest) + " in "
                        + fastest.variant().name();
        return Optional.of(subject(variants) + " is " + text(slowest) + " in " + where);
    }

    /** Charts rank operations without an answer, too, so a title must say that it does not. */
    private String subject(List<Judged> variants) {
        List<Latencies> kinds = variants.stream().flatMap(this::kinds).toList();
        OperationKind kind = kinds.get(0).kind();
        return kinds.stream().allMatch(one -> one.unanswered().isEmpty())
                ? "The " + kind.noun() + " " + statistic()
                : "The " + statistic() + " of answered " + kind.plural();
    }

    private String statistic() {
        Percentile percentile = measure.percentile();
        if (percentile == null) {
            return "mean";
        }
        return switch (percentile.perMille()) {
            case 500 -> "median";
            case 1000 -> "maximum";
            default -> "p" + Digits.plain(percentile.perMille() / 10.0, 1);
        };
    }

    /** Whether the measure covers exactly one kind of the chart. */
    private boolean isIn(Judged judged) {
        return kinds(judged).count() == 1 && !Double.isNaN(millis(judged));
    }

    private double millis(Judged judged) {
        return measure.measure(judged.dossier());
    }

    private String text(Judged judged) {
        return Durations.text(Math.round(millis(judged) * SimTime.MILLI));
    }
}
