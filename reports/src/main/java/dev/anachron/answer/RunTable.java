package dev.anachron.answer;

import dev.anachron.base.SimTime;
import dev.anachron.check.Measures;
import dev.anachron.check.invariant.Durability;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.check.words.MeasureSentences;
import dev.anachron.check.words.MeasureWords;
import dev.anachron.report.Findings;
import dev.anachron.report.Harm;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.LoadNotices;
import dev.anachron.report.LongestOutage;
import dev.anachron.report.Report;
import dev.anachron.report.Steps;
import dev.anachron.report.Steps.Told;
import dev.anachron.report.Subjects;
import dev.anachron.report.VariantSummary;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The numbers with which every run ends, in the terminal and in the page.
 *
 * @param parts the steps of a script, the requests of each client group, the numbers of each variant, and its promises
 * @param notes sentences on how to read them
 */
public record RunTable(List<Table> parts, List<String> notes) {
    /** This value is used for a recorded history, or a page of an earlier version. */
    public static final RunTable NONE = new RunTable(List.of(), List.of());

    private static final int ROWS_AT_MOST = 20;

    /** @param complete whether all rows are shown, however many there are */
    public static RunTable of(Report report, boolean complete) {
        int most = complete ? Integer.MAX_VALUE : ROWS_AT_MOST;
        List<String> notes = new ArrayList<>();
        List<Table> parts = Stream.of(
                        steps(report, most, notes),
                        new RequestTable(report).table(most, notes),
                        numbers(report),
                        new PromiseTable(report).table())
                .filter(one -> !one.rows().isEmpty())
                .toList();
        notes.addAll(LoadNotices.windows(report));
        notes.addAll(LoadNotices.deadlines(report));
        notes.addAll(LoadNotices.byVariant(report, LoadNotices::timeOuts));
        notes.addAll(LoadNotices.identical(report));
        return new RunTable(parts, notes);
    }

    /** The first cell of a variant's rows; empty if the report has no other variant. */
    static String name(Judged judged, Report report) {
        return report.variants().size() > 1 ? judged.variant().name() : "";
    }

    private static Table steps(Report report, int most, List<String> notes) {
        List<List<String>> rows = new ArrayList<>();
        for (Judged judged : report.variants()) {
            for (Told step : Steps.results(judged)) {
                rows.add(List.of(
                        name(judged, report),
                        SimTime.moment(step.atNanos()),
                        step.caption(),
                        step.result() + remark(step, judged)));
            }
        }
        if (rows.size() > most) {
            String first = rows.get(0).get(0);
            List<List<String>> known = rows.stream()
                    .filter(row -> row.get(0).equals(first))
                    .map(row -> row.subList(1, 4))
                    .toList();
            if (rows.removeIf(
                    row -> !row.get(0).equals(first) && known.contains(row.subList(1, 4)))) {
                notes.add("Steps that went as in ‘" + first + "’ are left out; --details has all.");
            }
        }
        return Table.of(List.of("variant", "at", "step", "result"), rows, 4);
    }

    private static String remark(Told step, Judged judged) {
        if (Durability.lost(judged.dossier()).stream()
                .anyMatch(one -> one.id() == step.operation())) {
            return " Lost later.";
        }
        return Staleness.of(judged.dossier()).stream()
                .filter(one -> one.stale() && one.read().id() == step.operation())
                .findFirst()
                .map(one -> " Stale by " + SimTime.length(one.staleNanos()) + ".")
                .orElse("");
    }

    private static Table numbers(Report report) {
        List<String> measures = Stream.concat(
                        Stream.of(
                                        "availability",
                                        "ok-fraction",
                                        Subjects.OUTAGE,
                                        "longest-wait",
                                        "lost-writes",
                                        "elections",
                                        "aborts")
                                .filter(name -> report.variants().stream()
                                        .anyMatch(one -> applies(name, one))),
                        report.variants().stream().flatMap(one -> asked(one, report)))
                .distinct()
                .toList();
        List<List<String>> rows = report.variants().stream()
                .filter(one -> !measures.isEmpty())
                .map(one -> Stream.concat(
                                Stream.of(name(one, report)),
                                measures.stream().map(measure -> text(one, measure)))
                        .toList())
                .toList();
        return Table.of(
                Stream.concat(Stream.of("variant"), measures.stream().map(MeasureWords::label))
                        .toList(),
                rows,
                1);
    }

    private static String text(Judged judged, String name) {
        return Measures.BESIDE_AVAILABILITY.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .map(one -> MeasureSentences.amount(
                        name, one.measurement(judged.dossier()), one.unit()))
                .orElseGet(() -> Findings.text(judged, name));
    }

    private static boolean applies(String measure, Judged judged) {
        double value = Findings.number(judged, measure);
        return switch (measure) {
            case "lost-writes" -> value > 0 || (value == 0 && Harm.isKept(judged, "durability"));
            case "elections" ->
                value
                        > (judged.run().faults().isEmpty()
                                ? judged.dossier().parts().size()
                                : 0);
            case "aborts" -> value > 0;
            default ->
                !Double.isNaN(Findings.number(judged, "availability"))
                        && !LongestOutage.queuesForLocks(judged);
        };
    }

    /** The measures that the question or the main violation is about. */
    private static Stream<String> asked(Judged judged, Report report) {
        VariantSummary shown = report.summary().variant(judged);
        return Stream.concat(
                        Stream.of(shown.subject()),
                        shown.violations().stream().limit(1).map(Finding::checker))
                .filter(name -> Findings.measured(judged, name).isPresent());
    }
}
