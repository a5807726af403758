package dev.anachron.load.yaml;

import dev.anachron.base.Counts;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Turns the YAML parser's error into one that an author can act on. The parser stops some way after
 * the mistake, so this class searches the lines for the cause, such as an unclosed quote.
 *
 * @param line from 1
 * @param column from 1
 * @param text what is wrong, and what was expected
 */
record YamlSyntaxError(int line, int column, String text) {
    /** The search looks no further into a line, so that its work and its messages are bounded. */
    private static final int LONGEST_LINE = 400;

    private static final Pattern MARK = Pattern.compile(" in reader, line (\\d+), column (\\d+)");
    private static final Pattern NO_SPACE =
            Pattern.compile("^( *(?:- +)*[A-Za-z][\\w.-]*:)([^\\s:/].*)$");
    private static final Pattern NO_SPACE_AFTER_DASH =
            Pattern.compile("^( *-)([{\\[].*|[A-Za-z][\\w.-]*:(?: .*)?)$");
    private static final Pattern NO_COLON =
            Pattern.compile("^( *(?:- +)*)([A-Za-z][\\w.-]*) *(?:=|[ ]) *+([^:]*+)$");
    private static final Pattern QUOTE =
            Pattern.compile("^ *(?:- +)*(?:(?:\"[\\w.-]+\"|[\\w.-]+): +)?([\"'])(.*)$");
    private static final Pattern ENDS_WITH_BACKSLASH =
            Pattern.compile("^([^\"'#]*: +\"[^\"]*(?<!\\\\)\\\\)\"(?: *| *[,}\\]][^\"]*)$");
    private static final Pattern KEY = Pattern.compile("^ *(?:- +)*[\\w.-]+:(?: .*)?$");
    private static final Pattern SECOND_COLON =
            Pattern.compile("^( *(?:- +)*[\\w.-]+: +)([^\"'\\[{].*:(?: .*)?)$");

    /** A place that the parser's message names. */
    private record Mark(int line, int column) {}

    /**
     * The error that causes a parser's message.
     *
     * @param message a message that ends with a place, and often also has the place where the
     *     unfinished part began
     */
    static @Nullable YamlSyntaxError of(String text, String message) {
        List<Mark> marks = new ArrayList<>();
        Matcher found = MARK.matcher(message);
        while (found.find()) {
            marks.add(new Mark(Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2))));
        }
        return marks.isEmpty()
                ? null
                : new Diagnosis(linesWithoutBlocks(text, marks.getLast().line()), message)
                        .mistake(marks.getFirst(), marks.getLast());
    }

    /** The beginnings of the lines, without the texts in blocks, which may contain anything. */
    private static List<String> linesWithoutBlocks(String text, int stopped) {
        List<String> lines = new ArrayList<>();
        int blockIndent = -1;
        for (String whole : text.lines().toList()) {
            String line = whole.substring(0, Math.min(whole.length(), LONGEST_LINE));
            int indent = Diagnosis.indentOf(line);
            boolean within = blockIndent >= 0 && (line.isBlank() || indent > blockIndent);
            // The lines next to the mistake are compared with each other.
            lines.add(within && lines.size() + 2 < stopped ? "" : line);
            blockIndent = within ? blockIndent : SyntaxRepair.beginsBlock(line) ? indent : -1;
        }
        return lines;
    }

    private record Diagnosis(List<String> lines, String message) {
        @Nullable
        YamlSyntaxError mistake(Mark opened, Mark stopped) {
            int line = stopped.line();
            int column = stopped.column();
            if (message.contains("(TAB)")) {
                return new YamlSyntaxError(
                        line, column, "a tab where spaces are expected; indent with spaces");
            }
            if (message.contains("scanning a double-quoted scalar") && message.contains("escape")) {
                // The parser stops after the backslash, or after the letter that announces digits.
                return backslash(line, column - (message.contains("hexadecimal") ? 2 : 1));
            }
            YamlSyntaxError mistake = escapedQuote(line);
            if (mistake == null) {
                mistake = UnquotedText.in(lines, opened.line());
            }
            if (mistake == null) {
                mistake = UnquotedText.in(lines, line);
            }
            if (mistake == null) {
                mistake = quoteMistake(line);
            }
            if (mistake == null && message.contains("scanning a quoted scalar")) {
                mistake = new YamlSyntaxError(
                        opened.line(), opened.column(), "the quote that begins here is not closed");
            }
            if (mistake == null) {
                mistake = missingSpace(line);
            }
            if (mistake != null) {
                return mistake;
            }
            if (message.contains("scanning an a")) { // an alias or an anchor
                return quotesNeeded(opened);
            }
            if (message.contains("are not allowed here")
                    && !message.contains("mapping values")
                    && lineAt(line).startsWith(" ", column)) {
                return quotesNeeded(stopped);
            }
            if (message.contains("scanning a block scalar") || message.contains("cannot start")) {
                boolean scalar = message.contains("scanning a block scalar");
                return quotesNeeded(scalar ? opened : stopped);
            }
            if (message.contains("parsing a flow")) {
                return bracket(opened, stopped);
            }
            if (message.contains("could not find expected ':'")) {
                return missingColon(opened.line());
            }
            return message.contains("mapping values") || message.contains("<block end>")
                    ? colonOrIndentMistake(line, column)
                    : null;
        }

        private static YamlSyntaxError backslash(int line, int column) {
            return new YamlSyntaxError(
                    line,
                    column,
                    "a backslash in double quotes begins an escape such as \\n; expected single"
                            + " quotes around this text, or \\\\ for each backslash");
        }

        /** Finds a backslash that hides the closing quote of a text. */
        private @Nullable YamlSyntaxError escapedQuote(int lastLine) {
            for (int i = 1; i <= Math.min(lastLine, lines.size()); i++) {
                Matcher text = ENDS_WITH_BACKSLASH.matcher(lineAt(i));
                if (text.matches()) {
                    return backslash(i, lineAt(i).codePointCount(0, text.end(1)));
                }
            }
            return null;
        }

        private String lineAt(int line) {
            return line >= 1 && line <= lines.size() ? lines.get(line - 1) : "";
        }

        private static int indentOf(String line) {
            return line.length() - line.stripLeading().length();
        }

        /** Finds a text without its closing quote, if the next line begins with a key. */
        private @Nullable YamlSyntaxError quoteMistake(int lastLine) {
            for (int i = 1; i <= Math.min(lastLine, lines.size()); i++) {
                Matcher quote = QUOTE.matcher(lineAt(i));
                if (quote.matches()) {
                    String mark = quote.group(1);
                    String rest = quote.group(2).replace(mark.equals("'") ? "''" : "\\\"", "  ");
                    int end = rest.indexOf(mark);
                    boolean next =
                            i == lines.size() || KEY.matcher(lineAt(i + 1)).matches();
                    if (end < 0 && next) {
                        return new YamlSyntaxError(
                                i,
                                quote.start(1) + 1,
                                "the quote that begins here is not closed; expected " + mark
                                        + " at the end of the text");
                    }
                    String more = end < 0 ? "" : rest.substring(end + 1).strip();
                    if (i == lastLine && more.matches("[,;]")) {
                        return new YamlSyntaxError(
                                i,
                                lineAt(i).lastIndexOf(more) + 1,
                                "'" + more
                                        + "' at the end of the line; expected nothing behind the value");
                    }
                    if (end >= 0
                            && i == lastLine
                            && !more.startsWith(":")
                            && !rest.substring(end + 1).matches("\\s*(#.*)?")) {
                        String escape = mark.equals("'") ? "''" : "\\\"";
                        return new YamlSyntaxError(
                                i,
                                quote.start(2) + end + 1,
                                "the text in quotes ends here, and more follows; expected " + escape
                                        + " for a " + mark + " within the text");
                    }
                }
            }
            return null;
        }

        private @Nullable YamlSyntaxError missingSpace(int lastLine) {
            for (int i = 1; i <= Math.min(lastLine, lines.size()); i++) {
                Matcher colon = NO_SPACE.matcher(lineAt(i));
                Matcher dash = NO_SPACE_AFTER_DASH.matcher(lineAt(i));
                boolean afterColon = colon.matches();
                if (afterColon || dash.matches()) {
                    Matcher found = afterColon ? colon : dash;
                    return new YamlSyntaxError(
                            i,
                            found.end(1) + 1,
                            "a space is missing after the " + (afterColon ? "colon" : "dash")
                                    + "; expected "
                                    + found.group(1).strip() + " "
                                    + found.group(2).strip());
                }
            }
            return null;
        }

        private YamlSyntaxError quotesNeeded(Mark place) {
            String value = lineAt(place.line())
                    .substring(Math.min(place.column() - 1, lineAt(place.line()).length()));
            String whole = value.replaceFirst("\\s*(?:[,}\\]]|#).*$", "").strip();
            return new YamlSyntaxError(
                    place.line(),
                    place.column(),
                    "a value that begins with '" + value.substring(0, Math.min(1, value.length()))
                            + "' needs quotes; expected \"" + whole.replace("\"", "") + "\"");
        }

        /**
         * The last bracket in a line before a column that is still open there, by its column; 0 if
         * there is none.
         */
        private int openBracket(int line, int before) {
            int closed = 0;
            for (int column = Math.min(before - 1, lineAt(line).length()); column > 0; column--) {
                char character = lineAt(line).charAt(column - 1);
                closed += character == ']' || character == '}' ? 1 : 0;
                if ((character == '[' || character == '{') && closed-- == 0) {
                    return column;
                }
            }
            return 0;
        }

        private YamlSyntaxError bracket(Mark opened, Mark stopped) {
            int column = stopped.column() > LONGEST_LINE
                    ? 0
                    : openBracket(stopped.line(), stopped.column());
            if (opened.line() == stopped.line() && column > 0) {
                return bracket(
                        lineAt(opened.line()).charAt(column - 1) == '[',
                        new Mark(opened.line(), column),
                        stopped);
            }
            return bracket(message.contains("flow sequence"), opened, stopped);
        }

        private YamlSyntaxError bracket(boolean list, Mark opened, Mark stopped) {
            String open = list ? "[" : "{";
            String close = list ? "]" : "}";
            return opened.line() == stopped.line()
                    ? new YamlSyntaxError(
                            stopped.line(),
                            stopped.column(),
                            "expected a comma or " + close + " here, for the " + open
                                    + " at column " + opened.column())
                    : new YamlSyntaxError(
                            opened.line(),
                            opened.column(),
                            "the " + open + " that begins here is not closed; expected " + close);
        }

        private YamlSyntaxError missingColon(int line) {
            Matcher word = NO_COLON.matcher(lineAt(line));
            boolean text = word.matches() && word.group(3).strip().contains(" ");
            String hint = word.matches()
                    ? "; expected " + word.group(2) + ": " + word.group(3).strip()
                    : "; expected a key, a colon and a value";
            return new YamlSyntaxError(
                    line,
                    indentOf(lineAt(line)) + 1,
                    "this line has no colon" + hint
                            + (text
                                    ? " (or spaces before it, if it goes on with the text above)"
                                    : ""));
        }

        private @Nullable YamlSyntaxError colonOrIndentMistake(int line, int column) {
            String written = lineAt(line);
            Matcher colon = SECOND_COLON.matcher(written);
            if (colon.matches() && column > colon.end(1)) {
                return new YamlSyntaxError(
                        line,
                        column,
                        "a colon within a text; put quotes around a text with a colon: "
                                + colon.group(1).strip() + " \""
                                + colon.group(2).replace("\"", "'")
                                + "\"");
            }
            int above = line - 1;
            while (above > 0 && lineAt(above).isBlank()) {
                above--;
            }
            int indent = indentOf(written);
            boolean continued = above > 0 && indent > 0 && !KEY.matcher(written).matches();
            if (continued && message.contains("mapping values")) {
                return new YamlSyntaxError(
                        line,
                        column,
                        "a colon within a text of several lines; put quotes around the whole text");
            }
            if (above == 0 || !KEY.matcher(written).matches()) {
                return null;
            }
            if (indent == indentOf(lineAt(above)) && !KEY.matcher(lineAt(above)).matches()) {
                return missingColon(above);
            }
            return new YamlSyntaxError(
                    line,
                    indent + 1,
                    "this line is indented by " + Counts.of(indent, "space")
                            + ", the line above by "
                            + Counts.of(indentOf(lineAt(above)), "space")
                            + "; expected the same for keys of the same map");
        }
    }
}
