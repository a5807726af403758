package dev.anachron.codec.json;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;

/** Writes JSON with Jackson's generator, set up to give the same text on every machine. */
public final class Json {
    /** Jackson writes doubles itself, since the text of the JDK differs between versions. */
    private static final JsonFactory GENERATORS = JsonFactory.builder()
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .rootValueSeparator("")
            .build();

    private static final ObjectWriteContext INDENTED = new ObjectWriteContext.Base() {
        @Override
        public PrettyPrinter getPrettyPrinter() {
            DefaultIndenter lines = new DefaultIndenter("  ", "\n");
            return new DefaultPrettyPrinter().withObjectIndenter(lines).withArrayIndenter(lines);
        }
    };

    private Json() {}

    /** Writes values in UTF-8 without white space, and leaves the stream open. */
    public static void write(OutputStream out, Consumer<JsonGenerator> values) throws IOException {
        try (JsonGenerator json = GENERATORS.createGenerator(ObjectWriteContext.empty(), out)) {
            values.accept(json);
        } catch (JacksonException e) {
            if (e.getCause() instanceof IOException ofFile) {
                throw ofFile; // a full disk or an interruption, which Jackson has wrapped
            }
            throw e;
        }
    }

    /** A value without white space. */
    public static String compact(JsonValue value) {
        return text(ObjectWriteContext.empty(), value);
    }

    /** A value with each member on a line of its own. */
    static String indented(JsonValue value) {
        return text(INDENTED, value);
    }

    /**
     * The value as text. It is written as bytes first, since only then does Jackson escape unpaired
     * surrogates.
     */
    private static String text(ObjectWriteContext layout, JsonValue value) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (JsonGenerator json = GENERATORS.createGenerator(layout, text)) {
            value.write(json);
        }
        return new String(text.toByteArray(), StandardCharsets.UTF_8);
    }
}
