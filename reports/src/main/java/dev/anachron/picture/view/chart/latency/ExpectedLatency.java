package dev.anachron.picture.view.chart.latency;

import dev.anachron.base.Counts;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.measure.Percentile;
import dev.anachron.check.measure.ShownLatency;
import dev.anachron.check.requests.OperationKind;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;
import dev.anachron.scenario.Expectation;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The latency that a scenario is about.  */
record ExpectedLatency(String name, OperationLatency measure) {
    private static final List<String> OUTAGES = List.of("unavailable-for", "availability");

    /** The one that the author names, or else the first that the variant expects. */
    static Optional<ExpectedLatency> of(Judged judged) {
        return first(Stream.concat(
                        Stream.of(judged.variant().setup().measuring().about()), subjects(judged)))
                .filter(one -> one.isIn(judged));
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
        return OperationLatency.named(name).map(one -> new ExpectedLatency(name, one));
    }

    /** Whether it is about the slowest operations. */
    boolean isTail() {
        Percentile percentile = measure.percentile();
        return percentile != null && percentile.perMille() > Percentile.P50.perMille();
    }

    /** The operations of the run that it is about. */
    Stream<RequestAccount> kinds(Judged judged) {
        return RequestAccount.of(judged.dossier()).stream().filter(one -> covers(one.kind()));
    }

    boolean covers(OperationKind kind) {
        return kind != OperationKind.LOCK && (kind == OperationKind.READ) == measure.reads();
    }

    /** {@code The write p99 is 94.7 ms}. */
    String title(Judged judged) {
        return subject(List.of(judged)) + " is " + text(judged)
                + shown(judged)
                        .withSkipped()
                        .map(due -> ", or " + due.text() + " with skipped requests")
                        .orElse("");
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

    /** Only a mean leaves out the operations without an answer. */
    private String subject(List<Judged> variants) {
        OperationKind kind = kinds(variants.get(0)).findFirst().orElseThrow().kind();
        boolean partial = measure.percentile() == null
                && variants.stream()
                        .anyMatch(one -> shown(one).account().losses().isPresent());
        return (partial
                        ? "The mean of answered " + kind.plural()
                        : "The " + kind.noun() + " " + shown(variants.get(0)).statistic())
                + SelectedMeasure.suffix(name);
    }

    private ShownLatency shown(Judged judged) {
        return ShownLatency.of(name, judged.dossier()).orElseThrow();
    }

    /** Whether the measure covers exactly one kind of the chart. */
    private boolean isIn(Judged judged) {
        return kinds(judged).count() == 1
                && ShownLatency.of(name, judged.dossier()).isPresent();
    }

    private double millis(Judged judged) {
        return shown(judged).value().over()
                ? Double.POSITIVE_INFINITY
                : shown(judged).value().millis();
    }

    private String text(Judged judged) {
        return shown(judged).value().text();
    }
}
