package dev.anachron.adapter.hazelcast;

import com.hazelcast.logging.AbstractLogger;
import com.hazelcast.logging.LogEvent;
import java.util.function.BiConsumer;
import java.util.logging.Level;
import org.jspecify.annotations.Nullable;

/**
 * Passes Hazelcast's log lines, from the level {@code INFO} on, to the trace. It can also rethrow
 * the exceptions that Hazelcast only logs.
 */
final class TraceLogger extends AbstractLogger {
    private final BiConsumer<String, String> lines;
    private final boolean rethrows;

    TraceLogger(BiConsumer<String, String> lines, boolean rethrows) {
        this.lines = lines;
        this.rethrows = rethrows;
    }

    @Override
    public void log(Level level, @Nullable String message) {
        if (isLoggable(level)) {
            lines.accept(
                    name(level),
                    String.valueOf(message).strip().replace("\n\t", " ").replace('\n', ' '));
        }
    }

    private static String name(Level level) {
        if (level.equals(Level.SEVERE)) {
            return "error";
        }
        return level.equals(Level.WARNING) ? "warn" : "info";
    }

    @Override
    public void log(Level level, @Nullable String message, Throwable thrown) {
        if (rethrows && thrown instanceof RuntimeException exception) {
            throw exception;
        } else if (thrown instanceof Error error) {
            throw error;
        }
        log(level, thrown.getClass().getSimpleName() + ": " + message);
    }

    @Override
    @SuppressWarnings("deprecation") // the interface still demands it
    public void log(LogEvent event) {
        log(event.getLogRecord().getLevel(), event.getLogRecord().getMessage());
    }

    @Override
    public Level getLevel() {
        return Level.INFO;
    }

    @Override
    public boolean isLoggable(Level level) {
        return level.intValue() >= Level.INFO.intValue();
    }
}
