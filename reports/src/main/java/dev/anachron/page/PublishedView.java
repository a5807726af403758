package dev.anachron.page;

import dev.anachron.check.measure.FreshAfter;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Measured;
import dev.anachron.report.content.Report;
import dev.anachron.report.text.Texts;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario.Published;
import dev.anachron.subject.Subject;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The page's table that compares each variant's measured numbers with those that a paper published,
 * as texts.
 *
 * @param family the common beginning of all measures' names, up to the last dot; empty if they
 *     differ
 * @param measures the columns, by the rest of their names
 * @param rows one row per variant
 */
public record PublishedView(String family, List<String> measures, List<Row> rows) {
    /**
     * A variant.
     *
     * @param lesson the conclusion that the variant allows
     * @param cells one per measure
     */
    public record Row(String anchor, String name, String lesson, List<Cell> cells, String source) {}

    /**
     * A measure of a variant.
     *
     * @param published the published number; empty for none
     * @param difference in percent of the published number
     * @param demanded the measure's expectation, and whether it was met
     */
    public record Cell(
            String measured,
            String published,
            String difference,
            List<VariantRow.Expected> demanded) {}

    static PublishedView of(Report report) {
        List<Subject> measures = measures(report);
        String family = family(Subject.keys(measures));
        return new PublishedView(
                family,
                measures.stream()
                        .map(measure -> measure.key().substring(family.length()))
                        .toList(),
                measures.isEmpty()
                        ? List.of()
                        : report.variants().stream()
                                .map(judged -> row(report, judged, measures))
                                .toList());
    }

    /** The measures with published numbers, and then the other measures that have expectations. */
    private static List<Subject> measures(Report report) {
        List<Subject> measures = report.variants().stream()
                .flatMap(judged -> judged.variant().published().stream())
                .map(Published::measure)
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
        if (measures.isEmpty()) {
            return measures;
        }
        report.variants().stream()
                .flatMap(judged -> judged.variant().expectations().stream())
                .filter(expectation -> expectation.demand().aboutNumber())
                .map(Expectation::subject)
                .filter(subject -> !measures.contains(subject))
                .distinct()
                .toList()
                .forEach(subject -> measures.add(placeOf(subject, measures), subject));
        return measures;
    }

    /** An exact time comes before its published estimate. Any other measure comes last. */
    private static int placeOf(Subject subject, List<Subject> measures) {
        boolean hasEstimate =
                subject.is(FreshAfter.P999) && measures.contains(FreshAfter.P999_SWEPT);
        return hasEstimate ? measures.indexOf(FreshAfter.P999_SWEPT) : measures.size();
    }

    private static String family(List<String> measures) {
        if (measures.isEmpty()) {
            return "";
        }
        String first = measures.getFirst();
        String family = first.substring(0, first.lastIndexOf('.') + 1);
        return measures.stream().allMatch(name -> name.startsWith(family)) ? family : "";
    }

    private static Row row(Report report, Judged judged, List<Subject> measures) {
        return new Row(
                "variant-" + (report.variants().indexOf(judged) + 1),
                judged.name(),
                judged.variant().story(),
                measures.stream().map(measure -> cell(judged, measure)).toList(),
                judged.variant().published().stream()
                        .map(Published::source)
                        .distinct()
                        .collect(Collectors.joining("; ")));
    }

    private static Cell cell(Judged judged, Subject measure) {
        Measured measured = judged.measured(measure);
        Optional<Published> published = judged.variant().published().stream()
                .filter(number -> number.measure().equals(measure))
                .findFirst();
        return new Cell(
                Texts.quantity(measured.value(), measured.unit()),
                published
                        .map(number -> Texts.quantity(number.value(), measured.unit()))
                        .orElse(""),
                published
                        .map(number -> Texts.difference(measured.value(), number.value()))
                        .orElse(""),
                VariantRow.expected(judged, measure));
    }
}
