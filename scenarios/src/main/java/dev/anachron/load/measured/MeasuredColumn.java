package dev.anachron.load.measured;

import dev.anachron.base.Counts;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.text.Nearest;
import dev.anachron.text.SourcePosition;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the durations in a CSV file from a measuring tool or a spreadsheet: it chooses the column,
 * takes the unit from its heading, and skips empty cells and summary rows with a notice. The file
 * may have other columns, quoted cells and decimal commas.
 */
final class MeasuredColumn {
    private static final Pattern NUMBER = Pattern.compile("[-+]?[\\d.,]*\\d(?:[eE][-+]?\\d{1,2})?");
    /**
     * The form of values, and of marks for missing ones. A first row in any other form is a
     * heading.
     */
    private static final Pattern VALUE = Pattern.compile(
            "(?is)[-+<>~≈]?\\d.*|.*[.,]\\d.*"
                    + "|.*\\d\\s*(?:ns|us|µs|ms|s)\\b.*|\\W*|(?:time[ds]?[ -]?out|lost|loss|failed|failure|error"
                    + "|dropped|unreachable|n/?a|nan|null|nil|none|inf|infinity|true|false|#n/a|#[a-z/0]+[!?])");

    private static final Pattern DATE = Pattern.compile(
            "\\d{1,2}[-. ]+\\p{L}{3,}.*|\\p{L}{3,}[-. ]+\\d{1,4}|\\d{1,4}[./-]\\d{1,2}[./-]\\d{1,4}.*");
    private static final Pattern LATENCY_HEADING =
            Pattern.compile("(?i).*(latenc|latenz|rtt|round.?trip|delay|duration|ping|elapsed).*");

    private static final Pattern EXPONENT = Pattern.compile("[-+]?\\d*+\\.?\\d*+[eE].*");

    /** The columns with values are found in this many rows. */
    private static final int SAMPLED_ROWS = 200;

    /** What the scenario says about the file; each may be empty. */
    record Choice(String unit, String column) {}

    private final Choice choice;
    private final String path;
    private final Problems problems;
    private final List<Row> rows = new ArrayList<>();

    /** The lines that have nothing but empty cells. */
    private final List<Row> emptyRows = new ArrayList<>();

    MeasuredColumn(String path, String text, Choice choice, Problems problems) {
        this.choice = choice;
        this.path = path;
        this.problems = problems;
        for (Row row : CsvRows.of(path, text, problems)) {
            if (filledCells(row) > 0) {
                rows.add(row);
            } else if (!row.written().startsWith("#")) {
                emptyRows.add(row);
            }
        }
    }

    /**
     * The values, each with its unit and place. The list is empty if there are none or the file has
     * a problem, which is reported.
     */
    List<Tree> values() {
        int first = 0;
        while (first < rows.size() && rows.get(first).cells().stream().noneMatch(this::isValue)) {
            first++;
        }
        if (first == rows.size()) {
            return List.of();
        }
        Row sample = completeRow(first);
        first = firstDataRow(first);
        Row heading = first == 0 ? null : rows.get(first - 1).unwrapped();
        int column = column(heading, sample);
        if (column < 0) {
            return List.of();
        }
        List<Row> data = withoutEmptyCells(
                withoutSummaries(rows.subList(first, rows.size()), column), column);
        String headingUnit = heading == null ? "" : unit(heading.cell(column));
        String unit = choice.unit.isEmpty() ? headingUnit : choice.unit;
        if (heading != null && !headingUnit.isEmpty() && !headingUnit.equals(unit)) {
            problems.add(
                    heading.place(path, column),
                    "this heading has the unit " + headingUnit + ", and the scenario has " + unit
                            + "; expected one unit");
            return List.of();
        }
        NumberStyle style = new NumberStyle(
                data.stream().map(row -> row.cell(column)).toList(),
                sample.cells().size() == 1);
        noticeThousands(data, column, style);
        boolean bare =
                data.stream().allMatch(row -> NUMBER.matcher(row.cell(column)).matches());
        int width = Math.max(
                sample.cells().size(), heading == null ? 0 : heading.cells().size());
        List<Tree> values = new ArrayList<>();
        for (Row row : data) {
            String cell = style.plain(row.cell(column));
            SourcePosition place = row.place(path, column);
            boolean number = NUMBER.matcher(cell).matches();
            String complaint = complaint(cell, row, bare && unit.isEmpty());
            if (!complaint.isEmpty()) {
                problems.add(place, Text.quoted(cell) + complaint);
                return List.of();
            }
            if (row.cells().stream().skip(width).anyMatch(more -> !more.isEmpty())) {
                values.add(new Scalar(
                        place, row.written().strip())); // reported later as not a duration
                continue;
            }

            values.add(new Scalar(place, number ? plain(cell) + unit : cell));
        }
        return Collections.unmodifiableList(values);
    }

    /** The end of a message about a cell that is no duration; empty if it may be one. */
    private static String complaint(String cell, Row row, boolean lacksUnit) {
        if (!NUMBER.matcher(cell).matches()
                && row.cells().size() == 1
                && CsvRows.betweenSpaces(cell).size() > 2) {
            return " is no single duration; expected commas, semicolons or tabs between columns,"
                    + " or spaces and equally many columns in every line";
        }
        if (DATE.matcher(cell).matches()) {
            return " is a date, which spreadsheets make of numbers such as 1.8;"
                    + " expected a duration; import the column as text";
        }
        return lacksUnit
                ? " has no unit; expected " + cell
                        + "ms, or a heading with the unit of all values, such as latency (ms),"
                        + " or in the scenario empirical: { file: …, unit: ms }"
                : "";
    }

    /** The first row from this one on that fills the columns in which most rows have a value. */
    private Row completeRow(int first) {
        List<Row> some = rows.subList(first, Math.min(rows.size(), first + SAMPLED_ROWS));
        Row top = some.getFirst();
        int width = Math.max(
                top.cells().size(), first == 0 ? 0 : rows.get(first - 1).cells().size());
        int[] lacking = IntStream.range(0, width)
                .filter(i -> top.cell(i).isEmpty())
                .filter(i ->
                        2 * some.stream().filter(row -> isValue(row.cell(i))).count()
                                >= some.size())
                .toArray();
        return some.stream()
                .filter(row -> IntStream.of(lacking).allMatch(i -> isValue(row.cell(i))))
                .findFirst()
                .orElse(top);
    }

    /**
     * The index of the first row of data. Incomplete rows just above the first value are data, too,
     * if a complete row (the heading) is above them.
     */
    private int firstDataRow(int first) {
        Row firstWithValue = rows.get(first);
        int above = first - 1;
        while (above >= 0
                && filledCells(rows.get(above)) < filledCells(firstWithValue)
                && rows.get(above).cells().size() == firstWithValue.cells().size()) {
            above--;
        }
        return above >= 0 && filledCells(rows.get(above)) >= filledCells(firstWithValue)
                ? above + 1
                : first;
    }

    private List<Row> withoutEmptyCells(List<Row> data, int column) {
        List<Row> measured =
                data.stream().filter(row -> !row.cell(column).isEmpty()).toList();
        List<Row> empty = Stream.concat(
                        data.stream().filter(row -> row.cell(column).isEmpty()), gaps(data))
                .sorted(Comparator.comparingInt(Row::line))
                .toList();
        if (!empty.isEmpty()) {
            problems.notice(
                    empty.getFirst().place(path, column),
                    Counts.of(empty.size(), "empty cell is", "empty cells are")
                            + " skipped; for lost messages, set 'loss'");
        }
        return measured;
    }

    /**
     * In a single column an empty cell is an empty line, unless the whole file is double-spaced.
     */
    private Stream<Row> gaps(List<Row> data) {
        int firstLine = data.getFirst().line();
        int lastLine = data.getLast().line();
        boolean spaced = IntStream.range(1, data.size())
                .allMatch(i -> data.get(i).line() > data.get(i - 1).line() + 1);
        boolean single = data.getFirst().cells().size() == 1 && !spaced;
        return emptyRows.stream()
                .filter(row -> row.line() > firstLine && row.line() < lastLine)
                .filter(row -> single || !row.written().isBlank());
    }

    private List<Row> withoutSummaries(List<Row> data, int column) {
        List<Row> measured = new ArrayList<>();
        Row firstSummary = null;
        for (int i = data.size() - 1; i >= 0; i--) {
            Row row = data.get(i);
            if (SummaryLabels.matches(row.cell(row.labelIndex(column)), measured.isEmpty())) {
                firstSummary = row;
            } else {
                measured.add(row);
            }
        }
        // A table that has only statistics has no rows that they could repeat.
        if (firstSummary == null || measured.isEmpty()) {
            return data;
        }
        int label = firstSummary.labelIndex(column);
        problems.notice(
                firstSummary.place(path, label),
                "the row " + Text.quoted(firstSummary.cell(label))
                        + andMore(data.size() - measured.size())
                        + " left out as a summary; give a measurement another label");
        Collections.reverse(measured);
        return measured;
    }

    private void noticeThousands(List<Row> data, int column, NumberStyle style) {
        List<Row> ambiguous =
                data.stream().filter(row -> style.isAmbiguous(row.cell(column))).toList();
        if (!ambiguous.isEmpty()) {
            String cell = ambiguous.getFirst().cell(column);
            problems.notice(
                    ambiguous.getFirst().place(path, column),
                    Text.quoted(cell) + andMore(ambiguous.size())
                            + (ambiguous.size() == 1 ? " read as a decimal" : " read as decimals")
                            + "; if you mean thousands, write " + cell.replaceAll("[.,]", ""));
        }
    }

    private static String andMore(int count) {
        return count == 1 ? " is" : " and " + (count - 1) + " more like it are";
    }

    private static long filledCells(Row row) {
        return row.cells().stream().filter(cell -> !cell.isEmpty()).count();
    }

    private boolean isValue(String cell) {
        return !cell.isEmpty() && VALUE.matcher(cell).matches();
    }

    /** The number without an exponent, which spreadsheets use for small numbers. */
    private static String plain(String number) {
        return EXPONENT.matcher(number).matches() ? new BigDecimal(number).toPlainString() : number;
    }

    /**
     * The index of the column with values. If there are several, it is the one whose heading
     * mentions latency.
     */
    private int column(@Nullable Row heading, Row first) {
        if (!choice.column.isEmpty()) {
            return chosen(heading, first);
        }
        List<Integer> all = IntStream.range(0, first.cells().size())
                .filter(i -> isValue(first.cell(i)))
                .boxed()
                .toList();
        List<Integer> named = heading == null
                ? List.of()
                : IntStream.range(0, heading.cells().size())
                        .filter(i -> LATENCY_HEADING.matcher(heading.cell(i)).matches())
                        .boxed()
                        .toList();
        List<Integer> latencyColumns = all.stream().filter(named::contains).toList();
        // The first measurement may be missing, and then its row shows only the other columns.
        if (named.size() == 1
                && first.cell(named.getFirst()).isEmpty()
                && rows.stream().anyMatch(row -> isValue(row.cell(named.getFirst())))) {
            return named.getFirst();
        }
        if (all.size() == 1 || latencyColumns.size() == 1) {
            return (all.size() == 1 ? all : latencyColumns).getFirst();
        }
        problems.add(
                first.place(path, all.getFirst()),
                all.size()
                        + " columns have values here; expected one, or a heading 'latency (ms)' over"
                        + " the one that is meant, or in the scenario empirical: { file: …, column: … } with its heading or number");
        return -1;
    }

    private int chosen(@Nullable Row heading, Row first) {
        List<Integer> named = heading == null ? List.of() : columnsNamed(heading);
        boolean numbered = choice.column.matches("\\d{1,4}");
        if (!numbered && heading != null && named.size() > 1) {
            problems.add(
                    heading.place(path, named.getFirst()),
                    named.size() + " columns are called " + Text.quoted(choice.column)
                            + " in some letter case; expected the exact name, or the column's number");
            return -1;
        }
        int index = numbered
                ? Integer.parseInt(choice.column) - 1
                : named.isEmpty() ? -1 : named.getFirst();
        if (index >= 0 && index < first.cells().size()) {
            return index;
        }
        if (!named.isEmpty()) {
            problems.add(
                    first.place(path, 0),
                    "this line ends before the column " + Text.quoted(choice.column)
                            + "; expected a cell for every heading");
            return -1;
        }
        problems.add(
                first.place(path, 0),
                "there is no column " + Text.quoted(choice.column)
                        + (heading == null
                                ? "; expected 1 to " + first.cells().size()
                                : Nearest.expectation(choice.column, heading.cells())));
        return -1;
    }

    /**
     * The column with exactly the chosen name, or else all that have it in another letter case or
     * with a unit.
     */
    private List<Integer> columnsNamed(Row heading) {
        int exact = heading.cells().indexOf(choice.column);
        return exact >= 0
                ? List.of(exact)
                : IntStream.range(0, heading.cells().size())
                        .filter(i -> Stream.of(
                                        heading.cell(i),
                                        heading.cell(i).replaceFirst(" *[(\\[].*", ""))
                                .anyMatch(choice.column::equalsIgnoreCase))
                        .boxed()
                        .toList();
    }

    /** The unit in a heading: {@code latency (ms)}, {@code rtt_ms}, {@code latencyMs}. */
    private static String unit(String heading) {
        Matcher brackets =
                Pattern.compile("[(\\[]\\s*+([^)\\]]{1,40}?)\\s*+[)\\]]").matcher(heading);
        String inBrackets = brackets.find() ? Quantities.unitOf(brackets.group(1)) : "";
        String[] words = heading.split("[^\\p{L}]+|(?<=\\p{Ll})(?=\\p{Lu})");
        String last = words.length == 0 ? "" : words[words.length - 1];
        return !inBrackets.isEmpty() ? inBrackets : Quantities.unitOf(last);
    }
}
