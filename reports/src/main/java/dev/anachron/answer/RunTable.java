package dev.anachron.answer;

import dev.anachron.answer.Table.Cell;
import dev.anachron.comparison.ResultTables;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.warning.Warning;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tables with which every run and sweep ends, as texts for the terminal and the page.
 *
 * @param parts the steps of a script, the requests of each client group, and the outcome of each
 *     variant
 * @param notes sentences on how to read them
 */
public record RunTable(List<Table> parts, List<String> notes, Common common) {
    /** A recorded history has no tables. */
    public static final RunTable NONE = new RunTable(List.of(), List.of(), Common.NONE);

    private static final int ATTEMPTS_AT_MOST = 20;

    /**
     * What is equal in all variants.
     *
     * @param lines sentences in pieces, which are joined without spaces
     */
    public record Common(List<List<Cell>> lines) {
        public static final Common NONE = new Common(List.of());
    }

    public RunTable {
        parts = parts.stream().filter(table -> !table.rows().isEmpty()).toList();
    }

    /**
     * The tables of a run: those of a script's steps and of elections, if any, then the tables of
     * requests and of variants.
     */
    public static RunTable of(Report report, Room room) {
        List<String> notes = new ArrayList<>();
        int attempts = room.brief() ? ATTEMPTS_AT_MOST : room.rows();
        List<Table> leadingTables = List.of(
                new StepTable(report).table(room.brief(), notes),
                new AttemptTable(report).table(attempts, room.brief() ? new ArrayList<>() : notes),
                new LeaderTable(report).table());
        notes.addAll(
                room.brief()
                        ? report.summary().sentences(Warning.Kind.TABLE)
                        : report.summary().sentences(Warning.Kind.TABLE, Warning.Kind.DEFINITION));
        ResultTables tables = ResultTables.of(report);
        return of(tables, leadingTables, VariantTable.fitting(tables, room, _ -> {}), notes, room);
    }

    static RunTable of(
            ResultTables tables,
            List<Table> leadingTables,
            VariantTable variants,
            List<String> notes,
            Room room) {
        RequestTable requests = new RequestTable(tables, room);
        return new RunTable(
                Stream.of(leadingTables, requests.parts(), List.of(variants.table(room.rows())))
                        .flatMap(List::stream)
                        .toList(),
                Stream.concat(requests.notes().stream(), notes.stream()).toList(),
                variants.common());
    }

    /** The first cell of a variant's rows; empty if the report has no other variant. */
    static Cell name(Judged judged, Report report) {
        return Cell.of(report.variants().size() > 1 ? judged.name() : "");
    }
}
