package dev.anachron.answer;

import dev.anachron.answer.Table.Cell;
import dev.anachron.answer.Table.Column;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.comparison.Amount;
import dev.anachron.comparison.Outcome;
import dev.anachron.comparison.Outcome.Verdicts;
import dev.anachron.comparison.RequestColumn;
import dev.anachron.comparison.ResultTables;
import dev.anachron.comparison.Row;
import dev.anachron.report.text.Texts;
import dev.anachron.subject.Family;
import dev.anachron.subject.Subject;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Builds the table with a row for each variant or setting, and columns for promises and measures. A
 * column that is equal in all rows becomes part of a sentence below the table.
 */
final class VariantTable {
    /**
     * The most promises with a column each. Further violated ones share the column "also violated".
     */
    private static final int PROMISES_AT_MOST = 3;

    private final ResultTables tables;
    private final List<Outcome> outcomes;
    private final Map<Column, List<Cell>> differingColumns = new LinkedHashMap<>();

    /**
     * The promises that have the same verdict in every row, by the verdict's words, such as
     * "Violated".
     */
    private final Map<Cell, List<String>> equalPromises = new LinkedHashMap<>();

    private final List<Cell> equalNumbers = new ArrayList<>();

    /**
     * The table with as many columns as the room has, after {@code addColumns} has added its own.
     */
    static VariantTable fitting(ResultTables tables, Room room, Consumer<VariantTable> addColumns) {
        for (int maxPromises = PROMISES_AT_MOST; ; maxPromises--) {
            VariantTable table = new VariantTable(
                    tables, maxPromises, !room.brief() || maxPromises == PROMISES_AT_MOST);
            addColumns.accept(table);
            if (maxPromises == 1 || room.fits().test(table.table(room.rows()))) {
                return table;
            }
        }
    }

    private VariantTable(ResultTables tables, int maxPromises, boolean withLeaderChanges) {
        this.tables = tables;
        this.outcomes = tables.outcomes();
        List<Subject> asked =
                tables.asked().stream().filter(name -> !name.countsErrors()).toList();
        asked.stream().filter(name -> !isInRequestTable(name)).forEach(this::addNumber);
        addPromises(maxPromises);
        Stream.of(
                        tables.asked().stream(),
                        outcomes.stream().flatMap(outcome -> outcome.harms().stream()),
                        Outcome.USUAL.stream())
                .flatMap(some -> some)
                .distinct()
                .filter(name -> !asked.contains(name) && !isInRequestTable(name))
                .filter(name -> tables.asked().contains(name)
                        || name.is(Measures.LOST_WRITES)
                        || ((withLeaderChanges || !name.is(Measures.LEADER_CHANGES))
                                && occurs(name)))
                .forEach(this::addNumber);
        if (outcomes.stream()
                .allMatch(outcome -> outcome.number(Measures.OUTAGE).value() == 0)) {
            equalNumbers.add(Cell.of("no outage"));
        } else {
            add(Column.words("longest outage"), VariantTable::outage);
        }
    }

    private boolean occurs(Subject measure) {
        return outcomes.stream()
                .anyMatch(outcome -> Math.abs(outcome.number(measure).value()) > 0);
    }

    /**
     * Whether the table of requests already shows the measure. It lacks the latency of a whole run
     * if phases or clients divide its rows.
     */
    private boolean isInRequestTable(Subject measure) {
        List<Row> rows = tables.requests().rows();
        // Without a question, the phases say more about the median than the whole run does.
        boolean unasked = measure.equals(tables.subject()) && !tables.isAsked();
        return (measure.is(Measures.OUTAGE) && !outcomes.getFirst().isMean(measure))
                || RequestColumn.ALL.stream()
                        .anyMatch(column -> column.shows(measure)
                                && column.hasCells(rows)
                                && (column.isOfStaleness()
                                        || rows.size() <= outcomes.size()
                                        || unasked));
    }

    private void addNumber(Subject measure) {
        add(
                Column.number((measure.is(Measures.OUTAGE) ? "mean " : "") + measure.label()),
                outcome -> {
                    Amount number = outcome.number(measure);
                    return new Cell(
                            tables.asked().contains(measure)
                                    ? number.withInterval()
                                    : number.text(),
                            (measure.countsErrors() || measure.isIn(Family.STALENESS))
                                    && Math.abs(number.value()) > 0);
                });
    }

    private static Cell outage(Outcome outcome) {
        Outcome.Unserved outage = outcome.outage();
        return outage == null
                ? Cell.of(outcome.number(Measures.OUTAGE).text())
                : Cell.of(
                        outage.length().value() == 0
                                ? "none"
                                : outage.length().text() + outage.whose());
    }

    void add(Column column, Function<Outcome, Cell> cell) {
        List<Cell> cells = outcomes.stream().map(cell).toList();
        if (cells.stream().distinct().count() > 1) {
            differingColumns.put(column, cells);
        } else if (!cells.getFirst().text().isEmpty()) {
            equalNumbers.add(new Cell(
                    column.heading() + " " + cells.getFirst().text(),
                    cells.getFirst().harm()));
        }
    }

    private void addPromises(int limit) {
        List<Subject> further = new ArrayList<>();
        int columns = 0;
        for (Subject promise : tables.promises()) {
            Verdicts first = outcomes.getFirst().promises().get(promise);
            if (first != null
                    && outcomes.stream()
                                    .map(outcome -> cell(outcome, promise))
                                    .distinct()
                                    .count()
                            == 1) {
                equalPromises
                        .computeIfAbsent(verdictLabel(first), _ -> new ArrayList<>())
                        .add(promise.noun() + outcomes.getFirst().inRuns(first.runs(), " runs"));
            } else if (columns++ < limit
                    || outcomes.stream().noneMatch(outcome -> isViolated(outcome, promise))) {
                add(Column.words(promise.key()), outcome -> cell(outcome, promise));
            } else {
                further.add(promise);
            }
        }
        add(Column.words("also violated"), outcome -> {
            List<String> violated = new ArrayList<>();
            for (Subject promise : further) {
                Verdicts verdicts = outcome.promises().get(promise);
                if (verdicts != null && isViolated(outcome, promise)) {
                    violated.add(promise.noun() + outcome.inRuns(verdicts.violated(), ""));
                }
            }
            return new Cell(String.join(", ", violated), !violated.isEmpty());
        });
    }

    private static boolean isViolated(Outcome outcome, Subject promise) {
        return outcome.status(promise) == Status.INVALID;
    }

    private static Cell cell(Outcome outcome, Subject promise) {
        Verdicts verdicts = outcome.promises().get(promise);
        if (verdicts == null) {
            return Cell.of("-");
        }
        return switch (verdicts.status()) {
            case INVALID -> new Cell("NO" + outcome.inRuns(verdicts.runs(), ""), true);
            case UNKNOWN -> Cell.of("undecided" + outcome.inRuns(verdicts.runs(), ""));
            case VALID -> Cell.of(verdicts.tested() ? "held" : "untested");
        };
    }

    private Cell verdictLabel(Verdicts verdicts) {
        String held = tables.requests().seeds() > 1 ? "Held in these runs" : "Held in this run";
        return switch (verdicts.status()) {
            case INVALID -> new Cell("Violated", true);
            case UNKNOWN -> Cell.of("Undecided");
            case VALID -> Cell.of(verdicts.tested() ? held : "Untested");
        };
    }

    Table table(int limit) {
        List<Column> columns = new ArrayList<>(SettingNames.columns(tables.requests()));
        columns.addAll(differingColumns.keySet());
        List<List<Cell>> rows = new ArrayList<>();
        for (int i = 0; !differingColumns.isEmpty() && i < Math.min(limit, outcomes.size()); i++) {
            List<Cell> row =
                    new ArrayList<>(SettingNames.cells(tables, outcomes.get(i).setting()));
            for (List<Cell> cells : differingColumns.values()) {
                row.add(cells.get(i));
            }
            rows.add(row);
        }
        Table all = Table.of(columns, rows);
        // Only the variant and the varied values name a row, although verdicts are words, too.
        int names = tables.requests().varied().size() + (tables.requests().namesVariants() ? 1 : 0);
        return new Table(all.headings(), all.rows(), Math.min(all.texts(), names), all.marks());
    }

    /** What is equal in all rows. */
    RunTable.Common common() {
        List<Cell> line = new ArrayList<>();
        String scope = outcomes.size() == 1
                ? ""
                : tables.requests().varied().isEmpty() ? " in all variants" : " in all settings";
        equalPromises.forEach((opening, nouns) -> line.addAll(List.of(
                new Cell(
                        opening.text() + (opening.harm() ? scope : "") + ": "
                                + String.join(", ", nouns) + ".",
                        opening.harm()),
                Cell.of(" "))));
        for (int i = 0; i < equalNumbers.size(); i++) {
            Cell number = equalNumbers.get(i);
            boolean startsSentence = i == 0 && scope.isEmpty();
            line.add(Cell.of(
                    i > 0 ? ", " : startsSentence ? "" : Texts.capital(scope.strip()) + ": "));
            line.add(new Cell(
                    startsSentence ? Texts.capital(number.text()) : number.text(), number.harm()));
        }
        line.add(Cell.of(equalNumbers.isEmpty() ? "" : "."));
        return new RunTable.Common(line.size() == 1 ? List.of() : List.of(line));
    }
}
