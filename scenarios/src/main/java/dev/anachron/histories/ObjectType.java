package dev.anachron.histories;

import static dev.anachron.histories.Function.*;

import dev.anachron.base.Command;
import dev.anachron.base.Command.Dequeue.Takes;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The types of objects in a history, with their operations. */
public enum ObjectType {
    REGISTER("register", READ, WRITE, TRANSACTION),
    CAS_REGISTER("cas-register", READ, WRITE, CAS, PUT_IF_ABSENT, DELETE),
    COUNTER("counter", READ, ADD, INCREMENT, DECREMENT),
    SET("set", READ, ADD, INSERT, REMOVE),
    LIST_APPEND("list-append", READ, APPEND, TRANSACTION),
    /** Texts that can be written, extended and deleted. A missing text is an empty one. */
    KV("kv", READ, WRITE, APPEND, DELETE, CAS, PUT_IF_ABSENT),
    LOCK("lock", ACQUIRE, RELEASE, READ, WRITE),
    QUEUE("queue", ENQUEUE, DEQUEUE),
    /** Returns its items in any order, like a broker that delivers some of them again. */
    UNORDERED_QUEUE("unordered-queue", ENQUEUE, DEQUEUE, DRAIN),
    UNIQUE_IDS("unique-ids", GENERATE),
    /** Recognised by the operations. Each object may have another type. */
    AUTO("auto", Function.values());

    private final String text;

    @SuppressWarnings("ImmutableEnumChecker") // no other code has the array
    private final Set<Function> functions;

    ObjectType(String text, Function... functions) {
        this.text = text;
        this.functions = EnumSet.noneOf(Function.class);
        this.functions.addAll(List.of(functions));
    }

    /** The name for the command line. */
    public String text() {
        return text;
    }

    /** The names for the command line. */
    public static List<String> names() {
        return Stream.of(values()).map(ObjectType::text).toList();
    }

    public boolean knows(Function function) {
        return functions.contains(function);
    }

    /** The message about an operation that this type does not have. */
    public String refusal(Function function) {
        return "a " + text + " knows no :" + function.text() + "; expected one of "
                + Function.listed(functions());
    }

    public List<Function> functions() {
        return List.copyOf(functions);
    }

    public Command dequeue(String key) {
        return new Command.Dequeue(key, this == UNORDERED_QUEUE ? Takes.ANY : Takes.FIRST);
    }

    /** The first type with all these operations, or {@link #AUTO}. */
    public static ObjectType of(Set<Function> functions) {
        return Stream.of(values())
                .filter(type -> type.functions.containsAll(functions))
                .findFirst()
                .orElse(AUTO);
    }
}
