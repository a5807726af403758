package dev.anachron.check.session;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.order.Guarantee;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Session guarantees for a few operations on one object, by trying every sequence of its changes.
 * A read is explained by a sequence that gives its answer and has no later change of its client.
 */
final class SessionDefinitions {
    private final List<Operation> changes;
    private final List<Operation> reads;
    private final boolean counter;
    private final List<List<Operation>> sequences = new ArrayList<>();

    SessionDefinitions(List<Operation> operations) {
        this.changes = operations.stream().filter(Operation::mayChange).toList();
        this.reads = operations.stream().filter(Operation::isRead).toList();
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

    private static boolean earlier(Operation one, Operation other) {
        return one.ok() && one.id() < other.id() && one.client().equals(other.client());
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
            return reads.stream().allMatch(last -> canFollow(last, sequences, List::containsAll));
        }
        return reads.stream()
                .allMatch(read -> sequences.stream()
                        .filter(one -> explains(one, read))
                        .anyMatch(one -> guarantee == Guarantee.READ_YOUR_WRITES
                                ? one.containsAll(ownBefore(read))
                                : guarantee != Guarantee.MONOTONIC_WRITES || inWritersOrder(one)));
    }

    /** Whether the reads of a client up to this one have explanations of which each follows the one before. */
    private boolean canFollow(
            Operation last,
            List<List<Operation>> allowed,
            BiPredicate<List<Operation>, List<Operation>> follows) {
        List<List<Operation>> known = List.of(List.of());
        for (Operation read : reads) {
            if (read.equals(last) || earlier(read, last)) {
                List<List<Operation>> before = known;
                known = allowed.stream()
                        .filter(one -> explains(one, read))
                        .filter(one -> before.stream().anyMatch(old -> follows.test(one, old)))
                        .toList();
            }
        }
        return !known.isEmpty();
    }

    /** The most that a guarantee means: each client sees beginnings of one sequence that keeps the order of all writers. */
    boolean mustHold(Guarantee guarantee) {
        List<List<Operation>> views = sequences.stream()
                .filter(one -> one.size() == changes.size() && inWritersOrder(one))
                .toList();
        return reads.stream()
                .map(Operation::client)
                .distinct()
                .allMatch(client -> views.stream()
                        .anyMatch(view -> fits(
                                view,
                                reads.stream()
                                        .filter(read -> read.client().equals(client))
                                        .toList(),
                                guarantee)));
    }

    private boolean fits(List<Operation> view, List<Operation> own, Guarantee guarantee) {
        int length = 0;
        for (Operation read : own) {
            length = guarantee == Guarantee.MONOTONIC_READS ? length : 0;
            while (!explains(view.subList(0, length), read)
                    || (guarantee == Guarantee.READ_YOUR_WRITES
                            && !view.subList(0, length).containsAll(ownBefore(read)))) {
                if (++length > view.size()) {
                    return false;
                }
            }
        }
        return true;
    }
}
