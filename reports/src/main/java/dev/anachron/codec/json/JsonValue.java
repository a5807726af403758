package dev.anachron.codec.json;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** A value of JSON. */
public interface JsonValue {
    JsonValue NULL = JsonGenerator::writeNull;

    void write(JsonGenerator out);

    /** Indented, for people; ends with a line end. */
    default String pretty() {
        return Json.indented(this) + '\n';
    }

    /** On one line, without a line end. */
    default String line() {
        return Json.compact(this);
    }

    static JsonValue of(@Nullable String text) {
        return out -> out.writeString(text);
    }

    static JsonValue of(long number) {
        return out -> out.writeNumber(number);
    }

    static JsonValue of(boolean truth) {
        return out -> out.writeBoolean(truth);
    }

    /** The number with all its digits; null when there is none. */
    static JsonValue of(@Nullable BigDecimal number) {
        return number == null ? NULL : raw(number.toPlainString());
    }

    /** A value whose text is JSON already. */
    static JsonValue raw(String json) {
        return out -> out.writeRawValue(json);
    }
}
