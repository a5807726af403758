package dev.anachron.histories;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of operations in recorded histories (Jepsen's {@code :f}), each with its names in other
 * tools, and the rules for its argument and result.
 */
public enum Function {
    READ("read", "get", "r"),
    WRITE("write", "put", "w", "set"),
    CAS("cas", "compare-and-set"),
    /** For a counter; in Jepsen's tests also for a set. */
    ADD("add"),
    INCREMENT("increment", "inc", "incr"),
    DECREMENT("decrement", "dec", "decr"),
    /**
     * For a set. Maelstrom broadcasts a message to all nodes, and reads the messages that arrived.
     */
    INSERT("insert", "broadcast"),
    REMOVE("remove"),
    APPEND("append"),
    DELETE("delete"),
    PUT_IF_ABSENT("put-if-absent"),
    ACQUIRE("acquire", "lock"),
    RELEASE("release", "unlock"),
    ENQUEUE("enqueue", "enq"),
    DEQUEUE("dequeue", "deq"),
    /** Removes all items from a queue. */
    DRAIN("drain"),
    /** Requests an id that no other client gets. */
    GENERATE("generate"),
    /** A transaction of Jepsen with one micro-operation. */
    TRANSACTION("txn");

    private static final Map<String, Function> BY_NAME = byName();

    private static final Pattern CAMEL_HUMP = Pattern.compile("([a-z])(?=[A-Z])");
    /** Operations of common tests whose objects cannot be checked here. */
    private static final Map<String, String> UNSUPPORTED = Map.of(
            "send", "a message to a log, as in Jepsen's test of Kafka",
            "poll", "a read from a log, as in Jepsen's test of Kafka",
            "subscribe", "a subscription to a log, as in Jepsen's test of Kafka",
            "assign", "a subscription to a log, as in Jepsen's test of Kafka",
            "echo", "a message that comes back, as in Maelstrom's first test");

    @SuppressWarnings("ImmutableEnumChecker") // created by List.of, so it is immutable
    private final List<String> names;

    Function(String... names) {
        this.names = List.of(names);
    }

    /** The operation with this name in any spelling, without a colon; null for none. */
    public static @Nullable Function of(String name) {
        Function function = BY_NAME.get(name);
        return function != null ? function : BY_NAME.get(hyphened(name.strip()));
    }

    /** {@code compareAndSet} and {@code COMPARE_AND_SET} in the form {@code compare-and-set}. */
    private static String hyphened(String name) {
        return CAMEL_HUMP
                .matcher(name)
                .replaceAll("$1-")
                .replace('_', '-')
                .toLowerCase(Locale.ROOT);
    }

    /**
     * The message about an operation whose objects cannot be checked here; null if the operation is
     * unknown.
     */
    public static @Nullable String ofOthers(String name) {
        if (name.equals("transfer")) {
            return ":transfer is a transfer between accounts; expected only reads of all accounts beside it,"
                    + " which --model bank judges";
        }
        String what = UNSUPPORTED.get(name);
        return what == null
                ? null
                : ":" + name + " is " + what
                        + ", which cannot be judged yet; expected operations on registers, counters, sets,"
                        + " lists, key-value stores, locks, queues or unique ids";
    }

    /** All names. */
    public static List<String> names() {
        return List.copyOf(BY_NAME.keySet());
    }

    private static Map<String, Function> byName() {
        Map<String, Function> byName = new LinkedHashMap<>();
        for (Function function : values()) {
            function.names.forEach(name -> byName.put(name, function));
        }
        return byName;
    }

    /** The name for messages. */
    public String text() {
        return names.getFirst();
    }

    /** Whether the end of a successful operation repeats its argument. */
    public boolean repeats() {
        return switch (this) {
            case DELETE, ACQUIRE, RELEASE -> false;
            default -> !answers();
        };
    }

    /** Whether the end of a successful operation must have a result. */
    public boolean answers() {
        return switch (this) {
            case READ, DEQUEUE, DRAIN, GENERATE, TRANSACTION -> true;
            default -> false;
        };
    }

    /** Whether the operation needs an argument. */
    public boolean needsArgument() {
        return switch (this) {
            case WRITE, CAS, ADD, INSERT, REMOVE, APPEND, PUT_IF_ABSENT, ENQUEUE, TRANSACTION ->
                true;
            default -> false;
        };
    }

    /** Whether the value of the object may cause a refusal. */
    public boolean conditional() {
        return this == CAS || this == PUT_IF_ABSENT;
    }

    /** Whether a successful operation may answer {@code false}. */
    public boolean mayBeDenied() {
        return switch (this) {
            case WRITE, APPEND, ENQUEUE, INCREMENT, DECREMENT -> false;
            default -> true;
        };
    }

    static String listed(List<Function> functions) {
        return String.join(", ", functions.stream().map(Function::text).toList());
    }
}
