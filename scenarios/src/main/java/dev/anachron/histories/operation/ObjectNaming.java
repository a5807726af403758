package dev.anachron.histories.operation;

import dev.anachron.histories.Function;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.Recorded;
import dev.anachron.history.Outcome;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds how a history names its objects and wraps its values, and unwraps them: {@code [x 5]} may
 * be the value 5 of object x.
 *
 * @param keyed whether operations name their objects under {@code :key}
 * @param tupled whether values are Jepsen's independent tuples, {@code [key value]}
 * @param quoted whether texts keep their quotation marks, since otherwise a text and another name
 *     would be equal
 * @param versioned whether every value has a version, {@code [version value]}, as in Jepsen's test
 *     of etcd. The version is nil before an operation, and a number afterwards
 */
record ObjectNaming(boolean keyed, boolean tupled, boolean quoted, boolean versioned) {
    /** The naming that the operations of a history show. */
    static ObjectNaming in(List<Recorded> operations) {
        boolean tupled = tuplesIn(operations);
        Set<String> texts = new HashSet<>();
        Set<String> others = new HashSet<>();
        for (Recorded operation : operations) {
            Edn key = key(operation, tupled);
            if (key instanceof Edn.Str string) {
                texts.add(string.string());
            } else if (key != null) {
                others.add(key.text());
            }
        }
        return new ObjectNaming(
                operations.stream().anyMatch(recorded -> recorded.key != null),
                tupled,
                texts.stream().anyMatch(others::contains),
                tupled && versioned(operations));
    }

    /**
     * Whether every operation has an argument {@code [nil …]}, and some have an answer
     * {@code [1 …]}.
     */
    private static boolean versioned(List<Recorded> operations) {
        return operations.stream()
                        .allMatch(recorded -> version(recorded.argument) instanceof Edn.Nil)
                && operations.stream()
                        .anyMatch(recorded -> recorded.outcome == Outcome.OK
                                && version(recorded.result) instanceof Edn.Num);
    }

    /** The version in {@code [key [version value]]}; null for any other form. */
    private static @Nullable Edn version(@Nullable Edn value) {
        return value instanceof Edn.Vec tuple
                        && tuple.size() == 2
                        && tuple.get(1) instanceof Edn.Vec pair
                        && pair.size() == 2
                ? pair.get(0)
                : null;
    }

    /** A value without the name of its object. */
    @Nullable
    Edn unwrapped(@Nullable Edn value) {
        return tupled && value instanceof Edn.Vec pair && pair.size() == 2
                ? unversioned(pair.get(1))
                : value;
    }

    /** A value without its version. */
    Edn unversioned(Edn value) {
        return versioned && value instanceof Edn.Vec pair && pair.size() == 2 ? pair.get(1) : value;
    }

    /** The name of an object: a text as it is, anything else in EDN's notation. */
    String nameOf(Edn key) {
        return key instanceof Edn.Str string && !quoted ? string.string() : key.text();
    }

    private static @Nullable Edn key(Recorded operation, boolean tupled) {
        if (operation.key != null) {
            return operation.key;
        }
        if (operation.function == Function.TRANSACTION) {
            return operation.argument instanceof Edn.Vec all
                            && !all.items().isEmpty()
                            && all.get(0) instanceof Edn.Vec micro
                            && micro.size() > 1
                    ? micro.get(1)
                    : null;
        }
        return tupled
                        && operation.argument instanceof Edn.Vec pair
                        && !pair.items().isEmpty()
                ? pair.get(0)
                : null;
    }

    /**
     * Whether the first operation has a tuple as its value. If every read begins with nil, this is
     * a value of two parts instead, since a read of a tuple names its object.
     */
    private static boolean tuplesIn(List<Recorded> operations) {
        Recorded first = operations.isEmpty() ? null : operations.getFirst();
        if (first == null
                || first.key != null
                || !(first.argument instanceof Edn.Vec tuple)
                || tuple.size() != 2) {
            return false;
        }
        boolean named = first.function != Function.CAS || tuple.get(1) instanceof Edn.Vec;
        List<Recorded> reads = operations.stream()
                .filter(recorded ->
                        recorded.function.answers() && recorded.function != Function.TRANSACTION)
                .toList();
        boolean readsNameNoObject =
                reads.stream().allMatch(recorded -> recorded.argument instanceof Edn.Nil);
        return named && (reads.isEmpty() || !readsNameNoObject);
    }
}
