package dev.anachron.load.measured;

import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.text.Lookalikes;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.FormatSchema;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.dataformat.csv.CsvFactory;
import tools.jackson.dataformat.csv.CsvReadFeature;
import tools.jackson.dataformat.csv.CsvSchema;

/**
 * Splits a CSV file into rows and cells. It guesses the separator (tab, semicolon, comma or
 * spaces), repairs quotation marks, and lets Jackson parse.
 */
final class CsvRows {
    private static final CsvFactory FACTORY =
            CsvFactory.builder().enable(CsvReadFeature.TRIM_SPACES).build();

    private static final Pattern DECLARED = Pattern.compile("\"?sep=(.)\"?");

    /** Signs and line breaks in a quoted cell do not count for the separator. */
    private static final Pattern QUOTED = Pattern.compile("(?m)(^|[,;\t]) *+=?(?:\"[^\"]*+\")++");

    /** A formula that keeps a spreadsheet from converting a text. */
    private static final Pattern FORMULA = Pattern.compile("^=\"(.*)\"$");

    /** Comments and titles at the top, whose quotation marks enclose no cell. */
    private static final Pattern TITLES =
            Pattern.compile("(?:(?:#.*+|\"[^\"\n]*+\" *+[^,;\t\"\n].*+)\n){1,100}");

    /** What may stand before a quoted cell: special spaces, and the sign of a formula. */
    private static final Pattern BEFORE_QUOTE =
            Pattern.compile("(?m)(?<=^|[,;\t])[ \u00a0\u202f\u3000]*+=?(?=\")");

    /** Spaces between columns, but not those before a unit. */
    private static final Pattern GAP =
            Pattern.compile("(?<! ) ++(?![(\\[]|(?:ns|us|µs|ms|s)(?: |$))");

    /** The separator of a single column, which no text has. */
    private static final char NO_SEPARATOR = 0;

    /** The separator is found in this many lines. */
    private static final int SAMPLED_LINES = 20_000;

    private CsvRows() {}

    /** All rows, also the empty ones; none if the file has a problem, which is reported. */
    static List<Row> of(String path, String saved, Problems problems) {
        String text = saved.endsWith("\n") ? saved : saved + "\n";
        char separator = separator(text);
        List<Row> rows = new ArrayList<>();
        JsonParser parser = FACTORY.createParser(
                context(separator == ' ' ? NO_SEPARATOR : separator), standard(text));
        try (parser) {
            int begin = 0;
            while (parser.nextToken() == JsonToken.START_ARRAY) {
                Row row = row(parser, text, begin);
                begin += row.written().length() + 1;
                if (!DECLARED.matcher(row.written().strip()).matches()
                        && !row.written().startsWith("```")) {
                    rows.add(separator == ' ' ? splitAtSpaces(row) : row);
                }
            }
            return Collections.unmodifiableList(rows);
        } catch (JacksonException e) {
            TokenStreamLocation cell = parser.currentTokenLocation();
            problems.add(
                    new SourcePosition(path, cell.getLineNr(), cell.getColumnNr()),
                    "this cell begins with a quotation mark, but does not end with one; expected"
                            + " quotation marks around the whole cell, and doubled ones within it");
            return List.of();
        }
    }

    /** The text with its quotation marks where CSV has them. Every character keeps its place. */
    private static String standard(String text) {
        Matcher titles = TITLES.matcher(text);
        int end = titles.lookingAt() ? titles.end() : 0;
        return text.substring(0, end).replace('"', '\'')
                + BEFORE_QUOTE
                        .matcher(text.substring(end))
                        .replaceAll(found -> " ".repeat(found.group().length()));
    }

    private static ObjectReadContext context(char separator) {
        return new ObjectReadContext.Base() {
            @Override
            public FormatSchema getSchema() {
                return CsvSchema.emptySchema().withColumnSeparator(separator);
            }
        };
    }

    private static Row row(JsonParser parser, String text, int begin) {
        int line = parser.currentLocation().getLineNr();
        List<String> cells = new ArrayList<>();
        List<Integer> starts = new ArrayList<>();
        while (parser.nextToken() == JsonToken.VALUE_STRING) {
            String cell = FORMULA.matcher(parser.getString()).replaceFirst("$1");
            cells.add(Lookalikes.meant(cell).strip());
            starts.add((int) parser.currentTokenLocation().getCharOffset() - begin);
        }
        int end = (int) parser.currentLocation().getCharOffset();
        return new Row(line, text.substring(begin, end), List.copyOf(cells), List.copyOf(starts));
    }

    private static Row splitAtSpaces(Row row) {
        return new Row(row.line(), row.written(), betweenSpaces(row.written()), List.of());
    }

    /** The cells of a line that has spaces between its columns. */
    static List<String> betweenSpaces(String line) {
        return line.startsWith("#")
                ? List.of()
                : List.of(GAP.split(Lookalikes.meant(line).strip()));
    }

    /** The separator that the first line declares for spreadsheets, or the one between cells. */
    private static char separator(String text) {
        Matcher declared =
                DECLARED.matcher(text.substring(0, text.indexOf('\n')).strip());
        if (declared.matches()) {
            return declared.group(1).charAt(0);
        }
        String sample = text.lines().limit(SAMPLED_LINES).collect(Collectors.joining("\n"));
        List<String> lines = QUOTED.matcher(sample).replaceAll("$1\"\"").lines().toList();
        for (String separator : List.of("\t", ";")) {
            if (separates(separator, lines)) {
                return separator.charAt(0);
            }
        }
        // A comma may be a decimal one. Then it is between digits in every row.
        boolean commaSeparates =
                lines.stream().anyMatch(line -> line.replaceAll("\\d,\\d", "").contains(","));
        return commaSeparates ? ',' : hasColumnsBetweenSpaces(lines) ? ' ' : NO_SEPARATOR;
    }

    /** All lines must have the same number of columns, since a space may also group thousands. */
    private static boolean hasColumnsBetweenSpaces(List<String> lines) {
        List<String> rows = lines.stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        List<Integer> widths =
                rows.stream().map(line -> betweenSpaces(line).size()).distinct().toList();
        return widths.size() == 1
                && widths.get(0) > 1
                && rows.stream().noneMatch(line -> line.contains("\""))
                && Quantities.unitOf(betweenSpaces(rows.getLast()).get(1)).isEmpty();
    }

    /**
     * Whether this sign separates cells. It is only part of a cell's text if another separator is
     * in all lines that have it, and in more.
     */
    private static boolean separates(String sign, List<String> lines) {
        List<String> with = linesWith(sign, lines);
        List<String> withoutDecimals =
                with.stream().map(line -> line.replaceAll("\\d,\\d", "")).toList();
        return !with.isEmpty()
                && Stream.of(";", ",")
                        .noneMatch(other -> linesWith(other, withoutDecimals).size() == with.size()
                                && linesWith(other, lines).size() > with.size());
    }

    private static List<String> linesWith(String sign, List<String> lines) {
        return lines.stream().filter(line -> line.strip().contains(sign)).toList();
    }
}
