package dev.anachron.codec.json;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** A value of JSON. */
public interface JsonValue {
    JsonValue NULL = JsonWriter::nullValue;

    void write(JsonWriter out);

    /** Indented, for people; ends with a line end. */
    default String pretty() {
        JsonWriter out = JsonWriter.indented();
        write(out);
        return out.text() + '\n';
    }

    /** On one line, without a line end. */
    default String line() {
        JsonWriter out = JsonWriter.compact();
        write(out);
        return out.text();
    }

    static JsonValue of(@Nullable String text) {
        return out -> out.value(text);
    }

    static JsonValue of(long number) {
        return out -> out.value(number);
    }

    static JsonValue of(boolean truth) {
        return out -> out.value(truth);
    }

    /** The number with all its digits; null when there is none. */
    static JsonValue of(@Nullable BigDecimal number) {
        return number == null ? NULL : raw(number.toPlainString());
    }

    /** A value whose text is JSON already. */
    static JsonValue raw(String json) {
        return out -> out.raw(json);
    }
}
