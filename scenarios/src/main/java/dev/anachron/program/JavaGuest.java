package dev.anachron.program;

import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.guest.Guest;
import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.program.facts.FactLine;
import dev.anachron.program.language.JavaValues;
import dev.anachron.program.process.LimitClock;
import dev.anachron.result.JsonTree;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Runs a {@link JavaProgram} from a node's start to its crash: delivers messages and timers,
 * collects output, and stops it if it hangs or floods. The public static methods are called by the
 * program's rewritten classes.
 */
public final class JavaGuest implements Guest {
    private static final ThreadLocal<JavaGuest> CURRENT = new ThreadLocal<>();
    private static final int OUTPUT_AT_MOST = 64 << 20;

    /** Low enough that even short lines reach it long before the handler counts as hanging. */
    private static final int LOG_AT_MOST = 4 << 20;

    private static final int TURNS_PER_CHECK = 1 << 10;

    final SortedMap<String, Long> timers = new TreeMap<>();
    final RandomStream random;
    long nowNanos;

    private final Callable<JavaProgram> constructor;
    private final long patienceNanos;
    private final Deque<String> inputs = new ArrayDeque<>();
    private final List<String> outputs = new ArrayList<>();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private final PrintStream printed = new PrintStream(errors, false, StandardCharsets.UTF_8);
    private @Nullable JavaProgram program;
    private boolean woken;
    private long stepStartNanos;
    private long outputBytes;
    private long factBytes;
    private int loopTurns;

    /**
     * Ends a handler. It is an error, so that the program's own {@code catch (Exception e)} lets it
     * pass.
     */
    private static final class StopError extends Error {
        StopError(String why) {
            super(why);
        }
    }

    JavaGuest(Callable<JavaProgram> constructor, long seed, long patienceNanos) {
        this.constructor = constructor;
        this.random = RandomStream.root(seed);
        this.patienceNanos = patienceNanos;
    }

    static JavaGuest current() {
        return Objects.requireNonNull(
                CURRENT.get(), "a JavaProgram runs only in the handlers that Anachron calls");
    }

    /** Replaces {@code System.exit}. */
    @SuppressWarnings("DoNotCallSuggester") // rewritten classes call it
    public static void exit(int code) {
        throw new StopError("has ended with exit code " + code);
    }

    /** Replaces {@code System.out} and {@code System.err}. */
    public static PrintStream log() {
        return current().printed;
    }

    /** Is called in each turn of a loop, since Java cannot stop a thread from outside. */
    public static void loops() {
        JavaGuest guest = current();
        if (guest.outputBytes + guest.factBytes > OUTPUT_AT_MOST) {
            throw floods(OUTPUT_AT_MOST);
        } else if (guest.errors.size() - guest.factBytes > LOG_AT_MOST) {
            throw floods(LOG_AT_MOST);
        } else if (++guest.loopTurns % TURNS_PER_CHECK == 0
                && LimitClock.nanos() - guest.stepStartNanos > guest.patienceNanos) {
            throw new StopError("hangs: it still works after "
                    + guest.patienceNanos / SimTime.SECOND + " s of real time");
        }
    }

    private static StopError floods(int bytes) {
        return new StopError("floods: it wrote more than " + (bytes >> 20) + " MB without a pause");
    }

    void send(String dest, Map<String, ?> body) {
        String line = new JsonObject()
                .put("dest", dest)
                .set("body", JavaValues.json(body))
                .line();
        outputBytes += line.length();
        outputs.add(line);
    }

    void note(Map<String, ?> fact) {
        int before = errors.size();
        printed.print("\n" + FactLine.PREFIX + " " + JavaValues.json(fact).line() + "\n");
        factBytes += errors.size() - before;
    }

    @Override
    public List<String> untilQuiet() {
        CURRENT.set(this);
        stepStartNanos = LimitClock.nanos();
        outputBytes = 0;
        factBytes = 0;
        outputs.clear();
        try {
            if (program == null) {
                program = constructor.call();
            }
            handle(program);
            return List.copyOf(outputs);
        } catch (Exception | Error e) {
            program = null; // it may have used up the memory
            boolean wrapped = e instanceof InvocationTargetException
                    || e instanceof ExceptionInInitializerError;
            throw failure(wrapped ? Objects.requireNonNullElse(e.getCause(), e) : e);
        } finally {
            CURRENT.remove();
        }
    }

    private void handle(JavaProgram node) {
        while (!inputs.isEmpty()) {
            JsonNode message = JsonTree.of(inputs.remove());
            node.onMessage(message.get("src").stringValue(), JavaValues.map(message.get("body")));
        }
        if (woken) {
            woken = false;
            for (String name : List.copyOf(timers.keySet())) {
                if (timers.getOrDefault(name, Long.MAX_VALUE) <= nowNanos) {
                    timers.remove(name);
                    node.onTimer(name);
                }
            }
        }
    }

    private static MisbehavedProgramException failure(Throwable thrown) {
        return new MisbehavedProgramException("the program "
                + (thrown instanceof StopError ? thrown.getMessage() : "threw " + thrown)
                + Stream.of(thrown.getStackTrace())
                        .filter(frame ->
                                JavaProgramClasses.LOADER.equals(frame.getClassLoaderName()))
                        .limit(5)
                        .map(frame -> "\n  in " + frame.getMethodName() + " (" + frame.getFileName()
                                + ":" + frame.getLineNumber() + ")")
                        .collect(Collectors.joining()));
    }

    @Override
    public List<String> errorLines() {
        if (errors.size() == 0) {
            return List.of();
        }
        String text = errors.toString(StandardCharsets.UTF_8);
        errors.reset();
        return text.lines().filter(line -> !line.isEmpty()).toList();
    }

    @Override
    public void setClocks(long monotonicNanos, long wallNanos) {
        nowNanos = monotonicNanos;
    }

    @Override
    public void wake() {
        woken = true;
    }

    @Override
    public void tell(String line) {
        inputs.add(line);
    }

    @Override
    public long wakesAtNanos() {
        return timers.isEmpty() ? Long.MAX_VALUE : Collections.min(timers.values());
    }

    @Override
    public String unfinished() {
        return "";
    }

    @Override
    public boolean keepsTime() {
        return false;
    }

    @Override
    public boolean isMute() {
        return false;
    }

    @Override
    public void end() {
        program = null;
    }
}
