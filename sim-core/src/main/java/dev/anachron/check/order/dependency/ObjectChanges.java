package dev.anachron.check.order.dependency;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Effect;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An index of the changes of one object, in which {@link SourceFinder} looks up the change behind a
 * value or a version.
 */
final class ObjectChanges {
    /**
     * The result of a lookup if several changes left the value. It differs from all constants of
     * {@link Source}.
     */
    static final int AMBIGUOUS = -5;

    private final Map<Value, Integer> byValue = new LinkedHashMap<>();

    /** By a value that was left before, the second change that left it. */
    private final Map<Value, Integer> secondByValue = new LinkedHashMap<>();
    /** By a value that was left before, the clients that left it again. */
    private final Map<Value, Set<NodeId>> repeaters = new LinkedHashMap<>();

    private final NavigableMap<Version, Integer> byVersion = new TreeMap<>();
    final ObjectKind kind;
    private final SeenElements elements;

    /** When the first change was invoked. */
    long firstChangeNanos = SimTime.NEVER;

    ObjectChanges(ObjectKind kind) {
        this.kind = kind;
        this.elements = new SeenElements(kind);
        byValue.put(Value.NIL, Source.INITIAL);
    }

    void add(int index, Operation operation, Version version) {
        Command command = operation.command();
        boolean refused = Operations.isRefused(operation);
        elements.add(index, command);
        if (!operation.isRead() && !refused) {
            firstChangeNanos = Math.min(firstChangeNanos, operation.invokedNanos());
        }
        if (command.readsOnly() || refused) {
            return;
        }
        Value written = Effect.of(operation);
        if (written != null && byValue.putIfAbsent(written, index) != null) {
            secondByValue.putIfAbsent(written, index);
            repeaters
                    .computeIfAbsent(written, _ -> new LinkedHashSet<>())
                    .add(operation.client().owner());
        }
        if (!version.equals(Version.NONE)) {
            byVersion.putIfAbsent(version, index);
        }
    }

    /** Whether the object is only written as a whole, so that each read saw exactly one change. */
    boolean register() {
        return kind instanceof ObjectKind.Register;
    }

    /**
     * The elements of an object that only grows, if its reads tell which changes they saw;
     * otherwise null.
     */
    @Nullable
    SeenElements elements() {
        return elements.areToldByReads() ? elements : null;
    }

    /** Whether reads also show the order of the changes. */
    boolean inOrder() {
        return kind.appends() && elements.areToldByReads();
    }

    /** Why reads of the object do not tell which changes they saw, as a sentence. */
    String silence(String key) {
        return register() || kind.resets() != ObjectKind.Resets.NONE
                ? key
                        + " is both written and added to, so reads of it do not tell which changes they saw."
                : elements.silence(key);
    }

    /** The change that left the value; or {@link #AMBIGUOUS}, or a constant of {@link Source}. */
    int ofValue(Value value) {
        if (secondByValue.containsKey(value) || value instanceof Value.Siblings) {
            return AMBIGUOUS;
        }
        return byValue.getOrDefault(value, Source.THIN_AIR);
    }

    /**
     * The first of several changes that left a value, if a reader made all of them after its read;
     * else {@link #AMBIGUOUS}.
     */
    int onlyAfter(Operation read, Value value, List<Operation> operations) {
        int first = byValue.getOrDefault(value, Source.INITIAL);
        boolean later = first >= 0
                && read.precedesInSession(operations.get(first))
                && repeaters.getOrDefault(value, new LinkedHashSet<>()).stream()
                        .allMatch(read.client().owner()::equals);
        return later ? first : AMBIGUOUS;
    }

    /** Whether several changes left the same value. */
    boolean repeats() {
        return !secondByValue.isEmpty();
    }

    int ofVersion(Version version) {
        return byVersion.getOrDefault(version, Source.UNKNOWN);
    }

    /** The change that the store applied last before a version, or the initial state. */
    int before(Version version) {
        Map.Entry<Version, Integer> before = byVersion.lowerEntry(version);
        return before == null ? Source.INITIAL : before.getValue();
    }

    /** Names two changes that left the same value: {@code c1 write x=1 or c2 write x=1}. */
    String both(Value value, List<Operation> operations, OperationWords words) {
        int first = byValue.getOrDefault(value, Source.INITIAL);
        int other = secondByValue.getOrDefault(value, Source.INITIAL);
        String firstText =
                first < 0 ? "the initial state" : operations.get(first).text();
        String otherText = other < 0 ? "another change" : operations.get(other).text();
        return firstText.equals(otherText)
                ? firstText + ", done by " + words.moment(operations.get(first).returnedNanos())
                        + " or by " + words.moment(operations.get(other).returnedNanos())
                : firstText + " or " + otherText;
    }
}
