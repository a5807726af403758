package dev.anachron.program.maelstrom;

import dev.anachron.base.StoredText;
import dev.anachron.base.Value;
import dev.anachron.codec.json.JsonValue;
import dev.anachron.guest.MisbehavedProgramException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Translates between values and the JSON of programs. */
public final class WireValues {
    private static final int MAX_SHOWN = 80;

    private WireValues() {}

    public static JsonValue json(Value value) {
        return switch (value) {
            case Value.Int number -> JsonValue.of(number.number());
            case Value.Text text -> JsonValue.of(text.content());
            default -> JsonValue.of(StoredText.of(value));
        };
    }

    /** Equal JSON values give equal values, however they are written. */
    public static Value value(@Nullable String raw) {
        if (raw == null || raw.equals("null")) {
            return Value.NIL;
        }
        String text = RawObject.string(raw);
        if (text != null) {
            return new Value.Text(text);
        }
        try {
            return Value.of(Long.parseLong(raw));
        } catch (NumberFormatException e) {
            return new Value.Word(RawObject.canonical(raw));
        }
    }

    static String required(RawObject answer, String field) {
        String raw = answer.raw(field);
        if (raw == null) {
            throw new MisbehavedProgramException("the program's '" + answer.text("type")
                    + "' has no '" + field + "'; expected one, which may be null");
        }
        return raw;
    }

    /** The items of an array in a field of an answer. Go writes null for an empty one. */
    static List<String> items(RawObject answer, String field, @Nullable String raw) {
        List<String> items = raw == null || raw.equals("null") ? List.of() : RawObject.items(raw);
        if (items == null) {
            throw malformed(answer, field, "an array, [ … ]");
        }
        return items;
    }

    public static MisbehavedProgramException malformed(
            RawObject answer, String field, String expected) {
        return new MisbehavedProgramException(
                "the program's '" + answer.text("type") + "' has the '" + field + "' "
                        + shown(String.valueOf(answer.raw(field))) + "; expected " + expected);
    }

    /**
     * The beginning of a line for a message. Control characters, which a terminal would obey, are
     * replaced.
     */
    public static String shown(String line) {
        String begin = line.length() > MAX_SHOWN ? line.substring(0, MAX_SHOWN) + "…" : line;
        return begin.replaceAll("\\p{Cntrl}", "\ufffd");
    }
}
