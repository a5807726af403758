package dev.anachron.histories.format;

import dev.anachron.histories.Format;
import dev.anachron.histories.notation.NotationRecognition;
import dev.anachron.text.MalformedException;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognises the format of a history by its beginning. For a file that is no history, such as a
 * trace or Jepsen's results, the error says what to check instead.
 *
 * @param format the format
 * @param layout the layout of its events
 */
public record Recognition(Format format, Layout layout) {
    /** The layout of events or operations. */
    public enum Layout {
        /** An EDN map for each event. */
        EDN,
        /** A JSON object for each event. */
        JSON,
        /** A line for each event, as in Jepsen's {@code history.txt}. */
        LINES,
        /** Such lines among the other lines of a log. */
        LOG,
        /** A line of JSON for each operation, as Anachron writes it. */
        OPERATIONS,
        /** A line for each read and write of a transaction, without times. */
        PLUME,
        /** A line for each operation, with its two times. */
        TIMED_LINES,
        /** A line for each process, in which a column is a moment. */
        LANES
    }

    static final String EXPECTED =
            "expected a history: Jepsen's history.edn, history.txt or jepsen.log, or its events in JSON;"
                    + " Porcupine's key-value text; Plume's text; Anachron's history.jsonl; or lines such as P1: W(x)a";

    private static final Pattern PLUME = Pattern.compile("^[rw][ \\t]*\\([ \\t]*-?\\d");

    private static final Pattern JSON = Pattern.compile("^(\\[\\s*)?\\{\\s*\"[^\"]*\"\\s*:");
    /** An event of Jepsen, or a line of a log that may have one. */
    private static final Pattern EVENT =
            Pattern.compile("(?i)\":?(type|process)\"\\s*:|\"logger(_name)?\"\\s*:");

    private static final Pattern OPERATION = Pattern.compile(
            "\"(outcome|client|invokedNanos|returnedNanos)\"\\s*:", Pattern.CASE_INSENSITIVE);
    /** An operation of Porcupine, whose input and output depend on its model. */
    private static final Pattern PORCUPINE =
            Pattern.compile("\"ClientId\"\\s*:.*\"(Input|Kind)\"\\s*:", Pattern.DOTALL);

    /** An event in EDN, or an event or operation in JSON. */
    private static final Pattern MAP = Pattern.compile(
            "[\\[(]?\\s*(?:#[\\w.]+\\s*)?\\{[^{}]*?"
                    + "(?::type\\s+:(?:invoke|ok|fail|info)\\b|\"(?:type|process|outcome)\"\\s*:)",
            Pattern.CASE_INSENSITIVE);

    /**
     * The map of a test's options in a log: after Jepsen's announcement of the test, or at the
     * beginning and before a line of the log.
     */
    private static final Pattern TEST_MAP = Pattern.compile(
            "(?:\\b(?:Running test|Test options):\\s*(?=\\{)|^(?=\\{(?s:.*)\\bjepsen\\.(?:util|print)\\b))"
                    + "\\{\\s*:(?!(?:process|type|f|value|index|time|history)\\s)"
                    + "(?![^{}]*:type\\s+:(?:invoke|ok|fail|info)\\b)");

    private static final Pattern PROCESS_FIELD = Pattern.compile("[:\"]process\\b");

    /** The type of an event, which an operation of Anachron does not have. */
    private static final Pattern TYPE =
            Pattern.compile("(?i)\"type\"\\s*:\\s*\":?(?:invoke|ok|fail|info)\"");

    private static final String FOR_EXAMPLE =
            " expected one event a line, for example {\"process\": 0, \"type\": \"invoke\", \"f\":"
                    + " \"write\", \"value\": 1}";
    /** Lines before the history: comments, and the mark before code in Markdown. */
    private static final Pattern LEADING_COMMENTS =
            Pattern.compile("^(?:\\s*(?:```|//|;|# )[^\\n]*\\n)++");
    /** The heading of a table with events or operations, with any separator. */
    private static final Pattern TABLE = Pattern.compile(
            "(?i)^(?=.*(process|client|operation|value))[\"']?[\\w .()-]+[\"']?([,;\\t]"
                    + "[\"']?[\\w .()-]+[\"']?){2,}+\\R");
    /**
     * Other files with a similar beginning: those of Anachron, and those that Jepsen writes beside
     * a history.
     */
    private static final List<OtherFile> OTHER_FILES = List.of(
            new OtherFile(
                    "^\\{\\s*\"Partitions\"",
                    "this is what Porcupine's viewer draws; check the result that it was made of"),
            new OtherFile(
                    "^\\{\\s*\"(traceEvents|displayTimeUnit)\"",
                    "this is a file of trace events for Perfetto; check the result that it was made of"),
            new OtherFile(
                    "^\\{\\s*\"format\"\\s*:\\s*\\d+,\\s*\"anachron\"",
                    "this holds verdicts, and no history; check the folder that it comes from"),
            new OtherFile(
                    "^\\{\\s*\"atNanos\"",
                    "this is the trace of a run; check the history.jsonl that lies beside it"),
            new OtherFile(
                    "^[^{\\n]*[: ,\"](type|process|f|value)\"?[ :][^{\\n]*}",
                    "this begins in the middle of an event. Was the beginning cut off? Take the whole file"),
            new OtherFile(
                    "^\\{\\s*:(valid\\?|stats|perf|timeline|exceptions|workload|results|clock|linear)\\s",
                    "these are the results of a Jepsen test; check the history.edn that lies beside them"),
            new OtherFile(
                    "^\\(\\?<", "this is a log for ShiViz; check the result that it was made of"),
            new OtherFile(
                    "^id,client,process,f,",
                    "this is a table for spreadsheets; check the result that it was made of"));

    /** @param beginning a regular expression */
    private record OtherFile(String beginning, String advice) {}

    /**
     * Examines the beginning of a file.
     *
     * @param beginning the beginning of its text
     * @param asked the format that the user named
     */
    public static Recognition of(String beginning, Format asked) throws MalformedException {
        String all = LEADING_COMMENTS
                .matcher(beginning.replace("\ufeff", ""))
                .replaceFirst("")
                .strip();
        if (all.isEmpty()) {
            throw new MalformedException("there is nothing in this; " + EXPECTED);
        }
        Format classroom = asked == Format.AUTO ? NotationRecognition.of(all).orElse(asked) : asked;
        if (classroom == Format.LINES || classroom == Format.LANES) {
            return new Recognition(
                    classroom, classroom == Format.LANES ? Layout.LANES : Layout.TIMED_LINES);
        }
        for (OtherFile other : OTHER_FILES) {
            if (Pattern.compile(other.beginning).matcher(all).find()) {
                throw new MalformedException(other.advice);
            }
        }
        if (isLogOfTest(all) && asked != Format.ANACHRON && asked != Format.PLUME) {
            return ofEvents(asked, Layout.LOG);
        }
        String text = withoutNoise(all);
        if (asked == Format.ANACHRON) {
            return new Recognition(asked, Layout.OPERATIONS);
        }
        if (PLUME.matcher(text).find() && (asked == Format.AUTO || asked == Format.PLUME)) {
            return new Recognition(Format.PLUME, Layout.PLUME);
        }
        if (asked == Format.PLUME) {
            throw new MalformedException("this is not Plume's text; " + PlumeHistory.EXPECTED);
        }
        if (JSON.matcher(text).find()) {
            return ofJson(text, asked);
        }
        if (TABLE.matcher(text).find() && !LogHistory.begins(text)) {
            throw new MalformedException("this is a table;" + FOR_EXAMPLE);
        }
        if (asked == Format.AUTO
                && !text.startsWith("{")
                && NotationRecognition.resemblesLanes(all)) {
            return new Recognition(Format.LANES, Layout.LANES);
        }
        if ("{[(#;".indexOf(text.charAt(0)) < 0) {
            return ofEvents(asked, LogHistory.begins(text) ? Layout.LINES : Layout.LOG);
        }
        return new Recognition(asked == Format.AUTO ? ofEdn(text) : asked, Layout.EDN);
    }

    /**
     * The text from the first event on, if that is a map. Otherwise the reader of logs skips the
     * text before events.
     */
    private static String withoutNoise(String text) {
        int at = 0;
        for (String line : text.split("(?<=[\\r\\n])")) {
            if (LogHistory.tells(line) || (at == 0 && isValue(line))) {
                return at > 0 && LogHistory.begins(line) ? text.substring(at) : text;
            }
            int event = line.length() - line.stripLeading().length() + Noise.beforeEvent(line);
            if (MAP.matcher(text).region(at + event, text.length()).lookingAt()
                    || text.startsWith("(def ", at + event)) {
                return text.substring(at + event);
            }
            at += line.length();
        }
        return text;
    }

    /**
     * Whether the text is a log that begins with its test, whose generator may have maps that look
     * like events.
     */
    private static boolean isLogOfTest(String text) {
        Matcher test = TEST_MAP.matcher(text);
        return test.find()
                && !PROCESS_FIELD.matcher(text).region(0, test.start()).find();
    }

    private static Recognition ofEvents(Format asked, Layout layout) {
        return new Recognition(asked == Format.AUTO ? Format.JEPSEN : asked, layout);
    }

    private static boolean isValue(String line) {
        return "{[(#;".indexOf(line.charAt(0)) >= 0
                && !Noise.is(line)
                && Noise.beforeEvent(line) == 0;
    }

    private static Recognition ofJson(String text, Format asked) throws MalformedException {
        boolean events = TYPE.matcher(text).find() && !text.contains("\"invokedNanos\"");
        if (OPERATION.matcher(text).find() && !events && asked == Format.AUTO) {
            if (text.startsWith("[")) {
                throw new MalformedException(
                        "these are operations in a JSON array; expected one operation a line, as in"
                                + " history.jsonl");
            }
            return new Recognition(Format.ANACHRON, Layout.OPERATIONS);
        }
        if (PORCUPINE.matcher(text).find()) {
            throw new MalformedException(
                    "these are Porcupine's operations, whose Input and Output only your model"
                            + " understands;" + FOR_EXAMPLE);
        }
        if (!EVENT.matcher(text).find()) {
            throw new MalformedException("this is JSON, but no operation; " + EXPECTED);
        }
        return ofEvents(asked, Layout.JSON);
    }

    private static Format ofEdn(String text) {
        int end = text.indexOf('}');
        String first = end < 0 ? text : text.substring(0, end);
        return first.contains(":key ") && !first.contains(":index ")
                ? Format.PORCUPINE_KV
                : Format.JEPSEN;
    }
}
