package dev.anachron.write;

import dev.anachron.json.Decimals;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes JSON with the same bytes on every machine: with fixed line ends, and decimals without
 * exponents.
 */
final class Json {
    /** Puts nothing between one value and the next. */
    private static final JsonFactory LINES =
            JsonFactory.builder().rootValueSeparator("").build();

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** A mapper is slow to start, so only commands that write trees make one. */
    static final class Trees {
        static final JsonMapper MAPPER = JsonMapper.builder()
                .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
                .build();

        private Trees() {}
    }

    private Json() {}

    static ObjectNode object() {
        return NODES.objectNode();
    }

    /** The reason for an error in a text, without the parser's remarks about itself. */
    static String reason(JacksonException e) {
        return String.valueOf(e.getOriginalMessage()).replaceFirst(" \\(start marker at .*", "");
    }

    /** Indented for readers, with a line end. */
    static byte[] pretty(JsonNode node) {
        DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
        DefaultPrettyPrinter printer =
                new DefaultPrettyPrinter().withObjectIndenter(indenter).withArrayIndenter(indenter);
        String text = Trees.MAPPER.writer().with(printer).writeValueAsString(node);
        return (text + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** On one line, without a line end. */
    static String line(JsonNode node) {
        return Trees.MAPPER.writeValueAsString(node);
    }

    /** Values that are written one by one, without a tree for each. The caller adds the line ends. */
    static Content lines(Consumer<JsonGenerator> lines) {
        return out -> {
            // Closing it would also close the file.
            JsonGenerator json = LINES.createGenerator(ObjectWriteContext.empty(), out);
            try {
                lines.accept(json);
                json.flush();
            } catch (JacksonIOException e) {
                throw e.getCause();
            }
        };
    }

    /** The number with at most this many decimals; null for {@code NaN} and infinities. */
    static JsonNode decimal(double number, int decimals) {
        BigDecimal rounded = Decimals.rounded(number, decimals);
        return rounded == null ? NODES.nullNode() : NODES.numberNode(rounded);
    }
}
