package dev.anachron.histories.notation;

import dev.anachron.histories.Format;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether a text is a history in classroom notation, if the user named no format. It only
 * looks for the marks of each notation; {@link ClassNotation} reads the text and reports mistakes.
 */
public final class NotationRecognition {
    // The forms of an operation

    /** The start of a call of an object's method: {@code x.read(}, {@code q.enqueue(}. */
    private static final String METHOD_CALL =
            "\\p{L}\\w*+\\.(?i:read|write|get|put|set|cas|enq|deq)\\w*+\\(";

    /** The start of a call on a register: {@code W(}, {@code r2(}, {@code write(}. */
    private static final String REGISTER_CALL = "(?i:[wra]\\d*|read|write|get|put|cas)\\(";

    /** A write or read without parentheses: {@code Wx1}. */
    private static final String COMPACT_CALL = "[WR]\\p{Ll}\\d";

    /** The start of a bar with an operation in it: {@code |-- W}, {@code [- r}. */
    private static final String BAR = "(?:\\||\\[-)[ \\t\\-–—─_=<]*+\\p{L}";

    /** A line that is drawn with dashes of any kind: {@code ---}. */
    private static final String DASHES = "[\\-–—─]++";

    // Lines with times

    /** The client at the start of a line: {@code c1}, {@code alice:}. */
    private static final String CLIENT = "^[ \\t]*+[\\p{L}\\d_]++:?[ \\t]++";

    /** {@code c1 write x=1}, even if its times are missing. */
    private static final Pattern WRITE_LINE = Pattern.compile(CLIENT + "write \\w+ ?=");

    /** {@code c2 read x → 1}, even if its times are missing. */
    private static final Pattern READ_LINE =
            Pattern.compile(CLIENT + "read \\w+ ?" + CallParts.ARROW);

    /** Any operation with its times: {@code c1 q.enq(a) from 0 to 9 ms}. */
    private static final Pattern LINE_WITH_TIMES = Pattern.compile(
            CLIENT + "(?:\\w++\\.)?[A-Za-z-]++[ (].{1,80} from \\d[\\d.]* ?\\w{0,2} to \\d");

    // Lanes

    /** A name and its first operation: {@code P1: W(x)a}, {@code A: --|-- q.enq(a) --|}. */
    private static final Pattern NAMED_LANE = Pattern.compile(Lane.NAME + "[ \\t\\-–—─]*+(?:"
            + String.join("|", BAR, REGISTER_CALL, COMPACT_CALL, METHOD_CALL) + ")");

    /** A line that starts with a bar: {@code |-- W(x)a --|}. */
    private static final Pattern UNNAMED_LANE =
            Pattern.compile("^[ \\t]*+[|\\[]" + DASHES + " *+\\p{L}");

    // Parts of lanes, anywhere in a line

    /** No letter, digit or point comes before, so {@code draw(x)} has no {@code w(x)}. */
    private static final String WORD_START = "(?<![\\p{L}\\d.])";

    /** A call with its object: {@code W_1(x}, {@code enqueue(a}. */
    private static final Pattern STRAY_CALL = Pattern.compile(WORD_START
            + "(?i:[wr]_?\\d*|read|write|get|put|cas|enq|deq|enqueue|dequeue)\\( ?\\p{L}");

    /** A whole call without parentheses: {@code Wx1}, {@code RxNIL}. */
    private static final Pattern STRAY_COMPACT_CALL =
            Pattern.compile(WORD_START + "[WR]\\p{Ll}(?:\\d++|NIL)\\b");

    /** A call of a method: {@code x.read(}. */
    private static final Pattern STRAY_METHOD_CALL = Pattern.compile(WORD_START + METHOD_CALL);

    /** A call with a letter for its value, after a name: {@code P1: Wxa}. */
    private static final Pattern CALL_OF_LETTERS = Pattern.compile(": *+[WRwr][xyz]\\w\\b");

    /** The left end of a bar: {@code |-- a}. */
    private static final Pattern BAR_START = Pattern.compile("\\|" + DASHES + " *+\\p{L}");

    /** The right end of a bar: {@code a1--|}. */
    private static final Pattern BAR_END = Pattern.compile("\\p{L}\\d*+" + DASHES + "\\|");

    // Other formats

    /** A word of Jepsen's or Anachron's files: {@code :invoke}, {@code :ok}, {@code "process"}. */
    private static final Pattern RECORDED_WORD =
            Pattern.compile("\\binvoke\\b|:ok\\b|:type\\b|\"(?:type|process|outcome)\"");

    /** The answer in {@code write(x,1):ok}, which is not Jepsen's {@code :ok}. */
    private static final Pattern OK_AFTER_CALL = Pattern.compile("\\) ?:ok\\b");

    /** The start of a logger's name in Jepsen's log: {@code jepsen.core}. */
    private static final String JEPSEN_LOGGER = "jepsen.";

    private NotationRecognition() {}

    /** The notation in which a line of this text begins; empty if the text has another format. */
    public static Optional<Format> of(String text) {
        List<String> lines = withoutComments(text);
        if (lines.stream().anyMatch(NotationRecognition::isRecorded)) {
            return Optional.empty();
        }
        // Timed lines come first, since "c1: write(x,1) from 0 to 9 ms" also begins like a lane.
        if (lines.stream().anyMatch(NotationRecognition::isTimedLine)) {
            return Optional.of(Format.LINES);
        }
        return lines.stream().anyMatch(NotationRecognition::isLane)
                ? Optional.of(Format.LANES)
                : Optional.empty();
    }

    /**
     * Whether a text has a part of a lane anywhere, such as {@code W(x)}. This is weak evidence, so
     * it counts only if no format fits. The reader of lanes can then best explain what is wrong.
     */
    public static boolean resemblesLanes(String text) {
        List<String> lines = withoutComments(text);
        // A log may quote any text before its first operation.
        boolean isLog =
                lines.stream().anyMatch(line -> isRecorded(line) || line.contains(JEPSEN_LOGGER));
        return !isLog && lines.stream().anyMatch(NotationRecognition::hasPartOfLane);
    }

    private static List<String> withoutComments(String text) {
        return PlainSigns.plain(text)
                .lines()
                .filter(line -> !NotationLines.isCommentOrBlank(line))
                .toList();
    }

    private static boolean isTimedLine(String line) {
        return hasAny(line, WRITE_LINE, READ_LINE, LINE_WITH_TIMES);
    }

    private static boolean isLane(String line) {
        return hasAny(line, NAMED_LANE, UNNAMED_LANE);
    }

    private static boolean hasPartOfLane(String line) {
        return hasAny(
                line,
                STRAY_CALL,
                STRAY_COMPACT_CALL,
                STRAY_METHOD_CALL,
                CALL_OF_LETTERS,
                BAR_START,
                BAR_END);
    }

    /** Whether a program recorded the line. A value in classroom notation may be any word. */
    private static boolean isRecorded(String line) {
        return hasAny(OK_AFTER_CALL.matcher(line).replaceAll(")"), RECORDED_WORD)
                && !isLane(line)
                && !isTimedLine(line);
    }

    private static boolean hasAny(String line, Pattern... patterns) {
        return Stream.of(patterns).anyMatch(pattern -> pattern.matcher(line).find());
    }
}
