package dev.anachron.rewrite;

import dev.anachron.base.RandomStream;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects a rewritten library to the node whose handler runs on this thread: its clock, random
 * numbers, hash codes and log. It also ends a handler that makes a refused call or loops endlessly.
 * Outside a handler, the library sees the real machine.
 */
public final class Environment {
    /**
     * The most loop turns in one handler. They are counted, not timed, so that a spinning run ends
     * at the same place on every machine.
     */
    static final int ITERATIONS = 20_000_000;

    /** The day on which wall clocks start, since libraries take the time 0 for "never". */
    public static final Instant START = Instant.parse("2024-01-01T00:00:00Z");

    private static final ThreadLocal<Running> RUNNING = ThreadLocal.withInitial(Running::new);

    /** A node, as its library sees it. */
    public interface Machine {
        Instant now();

        long nanoTime();

        long nextLong();

        /** Whether anybody reads the log. It must change nothing but the log. */
        boolean keepsLog();

        void log(String level, String text);
    }

    private static final class Running {
        @Nullable
        Environment environment;

        /** An entry for each call of {@link #isolate} that has not ended. */
        final Deque<Suspended> suspended = new ArrayDeque<>();
    }

    private record Suspended(@Nullable Environment environment) {}

    /** A machine whose time stands still, and whose random numbers depend on no run. */
    private record Fixed(SplittableRandom random) implements Machine {
        @Override
        public Instant now() {
            return START;
        }

        @Override
        public long nanoTime() {
            return 0;
        }

        @Override
        public long nextLong() {
            return random.nextLong();
        }

        @Override
        public boolean keepsLog() {
            return false;
        }

        @Override
        public void log(String level, String text) {}
    }

    private final Machine machine;
    private long identities;
    private int iterations;
    private @Nullable UnsimulatedCallException refused;

    /** @param name makes its identity hash codes differ from those of other nodes */
    public Environment(String name, Machine machine) {
        this.machine = machine;
        this.identities = (long) name.hashCode() << Integer.SIZE;
    }

    /**
     * From now until the end of the next handler, rewritten code on this thread belongs to this
     * node.
     */
    public void enter() {
        RUNNING.get().environment = this;
    }

    /**
     * Runs a handler of the node. A refused call ends it with an exception, even if the library has
     * caught that.
     */
    public void handle(Runnable handler) {
        enter();
        iterations = 0;
        try {
            handler.run();
        } catch (LinkageError e) {
            caught(e);
        } catch (RuntimeException e) {
            throw refused == null ? e : refused;
        } finally {
            RUNNING.get().environment = null;
        }
        if (refused != null) {
            throw refused;
        }
    }

    /** A missing class or method ends the handler, even if the library has only logged it. */
    private void caught(Throwable thrown) {
        if (refused == null && thrown instanceof LinkageError) {
            Throwable cause = thrown.getCause();
            boolean inInitializer = thrown instanceof ExceptionInInitializerError && cause != null;
            refused = new UnsimulatedCallException(
                    inInitializer
                            ? "a class cannot be initialized: " + cause
                            : "a jar is missing, or the adapter was written for another release: "
                                    + thrown.getClass().getSimpleName() + ": "
                                    + thrown.getMessage());
            refused.setStackTrace(
                    (inInitializer && cause != null ? cause : thrown).getStackTrace());
        }
    }

    /** Null outside of a node. */
    static @Nullable Machine machine() {
        Environment current = RUNNING.get().environment;
        return current == null ? null : current.machine;
    }

    /** Writes into the log of the running node, if that is kept. */
    public static void log(String level, Supplier<String> text, @Nullable Throwable thrown) {
        Environment current = RUNNING.get().environment;
        if (current == null) {
            return;
        }
        if (thrown != null) {
            current.caught(thrown);
        }
        if (current.machine.keepsLog()) {
            String line;
            // Only some runs make the text, so the library's toString must not change the node's
            // numbers.
            isolate(level);
            try {
                line = text.get() + (thrown == null ? "" : LogCalls.text(thrown));
            } catch (RuntimeException e) {
                line = "a line that cannot be written" + LogCalls.text(e);
            } finally {
                resume();
            }
            current.machine.log(level, line);
        }
    }

    /** Begins code that only some runs of a process execute, such as the initializer of a class. */
    public static void isolate(String name) {
        Running running = RUNNING.get();
        running.suspended.push(new Suspended(running.environment));
        running.environment =
                new Environment(name, new Fixed(new SplittableRandom(name.hashCode())));
    }

    /** Ends what {@link #isolate} began. */
    public static void resume() {
        Running running = RUNNING.get();
        Environment isolated = running.environment;
        Environment outer = running.suspended.pop().environment();
        if (isolated != null && outer != null && outer.refused == null) {
            outer.refused = isolated.refused;
        }
        running.environment = outer;
    }

    /** Within a node, throws an exception that begins with "it" and these words. */
    public static void refuse(String what) {
        Environment current = RUNNING.get().environment;
        if (current != null) {
            if (current.refused == null) {
                current.refused = new UnsimulatedCallException("it " + what);
            }
            throw current.refused;
        }
    }

    /** Called before each jump backwards. */
    public static void iterate() {
        Environment current = RUNNING.get().environment;
        if (current != null && ++current.iterations > ITERATIONS) {
            refuse(String.format(
                    Locale.ROOT,
                    "spins: its loops have turned %,d times in one event, in which no time passes",
                    ITERATIONS));
        }
    }

    /** The hash code for a new object whose class defines none. */
    public static int identity(Object object) {
        Environment current = RUNNING.get().environment;
        return current == null
                ? System.identityHashCode(object)
                : (int) RandomStream.splitMix(++current.identities) >>> 1;
    }
}
