package dev.anachron.check.session;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.order.ambiguous.Guarantee;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Session guarantees for a few operations on one object, by trying every sequence of its changes.
 * A read is explained by a sequence that gives its answer and has no later change of its client.
 * A read of siblings demands nothing.
 */
final class SessionDefinitions {
    private final List<Operation> changes;
    private final List<Operation> reads;
    private final boolean counter;
    private final List<List<Operation>> sequences = new ArrayList<>();

    SessionDefinitions(List<Operation> operations) {
        this.changes = operations.stream().filter(Operation::mayChange).toList();
        this.reads = operations.stream()
                .filter(one -> one.isRead() && !(one.value() instanceof Value.Siblings))
                .toList();
        this.counter = changes.stream().anyMatch(one -> one.command() instanceof Command.Add);
        extend(List.of());
    }

    private void extend(List<Operation> sequence) {
        sequences.add(sequence);
        for (Operation next : changes) {
            if (!sequence.contains(next)) {
                List<Operation> longer = new ArrayList<>(sequence);
                longer.add(next);
                extend(longer);
            }
        }
    }

    /** The value that these changes leave. A compare-and-set among them is one that took effect. */
    static Value after(List<Operation> changes) {
        Value held = Value.NIL;
        for (Operation change : changes) {
            held = change.command() instanceof Command.CompareAndSet swap
                    ? swap.value()
                    : change.command().appliedTo(held);
        }
        return held;
    }

    /** The client of {@code a~2} is {@code a}. */
    private static char client(Operation operation) {
        return operation.client().name().charAt(0);
    }

    static boolean earlier(Operation one, Operation other) {
        return one.ok()
                && one.returnedNanos() < other.invokedNanos()
                && client(one) == client(other);
    }

    private boolean explains(List<Operation> sequence, Operation read) {
        return sequence.stream().noneMatch(change -> earlier(read, change))
                && shows(after(sequence), read.value());
    }

    /** A counter without additions may be read as 0, but one with additions never as nil. */
    private boolean shows(Value held, Value answer) {
        return held.equals(answer)
                || (Value.isEmpty(held)
                        && (Value.isEmpty(answer) || (counter && answer.equals(Value.of(0)))));
    }

    /** Whether each change comes after the earlier ones of its client. */
    private boolean inWritersOrder(List<Operation> sequence) {
        return sequence.stream()
                .allMatch(change -> sequence.subList(0, sequence.indexOf(change))
                        .containsAll(ownBefore(change)));
    }

    private List<Operation> ownBefore(Operation operation) {
        return changes.stream().filter(one -> earlier(one, operation)).toList();
    }

    /** The least that a guarantee means: each read may have an order of changes to itself. */
    boolean mayHold(Guarantee guarantee) {
        if (guarantee == Guarantee.MONOTONIC_READS) {
            return readers().stream().allMatch(own -> canFollow(own, List.of()));
        }
        return reads.stream()
                .allMatch(read -> sequences.stream()
                        .filter(one -> explains(one, read))
                        .anyMatch(one -> guarantee == Guarantee.READ_YOUR_WRITES
                                ? one.containsAll(ownBefore(read))
                                : guarantee != Guarantee.MONOTONIC_WRITES || inWritersOrder(one)));
    }

    private Collection<List<Operation>> readers() {
        return reads.stream()
                .collect(Collectors.groupingBy(SessionDefinitions::client))
                .values();
    }

    /**
     * Whether a client's further reads have explanations that include those of the reads before
     * them.
     */
    private boolean canFollow(List<Operation> own, List<Set<Operation>> chosen) {
        if (chosen.size() == own.size()) {
            return true;
        }
        Operation read = own.get(chosen.size());
        return sequences.stream()
                .filter(one -> explains(one, read))
                .map(Set::copyOf)
                .distinct()
                .filter(seen -> IntStream.range(0, chosen.size())
                        .allMatch(at ->
                                !earlier(own.get(at), read) || seen.containsAll(chosen.get(at))))
                .anyMatch(seen -> canFollow(
                        own, Stream.concat(chosen.stream(), Stream.of(seen)).toList()));
    }

    /**
     * The most that a guarantee means: each client sees beginnings of one sequence that keeps the
     * order of all writers.
     */
    boolean mustHold(Guarantee guarantee) {
        List<List<Operation>> views = sequences.stream()
                .filter(one -> one.size() == changes.size() && inWritersOrder(one))
                .toList();
        return readers().stream()
                .allMatch(own -> views.stream().anyMatch(view -> fits(view, own, guarantee)));
    }

    /** Whether one sequence that keeps the order of all writers has a beginning for every read. */
    boolean hasPrefixes() {
        return sequences.stream()
                .filter(one -> one.size() == changes.size() && inWritersOrder(one))
                .anyMatch(view -> reads.stream()
                        .allMatch(read -> IntStream.rangeClosed(0, view.size())
                                .anyMatch(length ->
                                        shows(after(view.subList(0, length)), read.value()))));
    }

    private boolean fits(List<Operation> view, List<Operation> own, Guarantee guarantee) {
        int[] lengths = new int[own.size()];
        for (int now = 0; now < lengths.length; now++) {
            Operation read = own.get(now);
            int length = 0;
            for (int at = 0; guarantee == Guarantee.MONOTONIC_READS && at < now; at++) {
                length = earlier(own.get(at), read) ? Math.max(length, lengths[at]) : length;
            }
            while (!explains(view.subList(0, length), read)
                    || (guarantee == Guarantee.READ_YOUR_WRITES
                            && !view.subList(0, length).containsAll(ownBefore(read)))) {
                if (++length > view.size()) {
                    return false;
                }
            }
            lengths[now] = length;
        }
        return true;
    }
}
