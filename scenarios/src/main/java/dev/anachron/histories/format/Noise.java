package dev.anachron.histories.format;

import dev.anachron.text.MalformedException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the text that a log or a terminal left in a history file: whole lines without an
 * operation, and text before an event in its line.
 */
final class Noise {
    /** The number of characters of a line that are examined. */
    static final int ENOUGH = 400;

    private static final String LOG_START = "^\\s*(?:"
            + "[^{\"]*?\\b(?:TRACE|DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL|SEVERE)\\b"
            + "|[^{\"]*?(?:\\[(?:trace|debug|info|warn|warning|error)\\]|\\blevel=)"
            + "|[\\[(]?\\d{4}[-/.]\\d\\d[-/.]\\d\\d[T ]+\\d\\d:\\d\\d"
            + "|[\\[(]?\\d\\d:\\d\\d:\\d\\d\\b"
            + "|[A-Z][a-z]{2} +\\d{1,2} \\d\\d:\\d\\d:\\d\\d "
            + "|Picked up _?(?:JAVA|JDK)_|OpenJDK |Java HotSpot"
            + "|Exception in thread |Caused by: |at [\\w.$/]+\\("
            + "|Everything looks good|Analysis invalid|Errors occurred during analysis"
            + "|[$%] |[^\\s{\\[(\"]+[$%#] )";

    private static final Pattern LINE = Pattern.compile(LOG_START);

    /** An operation, which is never skipped. */
    private static final Pattern OPERATION = Pattern.compile(
            ":(?:invoke|ok|fail|info)\\b|[:\"]process\\b|[:\"](?:type|outcome)\"?[\\s:]");

    /** An event in a map after the text of a logger. */
    private static final Pattern EVENT =
            Pattern.compile(LOG_START + "[^{\"]*?(?=(?:#[\\w.]+)?\\{\\s*[:\"]\\w+\"?[\\s:])");

    /** The prompt of Clojure's REPL before code. */
    private static final Pattern PROMPT = Pattern.compile("^[\\w.-]+=> +(?=[(\\[{])");

    /** Any text before an event in a map. */
    private static final Pattern PREFIX = Pattern.compile(
            "^\\h*+([^{]++)\\{[^{}]*?[:\"]type\"?[\\s:\"]++(?:invoke|ok|fail|info)\\b");

    private Noise() {}

    /**
     * Whether a line, of which the beginning is enough, is certainly a remark of a program or a
     * command.
     */
    static boolean is(String line) {
        return LINE.matcher(line).region(0, Math.min(line.length(), ENOUGH)).lookingAt()
                && !OPERATION.matcher(line).find();
    }

    /** The number of characters before the event in a line; 0 if there is no event. */
    static int beforeEvent(String line) {
        Matcher prompt = PROMPT.matcher(line);
        if (prompt.lookingAt()) {
            return prompt.end();
        }
        Matcher event = EVENT.matcher(line);
        return event.find() ? line.codePointCount(0, event.end()) : 0;
    }

    /**
     * The problem of a line whose event follows text that is not from a logger; null if it has no
     * such event.
     */
    static @Nullable MalformedException prefix(String line, int number) {
        Matcher prefix = PREFIX.matcher(line).region(0, Math.min(line.length(), ENOUGH));
        return prefix.lookingAt()
                ? new MalformedException(
                        number,
                        prefix.start(1) + 1,
                        "'" + prefix.group(1).strip() + "' comes before the event; expected only"
                                + " the event. Delete such text from each line")
                : null;
    }
}
