package dev.anachron.result;

import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/** The content of a file, which may not fit into memory. */
@FunctionalInterface
public interface Content {
    void writeTo(OutputStream out) throws IOException;

    static Content of(byte[] bytes) {
        return out -> out.write(bytes);
    }

    static Content of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** This content after all work that can be done before its file is opened. */
    default Content ready() {
        return this;
    }

    /** Content that is created only when it is needed, by the thread that needs it. */
    static Content later(Supplier<Content> made) {
        return new Content() {
            @Override
            public Content ready() {
                return made.get();
            }

            @Override
            public void writeTo(OutputStream out) throws IOException {
                ready().writeTo(out);
            }
        };
    }

    /** Writes text to a file. */
    @FunctionalInterface
    interface Lines {
        void writeTo(Writer writer) throws IOException;
    }

    /** Text in UTF-8 that is created while it is written. */
    static Content lines(Lines lines) {
        return out -> {
            Writer writer = new BufferedWriter(
                    new OutputStreamWriter(out, StandardCharsets.UTF_8), 1 << 16);
            lines.writeTo(writer);
            writer.flush();
        };
    }

    /** The whole content in memory. */
    default byte[] bytes() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    /** The whole content in memory, as text. */
    default String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }
}
