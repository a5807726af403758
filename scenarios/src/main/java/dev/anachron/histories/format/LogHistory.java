package dev.anachron.histories.format;

import dev.anachron.histories.Limits;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.edn.EdnReader;
import dev.anachron.histories.event.Event;
import dev.anachron.histories.event.Events;
import dev.anachron.histories.event.Findings;
import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the events that Jepsen printed ({@code jepsen.print/op->str}): process, type, function,
 * value and perhaps an error, with tabs between them. In {@code history.txt} each has a line. In a
 * log or on a terminal a logger's words come first, and whatever else the log says is passed over:
 *
 * <pre>
 * INFO  jepsen.util - 0 :invoke :read nil
 * 2026-01-01 00:00:01,000{GMT} INFO [jepsen worker 0] jepsen.util: 0 :invoke :read nil
 * INFO [2026-01-01 00:00:01,000] jepsen worker 0 - jepsen.util 0 :invoke :read nil
 * </pre>
 */
public final class LogHistory {
    private static final String SPACE = "[\\s\\h]";

    /** The name of a logger of Jepsen with its message. */
    private static final Pattern LOGGED = Pattern.compile(
            "^.*?\\bjepsen\\.[\\w.$-]+(?:" + SPACE + "+-|:)?" + SPACE + "+(?=-?\\d|:)");

    /** {@code 0 :invoke :read}, possibly cut off. */
    private static final Pattern OPERATION = Pattern.compile(
            "^(-?\\d+|:[\\w-]+)" + SPACE + "+(:[^\\s\\h]*)" + SPACE + "+(:?[^\\s\\h]+)(" + SPACE
                    + ".*)?$",
            Pattern.DOTALL);

    private static final Pattern CUT_OFF =
            Pattern.compile("^-?\\d+(" + SPACE + "+:[\\w-]*){0,2}" + SPACE + "*$");
    private static final Pattern COMMENT = Pattern.compile("^" + SPACE + "*(;|#|//|```)");

    /** The number of characters of a line in which the text of a logger is expected. */
    private static final int LONGEST_LOGGER = 1_000;

    private final Characters in;
    private final Findings findings;
    /** Whether each operation follows the text of a logger. */
    private final boolean logged;

    private boolean foundEvent;
    private final LogClock clock = new LogClock();
    private final SkippedEvents skipped = new SkippedEvents();

    /**
     * The error for the first line that has an event as a map after other text; reported if no line
     * is an operation.
     */
    private @Nullable MalformedException prefixProblem;
    /**
     * The text of the logger before the last operation, with 0 for every digit, to recognise a last
     * line that was cut off.
     */
    private String loggerShape = "";
    /** Whether the last operation had an error, whose text may continue on the next line. */
    private boolean errorMayContinue;

    public LogHistory(Characters in, boolean logged, Findings findings) {
        this.in = in;
        this.logged = logged;
        this.findings = findings;
    }

    /** Whether the file begins with an operation, as {@code history.txt} does. */
    static boolean begins(String text) {
        return text.lines()
                .filter(line -> !line.isBlank() && !COMMENT.matcher(line).find())
                .findFirst()
                .map(SavedLine::asWritten)
                .filter(line -> OPERATION.matcher(line).matches())
                .isPresent();
    }

    /** Whether a line has an operation, with or without the text of a logger. */
    static boolean tells(String line) {
        Matcher logger = logger(line);
        String afterLogger =
                SavedLine.asWritten(logger.lookingAt() ? line.substring(logger.end()) : line);
        return OPERATION.matcher(afterLogger.stripTrailing()).matches();
    }

    /** Looks for the text of a logger. A text in quotation marks belongs to a value. */
    private static Matcher logger(String line) {
        int end = Math.min(line.length(), LONGEST_LOGGER);
        int quote = line.indexOf('"');
        boolean value = quote >= 0 && OPERATION.matcher(line).matches();
        return LOGGED.matcher(line).region(0, value ? Math.min(quote, end) : end);
    }

    public void readInto(Events events) throws IOException, MalformedException {
        int first = in.line();
        while (in.peek() != Characters.END && !findings.full() && !events.enough()) {
            int number = in.line();
            String line = SavedLine.asWritten(Limits.line(in));
            try {
                Event event = COMMENT.matcher(line).find() ? null : event(line, number);
                if (event != null) {
                    foundEvent = true;
                    errorMayContinue = event.error() != null;
                    events.take(event);
                }
            } catch (MalformedException e) {
                foundEvent = true;
                events.missed();
                findings.add(e);
            }
        }
        if (foundEvent) {
            skipped.end(findings);
        } else if (prefixProblem != null) {
            findings.add(prefixProblem);
        } else if (skipped.firstLine() > 0) {
            findings.add(
                    skipped.firstLine(),
                    1,
                    "this line is not an operation as Jepsen prints it; expected for example"
                            + " INFO jepsen.util - 0 :invoke :read nil, or only 0 :invoke :read nil");
        } else {
            findings.add(first, 1, "no line of this is an operation; " + Recognition.EXPECTED);
        }
    }

    private @Nullable Event event(String line, int number) throws IOException, MalformedException {
        Matcher logger = logger(line);
        boolean found = logger.lookingAt();
        int start = found ? logger.end() : 0;
        String afterLogger = line.substring(start);
        if (OPERATION.matcher(afterLogger).matches()) {
            if (found) {
                loggerShape = shape(line.substring(0, start));
            }
            if (found || !logged) {
                return parseEvent(
                        afterLogger, number, start + 1, clock.nanos(line.substring(0, start)));
            }
        }
        boolean last = in.peek() == Characters.END;
        if (last
                && !line.isBlank()
                && (CUT_OFF.matcher(afterLogger).matches()
                        || loggerShape.startsWith(shape(line.strip())))) {
            throw cutOff(number, start + 1);
        }
        if (!found
                && !logged
                && foundEvent
                && !errorMayContinue
                && !afterLogger.isBlank()
                && !Noise.is(afterLogger)) {
            throw new MalformedException(
                    number,
                    1,
                    "this line is no operation; expected process, :type, :f and value with tabs between"
                            + " them");
        }
        skipped.take(afterLogger, number);
        if (!foundEvent && prefixProblem == null) {
            prefixProblem = Noise.prefix(line, number);
        }
        return null;
    }

    private static String shape(String line) {
        return line.replaceAll("\\d", "0");
    }

    private static MalformedException cutOff(int line, int column) {
        return new MalformedException(
                line,
                column,
                "this is only a part of an operation; expected process, :type, :f and value. Was the"
                        + " file cut off? Then delete this line, and the rest is judged");
    }

    /** The operation in the message of a log in JSON; null if it has none. */
    static @Nullable Event message(Edn.Str message, Edn.Fields entry, LogClock clock)
            throws IOException, MalformedException {
        String stamp = entry.get(":@timestamp") instanceof Edn.Str text ? text.string() : "";
        return OPERATION.matcher(message.string()).matches()
                ? parseEvent(message.string(), entry.line(), message.column(), clock.nanos(stamp))
                : null;
    }

    private static Event parseEvent(String text, int line, int column, long nanos)
            throws IOException, MalformedException {
        Characters rest = Characters.of(text, line, column);
        List<Edn> parts = new EdnReader(rest, false).next(4);
        if (parts.size() < 4) {
            throw cutOff(line, column);
        }
        String error = error(rest, parts);
        Edn process = parts.getFirst();
        return new Event(
                process, parts.get(1), parts.get(2), parts.get(3), error, null, process, nanos);
    }

    /** The text of an error, which Jepsen prints without quotes, so it need not be EDN. */
    private static @Nullable String error(Characters rest, List<Edn> parts)
            throws IOException, MalformedException {
        int line = rest.line();
        int column = rest.column();
        int separator = rest.peek();
        String error = rest.restOfLine();
        String type = parts.get(1).text();
        if (error.replaceAll(SPACE, "").isEmpty()) {
            return null;
        }
        boolean fits = separator == '\t'
                || (Character.isWhitespace(separator)
                        && (type.equals(":fail") || type.equals(":info")));
        if (!fits) {
            throw new MalformedException(
                    line,
                    column,
                    "found " + error.strip() + " after the value "
                            + Edn.shortened(parts.get(3))
                            + "; expected one value."
                            + (separator == ',' ? EdnReader.NO_COMMA : ""));
        }
        return error.strip();
    }
}
