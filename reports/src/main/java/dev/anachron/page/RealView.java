package dev.anachron.page;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.Enumerations;
import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.RealBesideSimulated;
import dev.anachron.report.Judged;
import dev.anachron.report.real.Quantity;
import dev.anachron.report.real.RealComparison;
import dev.anachron.report.real.RealComparison.Variant;
import dev.anachron.report.real.RunSample;
import dev.anachron.report.text.Texts;
import dev.anachron.spi.Spelling;

import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the comparison of runs on real servers with simulated ones, for the page and the terminal:
 * the answer, the table's rows and the expectations.
 */
public final class RealView {
    public static final String UNREPEATABLE =
            "Real runs do not repeat: the same command gives other numbers, and may give other verdicts.";

    private static final int NAMES_AT_MOST = 3;
    private static final long NOTABLE_DELAY_NANOS = SimTime.millis(200);

    /** A line of the comparison. */
    public record Row(
            String name, String meaning, String real, String simulated, Badge agreement) {}

    private RealView() {}

    public static String servers(RealComparison comparison) {
        return Enumerations.all(
                comparison.variants().stream().map(Variant::server).distinct().toList());
    }

    public static String answer(RealComparison comparison) {
        List<String> withoutSuccess = names(comparison, variant -> !variant.wasServed());
        List<String> withMissedFault = names(
                comparison,
                variant -> Stream.concat(variant.real().stream(), variant.simulated().stream())
                        .anyMatch(RunSample::faultMissed));
        String text =
                withoutSuccess.size() == comparison.variants().size() ? "" : agreement(comparison);
        if (!withoutSuccess.isEmpty()) {
            text += " No real operation succeeded in " + Texts.names(withoutSuccess)
                    + ", so no verdict can be compared.";
        }
        if (!withMissedFault.isEmpty()) {
            text += " In " + Texts.names(withMissedFault)
                    + " a fault found no target or event in some runs; only simulated nodes need time"
                    + " to elect their first leader.";
        }
        return text.strip();
    }

    private static List<String> names(RealComparison comparison, Predicate<Variant> which) {
        return comparison.variants().stream().filter(which).map(Variant::name).toList();
    }

    private static String agreement(RealComparison comparison) {
        List<String> disagreements = comparison.variants().stream()
                .filter(variant -> !variant.disagreements().isEmpty())
                .map(variant -> firstNames(variant.disagreements()) + " in "
                        + Texts.names(List.of(variant.name())))
                .toList();
        boolean latencies = comparison.variants().stream()
                .flatMap(variant -> variant.measurements().stream())
                .anyMatch(measurement ->
                        measurement.disagrees() && measurement.quantity().dependsOnMachine());
        return "The simulation " + (disagreements.isEmpty() ? "agrees" : "disagrees") + " with "
                + servers(comparison)
                + (disagreements.isEmpty()
                        ? "."
                        : " on " + String.join("; on ", disagreements) + ".")
                + (latencies ? " Latencies differ; the real ones depend on this machine." : "")
                + busyNotice(comparison);
    }

    private static String busyNotice(RealComparison comparison) {
        long lateNanos = comparison.variants().stream()
                .flatMap(variant -> variant.runs().stream())
                .mapToLong(RealComparison.RealRun::lateNanos)
                .max()
                .orElse(0);
        return lateNanos < NOTABLE_DELAY_NANOS
                ? ""
                : " The machine was busy: it delayed events by up to " + SimTime.length(lateNanos)
                        + ".";
    }

    private static String firstNames(List<String> names) {
        return names.size() <= NAMES_AT_MOST + 1
                ? Enumerations.all(names)
                : Enumerations.first(NAMES_AT_MOST, names);
    }

    public static String realHeading(Variant variant) {
        return variant.server() + ", " + Counts.of(variant.runs().size(), "run");
    }

    public static String simulatedHeading(Variant variant) {
        return "simulated, " + Counts.of(variant.simulated().size(), "seed");
    }

    /** The main promises, those on which the sides disagree, the script and the numbers. */
    public static List<Row> rows(Variant variant) {
        return Stream.of(
                        variant.promises().stream()
                                .filter(promise -> isMain(promise, variant))
                                .map(RealView::row),
                        variant.script().stream()
                                .map(transaction -> new Row(
                                        transaction.name(),
                                        "",
                                        outcomesText(transaction.real()),
                                        outcomesText(transaction.simulated()),
                                        badge(transaction.disagrees()))),
                        variant.measurements().stream().map(RealView::row))
                .flatMap(rows -> rows)
                .toList();
    }

    public static List<Row> otherPromises(Variant variant) {
        return variant.promises().stream()
                .filter(promise -> !isMain(promise, variant))
                .map(RealView::row)
                .toList();
    }

    private static boolean isMain(RealComparison.Promise promise, Variant variant) {
        return promise.disagrees()
                || variant.runs().getFirst().report().deciding().stream()
                        .anyMatch(finding -> finding.subject().equals(promise.subject()))
                || variant.written().expects(promise.subject());
    }

    private static Row row(RealComparison.Promise promise) {
        return new Row(
                promise.subject().key(),
                "",
                verdicts(promise.real()),
                verdicts(promise.simulated()),
                promise.isDecided() ? badge(promise.disagrees()) : Badge.open("not known"));
    }

    private static String verdicts(List<Verdict.Status> runs) {
        List<Verdict.Status> kinds = runs.stream().distinct().sorted().toList();
        return kinds.stream()
                .map(kind -> Badge.of(kind).word()
                        + (kinds.size() == 1 ? "" : " in " + Collections.frequency(runs, kind)))
                .collect(Collectors.joining(", "));
    }

    private static String outcomesText(List<RunSample.Scripted> outcomes) {
        return outcomes.stream().map(RunSample.Scripted::text).collect(Collectors.joining("; or "));
    }

    private static Row row(RealComparison.Measurement measurement) {
        Quantity quantity = measurement.quantity();
        return new Row(
                quantity.words(),
                quantity.meaning(),
                range(measurement.real(), quantity),
                range(measurement.simulated(), quantity),
                measurement.disagrees() && quantity.dependsOnMachine()
                        ? Badge.open("differs")
                        : badge(measurement.disagrees()));
    }

    private static String range(RealComparison.Range range, Quantity quantity) {
        String least = number(range.least(), quantity);
        String most = number(range.most(), quantity);
        return number(range.median(), quantity)
                + (least.equals(most) ? "" : " (" + least + " to " + most + ")");
    }

    private static String number(double value, Quantity quantity) {
        if (Double.isInfinite(value)) {
            return "never";
        }
        return quantity.unit().equals("ms")
                ? Texts.quantity(value, "ms")
                : (Digits.plain(value, value < 1 ? 2 : 1) + " " + quantity.unit()).strip();
    }

    private static Badge badge(boolean disagrees) {
        return disagrees ? Badge.bad("disagrees") : Badge.good("agrees");
    }

    /** A line for each expectation of the scenario, with its result on the real servers. */
    public static List<String> expectations(Variant variant) {
        return variant.expectations().stream()
                .map(expected -> "Expected " + expected.expectation().written().infinitive() + " – "
                        + result(expected) + ".")
                .toList();
    }

    private static String result(RealComparison.Expected expected) {
        List<String> unmet = expected.results().stream()
                .filter(met -> !met.met())
                .map(Judged.Met::measured)
                .toList();
        if (expected.results().isEmpty()) {
            return "the real history cannot show it";
        }
        return unmet.isEmpty()
                ? "met on the real servers"
                : "not met in " + unmet.size() + " of "
                        + Counts.of(expected.results().size(), "real run") + ": "
                        + String.join(", ", unmet.stream().distinct().toList());
    }

    public static List<VariantView.Picture> charts(Variant variant) {
        return Stream.of(RealBesideSimulated.values())
                .flatMap(chart -> chart.draw(variant).stream()
                        .map(figure -> new VariantView.Picture(
                                Spelling.of(chart),
                                figure.title(),
                                "",
                                Chart.Section.FILE,
                                figure)))
                .toList();
    }
}
