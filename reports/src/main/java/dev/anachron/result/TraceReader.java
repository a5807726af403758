package dev.anachron.result;

import dev.anachron.trace.LogLine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.JsonNode;

/**
 * Reads {@code trace.jsonl} line by line, since it may not fit into memory. Errors name file, line
 * and column.
 */
public final class TraceReader implements TraceLines, AutoCloseable {
    /**
     * Decoders replace invalid bytes by this character, which Anachron writes only in the logs of
     * nodes.
     */
    private static final char NOT_UTF_8 = '\ufffd';

    private final String name;
    private final BufferedReader lines;
    private long line;
    private boolean ended;

    /**
     * Reads a trace; an empty line ends it.
     *
     * @param name the name of the source for messages
     */
    public TraceReader(String name, BufferedReader lines) {
        this.name = name;
        this.lines = lines;
    }

    public static TraceReader open(Path file) throws DamagedResultException {
        return open(file, in -> in);
    }

    /** Reads a file compressed by gzip. */
    public static TraceReader packed(Path file) throws DamagedResultException {
        return open(file, GZIPInputStream::new);
    }

    private interface Unpacking {
        InputStream of(InputStream in) throws IOException;
    }

    private static TraceReader open(Path file, Unpacking unpacking) throws DamagedResultException {
        try {
            InputStreamReader in = new InputStreamReader(
                    unpacking.of(Files.newInputStream(file)), StandardCharsets.UTF_8);
            return new TraceReader(file.toString(), new BufferedReader(in));
        } catch (NoSuchFileException e) {
            throw new DamagedResultException(file + ": there is no such file");
        } catch (IOException e) {
            throw new DamagedResultException(file + ": cannot be read");
        }
    }

    @Override
    public @Nullable TraceLine next() throws DamagedResultException {
        TraceLine event = null;
        while (event == null && !ended) {
            String text = line();
            if (text == null || text.isEmpty()) {
                ended = true;
            } else {
                line++;
                event = event(text);
            }
        }
        return event;
    }

    private @Nullable String line() throws DamagedResultException {
        try {
            return lines.readLine();
        } catch (IOException e) {
            throw new DamagedResultException(name + ": cannot be read");
        }
    }

    /**
     * The event of a line; null for a line of a node's log, which may differ between equal runs.
     */
    private @Nullable TraceLine event(String text) throws DamagedResultException {
        int odd = text.indexOf(NOT_UTF_8);
        if (odd >= 0 && !text.contains("\"kind\":\"" + LogLine.KIND + "\"")) {
            throw damaged(odd + 1, "this is not UTF-8");
        }
        try {
            JsonNode node = JsonTree.of(text);
            if (node.path("kind").asString("").equals(LogLine.KIND)) {
                return null;
            }
            JsonNode at = node.path("atNanos");
            if (!at.canConvertToLong()) {
                throw damaged(1, "has no whole number 'atNanos'");
            }
            return new TraceLine(at.longValue(), text(node, "place"), text(node, "text"));
        } catch (JacksonException e) {
            TokenStreamLocation place = e.getLocation(); // null for what is nested too deeply
            int column = place == null ? 1 : Math.max(1, place.getColumnNr());
            throw damaged(column, "is not JSON (" + JsonTree.reason(e) + ")");
        }
    }

    private String text(JsonNode node, String key) throws DamagedResultException {
        JsonNode value = node.path(key);
        if (!value.isString()) {
            throw damaged(1, "has no '" + key + "'");
        }
        return value.stringValue();
    }

    private DamagedResultException damaged(int column, String what) {
        return new DamagedResultException(name + ":" + line + ":" + column + ": " + what
                + "; expected an event as 'anachron run' writes it");
    }

    @Override
    public void close() throws DamagedResultException {
        try {
            lines.close();
        } catch (IOException e) {
            throw new DamagedResultException(name + ": cannot be read");
        }
    }
}
