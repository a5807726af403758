package dev.anachron.rewrite;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.ResourceBundle;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Redirects a rewritten library's logging (SLF4J, Log4j 2, Java's loggers and {@code System.out})
 * to the running node, from {@code info} up.
 */
public final class LogCalls {
    private static final List<String> LEVELS = List.of("info", "warn", "error", "fatal");

    private static final ThreadLocal<PrintStream> CONSOLE = ThreadLocal.withInitial(
            () -> new PrintStream(new Lines(), false, StandardCharsets.UTF_8));

    private LogCalls() {}

    /** The exception and its place, as the end of a line. */
    static String text(Throwable thrown) {
        return ": " + thrown
                + Stream.of(thrown.getStackTrace())
                        .filter(frame -> frame.getModuleName() == null)
                        .findFirst()
                        .map(frame -> " in " + frame.getFileName() + ":" + frame.getLineNumber())
                        .orElse("");
    }

    /** Stands for {@code System.out} and {@code System.err}. */
    public static PrintStream console(PrintStream real) {
        return Environment.machine() == null ? real : CONSOLE.get();
    }

    private static final class Lines extends OutputStream {
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        @Override
        public void write(int character) {
            if (character == '\n') {
                Environment.log(
                        "info", () -> line.toString(StandardCharsets.UTF_8).stripTrailing(), null);
                line.reset();
            } else {
                line.write(character);
            }
        }
    }

    /**
     * A logger of SLF4J or Log4j 2, whose interfaces name the same levels and fill the same braces.
     */
    public static Object logger(@Nullable Object name, Class<?> type) {
        String named = name instanceof Class<?> owner
                ? owner.getName()
                : name instanceof String text ? text : "";
        return Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (logger, method, arguments) ->
                        call(named, logger, method, arguments == null ? new Object[0] : arguments));
    }

    @SuppressWarnings("ReferenceEquality") // a logger equals itself alone
    private static @Nullable Object call(
            String name, Object logger, Method method, Object[] arguments) throws Throwable {
        String called = method.getName();
        if (LEVELS.contains(called)) {
            write(called, arguments);
            return null;
        }
        return switch (called) {
            case "debug", "trace" -> null;
            case "isDebugEnabled", "isTraceEnabled" -> false;
            case "getName", "toString" -> name;
            case "hashCode" -> name.hashCode();
            case "equals" -> logger == arguments[0];
            default ->
                method.isDefault()
                        ? InvocationHandler.invokeDefault(logger, method, arguments)
                        : method.getReturnType() == boolean.class ? true : null;
        };
    }

    private static void write(String level, Object[] arguments) {
        Object last = arguments[arguments.length - 1];
        if (last instanceof Object[] rest && rest.length > 0) {
            last = rest[rest.length - 1];
        }
        Environment.log(
                level, () -> format(arguments), last instanceof Throwable thrown ? thrown : null);
    }

    /**
     * Fills the braces of the pattern with the arguments after it. The pattern is the first
     * argument, or the second after a marker.
     */
    private static String format(Object[] arguments) {
        List<Object> all = Stream.of(arguments)
                .flatMap(argument -> argument instanceof Object[] rest
                        ? Arrays.stream(rest)
                        : Stream.of(argument))
                .toList();
        int next = all.size() > 1 && !(all.get(0) instanceof String) && all.get(1) instanceof String
                ? 1
                : 0;
        String[] parts = String.valueOf(all.isEmpty() ? "" : all.get(next++)).split("\\{}", -1);
        StringBuilder line = new StringBuilder(parts[0]);
        for (int i = 1; i < parts.length; i++) {
            line.append(next < all.size() ? String.valueOf(all.get(next++)) : "{}")
                    .append(parts[i]);
        }
        return line.toString();
    }

    @InsteadOf(Logger.class)
    public static Logger getLogger(String name) {
        Logger logger = new Logger(name, null) {};
        logger.setLevel(Level.INFO);
        logger.addHandler(new Handler() {
            @Override
            public void publish(LogRecord record) {
                int level = record.getLevel().intValue();
                Environment.log(
                        level >= Level.SEVERE.intValue()
                                ? "error"
                                : level >= Level.WARNING.intValue() ? "warn" : "info",
                        () -> new SimpleFormatter().formatMessage(record),
                        record.getThrown());
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        });
        return logger;
    }

    @InsteadOf(value = System.class, method = "getLogger")
    public static System.Logger systemLogger(String name) {
        Logger logger = getLogger(name);
        return new System.Logger() {
            @Override
            public String getName() {
                return name;
            }

            @Override
            public boolean isLoggable(System.Logger.Level level) {
                return logger.isLoggable(julLevel(level));
            }

            @Override
            public void log(
                    System.Logger.Level level,
                    ResourceBundle bundle,
                    String text,
                    Throwable thrown) {
                logger.log(julLevel(level), text, thrown);
            }

            @Override
            public void log(
                    System.Logger.Level level,
                    ResourceBundle bundle,
                    String pattern,
                    Object... arguments) {
                logger.log(julLevel(level), pattern, arguments);
            }
        };
    }

    /** The level of {@code java.util.logging} with the same severity. */
    private static Level julLevel(System.Logger.Level level) {
        return Level.parse(Integer.toString(level.getSeverity()));
    }
}
