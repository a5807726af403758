package dev.anachron.check.linearizability;

import dev.anachron.history.Operation;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A contradiction in words.
 *
 * @param sentence why the operations cannot all be true
 * @param operations the operations that it names, in the order of invocation
 */
record Wording(String sentence, List<Operation> operations) {

    /** A sentence and the operations that it names, in any order. */
    static Wording of(String sentence, Stream<Operation> operations) {
        return new Wording(sentence, inOrder(operations));
    }

    /** The operations in the order of invocation, each once. */
    static List<Operation> inOrder(Stream<Operation> operations) {
        Set<Operation> each = new TreeSet<>(
                Comparator.comparingLong(Operation::invokedNanos).thenComparingInt(Operation::id));
        operations.forEach(each::add);
        return List.copyOf(each);
    }
}
