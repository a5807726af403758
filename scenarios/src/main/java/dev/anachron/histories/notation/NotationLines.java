package dev.anachron.histories.notation;

import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the lines with operations in a text in classroom notation, and limits their size. */
final class NotationLines {
    static final int OPERATIONS_AT_MOST = 1000;
    private static final int COLUMNS_AT_MOST = 1000;

    /** The start of {@code # a}, {@code // a}, {@code ; a}, a fence of Markdown or a blank line. */
    private static final Pattern COMMENT_OR_BLANK = Pattern.compile("\\s*(?:#|//|;|```|$)");

    /** A line in plain signs, with its number in the file. */
    record Line(String text, int number) {}

    private NotationLines() {}

    static List<Line> read(Characters text) throws IOException, MalformedException {
        List<Line> lines = new ArrayList<>();
        while (text.peek() != Characters.END) {
            int number = text.line();
            String line = PlainSigns.plain(text.restOfLine()).stripTrailing();
            if (line.length() > COLUMNS_AT_MOST) {
                throw new MalformedException(
                        number,
                        COLUMNS_AT_MOST + 1,
                        "this line is too long; expected at most " + COLUMNS_AT_MOST + " columns");
            }
            if (!isCommentOrBlank(line)) {
                lines.add(new Line(line, number));
            }
            if (lines.size() > OPERATIONS_AT_MOST) {
                throw tooManyOperations(number);
            }
        }
        return lines;
    }

    static boolean isCommentOrBlank(String line) {
        return COMMENT_OR_BLANK.matcher(line).lookingAt();
    }

    static MalformedException tooManyOperations(int line) {
        return new MalformedException(
                line,
                1,
                "this notation is for at most " + OPERATIONS_AT_MOST
                        + " operations; expected a longer history in EDN or JSON");
    }
}
