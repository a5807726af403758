package dev.anachron.histories.event;

import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.edn.EdnReader;
import dev.anachron.history.Outcome;
import dev.anachron.text.MalformedException;
import dev.anachron.text.Nearest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The beginning or the end of an operation, from any format, with the error messages about its
 * missing or wrong fields.
 *
 * @param process a number, or a word for a process that is not a client
 * @param type {@code :invoke}, {@code :ok}, {@code :fail} or {@code :info}
 * @param value the argument or the result; null for none
 * @param error the reason for a failure or an unknown outcome; null for none
 * @param fields all fields of the event; null if there are no others
 * @param place the place of the event
 * @param loggedNanos when a logger wrote it, from the first event on; {@link Recorded#UNKNOWN} if
 *     it is not from a log
 */
public record Event(
        @Nullable Edn process,
        @Nullable Edn type,
        @Nullable Edn function,
        @Nullable Edn value,
        @Nullable String error,
        Edn.@Nullable Fields fields,
        Edn place,
        long loggedNanos) {
    private static final List<String> TYPES = List.of(":invoke", ":ok", ":fail", ":info");
    private static final List<String> REQUIRED_FIELDS =
            List.of(":process", ":type", ":f", ":value");

    private static final Map<String, String> FIELD_SYNONYMS = Map.of(
            ":op", ":f",
            ":func", ":f",
            ":function", ":f",
            ":operation", ":f",
            ":action", ":f",
            ":thread", ":process",
            ":client", ":process",
            ":kind", ":type",
            ":event", ":type",
            ":arg", ":value");

    /** The event in a map whose keys are keywords. */
    public static Event of(Edn.Fields map) throws MalformedException {
        for (int i = 0; i < map.size(); i++) {
            Edn key = map.key(i);
            if (!(key instanceof Edn.Word word) || !word.isKeyword()) {
                throw key.wrong("the field " + Edn.shortened(key) + notKeyword(key));
            }
        }
        Edn error = given(map.get(":error"));
        return new Event(
                given(map.get(":process")),
                map.get(":type"),
                given(map.get(":f")),
                map.get(":value"),
                error == null ? null : error.text(),
                map,
                map,
                Recorded.UNKNOWN);
    }

    public Event withProcess(@Nullable Edn other) {
        return new Event(other, type, function, value, error, fields, place, loggedNanos);
    }

    public Event withValue(Edn other) {
        return new Event(process, type, function, other, error, fields, place, loggedNanos);
    }

    /** Jepsen prints a field that was not given as nil. */
    private static @Nullable Edn given(@Nullable Edn field) {
        return field instanceof Edn.Nil ? null : field;
    }

    /** Whether the event is a transaction without {@code :f}, as Elle allows. */
    boolean isUnnamedTransaction() {
        return function == null && TransactionSyntax.matches(value);
    }

    private static String notKeyword(Edn key) {
        if (key instanceof Edn.Num) {
            return " is a number; expected a keyword." + EdnReader.NO_COMMA;
        }
        String name = ":" + key.name();
        return REQUIRED_FIELDS.contains(name)
                ? " is no keyword; expected " + name
                : " is no keyword; expected one as :value, with a colon before it";
    }

    /** The place of {@code :f}, or that of the event if it has none. */
    public Edn placeOfFunction() {
        return function == null ? place : function;
    }

    /** The value of another field; null if it is missing. */
    public @Nullable Edn more(String keyword) {
        return fields == null ? null : fields.get(keyword);
    }

    /** The node that was asked or answered; null if the event names none. */
    public @Nullable String node() {
        Edn node = given(more(":node"));
        return node == null ? null : node.name();
    }

    /** The whole number in another field; {@link Recorded#UNKNOWN} if there is none. */
    public long number(String keyword) {
        Edn field = more(keyword);
        if (field instanceof Edn.Str text && text.string().matches("\\d{1,18}")) {
            return Long.parseLong(text.string());
        }
        return field instanceof Edn.Num number && number.number() >= 0
                ? number.number()
                : Recorded.UNKNOWN;
    }

    /** What is wrong with the name of the event's process; null for nothing. */
    public @Nullable MalformedException withoutProcess() {
        if (process == null) {
            return place.wrong(lacks(":process"));
        }
        return process instanceof Edn.Num
                        || process instanceof Edn.Word
                        || process instanceof Edn.Str
                ? null
                : process.wrong("process " + Edn.shortened(process)
                        + "; expected the number or the name of one");
    }

    /** The message about a missing field that every operation needs. */
    public String lacks(String keyword) {
        return "this has no " + keyword + "; expected one in every event" + hint(keyword);
    }

    /** A hint for a missing field, if the event has one with a similar name or the same meaning. */
    public String hint(String keyword) {
        if (fields != null) {
            for (int i = 0; i < fields.size(); i++) {
                String key = fields.key(i).text();
                if (!REQUIRED_FIELDS.contains(key)
                        && (keyword.equals(Nearest.of(key, List.of(keyword)))
                                || FieldNames.beginAlike(key.substring(1), keyword.substring(1))
                                || keyword.equals(
                                        FIELD_SYNONYMS.get(key.toLowerCase(Locale.ROOT))))) {
                    return "; is " + key + " meant to be it?";
                }
            }
        }
        return "";
    }

    /** The operation without its colon. Elle's histories may omit it. */
    public String functionName() {
        return function == null ? "txn" : function.name();
    }

    /** {@code :invoke}, {@code :ok} and so on; only a colon if it is missing. */
    public String typeKeyword() {
        if (type == null) {
            return ":";
        }
        return switch (type.text()) {
            case ":invoke", ":ok", ":fail", ":info" -> type.text();
            default -> ":" + type.name().strip().toLowerCase(Locale.ROOT);
        };
    }

    public boolean hasKnownType() {
        return TYPES.contains(typeKeyword());
    }

    /** The error of an event without a known type. */
    public MalformedException wrongType() {
        return type == null
                ? place.wrong(lacks(":type"))
                : type.wrong(
                        "unknown :type " + type.text() + Nearest.expectation(typeKeyword(), TYPES));
    }

    /** The outcome of the operation that this event ends. */
    public Outcome outcome() {
        return switch (typeKeyword()) {
            case ":ok" -> Outcome.OK;
            case ":fail" -> Outcome.FAIL;
            default -> Outcome.INFO;
        };
    }
}
