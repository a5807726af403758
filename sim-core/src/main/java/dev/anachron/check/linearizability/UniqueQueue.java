package dev.anachron.check.linearizability;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.ProgramOrder;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides queues in which every item is put in once and the result of every removal is known. Such
 * a queue is linearizable if, and only if: no item comes out that was not put in, or that came out
 * before; no item overtakes another one; and a removal that found nothing overlaps a moment at
 * which the queue may have been empty (Henzinger, Sezgin and Vafeiadis, "Aspect-oriented
 * linearizability proofs", CONCUR 2013, section 4).
 */
final class UniqueQueue {
    private final Map<Value, Item> items = new LinkedHashMap<>();
    private final List<Operation> emptyDequeues = new ArrayList<>();
    private List<Operation> all = List.of();

    /** An item, with the times at which it was put in and taken out. */
    private static final class Item {
        private final Operation in;
        private long outCalled = SimTime.NEVER;
        private long outReturned = SimTime.NEVER;

        private Item(Operation in) {
            this.in = in;
        }

        long inCalled() {
            return in.invokedNanos();
        }

        long inReturned() {
            return in.latestEffectNanos();
        }

        /**
         * Whether the item was certainly put in. A call of unknown outcome may never have happened
         * if its item never came out.
         */
        boolean certain() {
            return in.ok() || outReturned != SimTime.NEVER;
        }
    }

    private UniqueQueue() {}

    /** Whether these operations are such a queue and are linearizable. */
    static boolean fits(List<Operation> operations) {
        UniqueQueue queue = new UniqueQueue();
        return queue.load(operations)
                && queue.overtaking(OperationWords.USUAL) == null
                && queue.emptyDequeuesFit();
    }

    /**
     * An item that overtook another one, as a sentence; null if there is none, or if the queue is
     * of another kind.
     */
    static @Nullable Wording overtaking(List<Operation> operations, OperationWords words) {
        UniqueQueue queue = new UniqueQueue();
        return queue.load(operations) ? queue.overtaking(words) : null;
    }

    private boolean load(List<Operation> operations) {
        all = ProgramOrder.moved(operations).stream()
                .filter(operation -> operation.outcome() != Outcome.FAIL)
                .toList();
        return all.stream().allMatch(this::putIn) && all.stream().allMatch(this::takenOut);
    }

    private boolean putIn(Operation operation) {
        if (operation.command() instanceof Command.Enqueue enqueue) {
            return !Value.isEmpty(enqueue.item())
                    && items.putIfAbsent(enqueue.item(), new Item(operation)) == null;
        }
        return operation.command() instanceof Command.Dequeue && operation.ok();
    }

    private boolean takenOut(Operation operation) {
        if (operation.command() instanceof Command.Enqueue) {
            return true;
        }
        if (Value.isEmpty(operation.value())) {
            emptyDequeues.add(operation);
            return true;
        }
        Item item = items.get(operation.value());
        if (item == null
                || item.outReturned != SimTime.NEVER
                || operation.returnedNanos() < item.inCalled()) {
            return false;
        }
        item.outCalled = operation.invokedNanos();
        item.outReturned = operation.returnedNanos();
        return true;
    }

    private List<Item> sorted(Comparator<Item> by) {
        return items.values().stream().filter(Item::certain).sorted(by).toList();
    }

    /** An item that was put in before another one must not stay longer than that one. */
    private @Nullable Wording overtaking(OperationWords words) {
        List<Item> earlier = sorted(Comparator.comparingLong(Item::inReturned));
        int before = 0;
        Item last = null;
        for (Item item : sorted(Comparator.comparingLong(Item::inCalled))) {
            while (before < earlier.size() && earlier.get(before).inReturned() < item.inCalled()) {
                Item in = earlier.get(before++);
                last = last == null || in.outCalled > last.outCalled ? in : last;
            }
            if (last != null && item.outReturned < last.outCalled) {
                return overtaking(item, last, words);
            }
        }
        return null;
    }

    /**
     * The evidence that one item overtook another. If the earlier one never came out, all removals
     * since then show it.
     */
    private Wording overtaking(Item item, Item earlier, OperationWords words) {
        Operation out = dequeueOf(item);
        String sentence = words.text(out) + ", but " + earlier.in.client().owner() + "'s "
                + words.command(earlier.in) + " had returned before "
                + item.in.client().owner() + "'s "
                + words.command(item.in) + " began, and "
                + valueOf(earlier).text() + " was still in the queue.";
        Stream<Operation> others = earlier.outCalled == SimTime.NEVER
                ? all.stream()
                        .filter(operation -> operation.command() instanceof Command.Dequeue
                                && operation.returnedNanos() >= earlier.inCalled()
                                && operation.invokedNanos() <= item.outReturned)
                : Stream.of(dequeueOf(earlier));
        return Wording.of(sentence, Stream.concat(Stream.of(earlier.in, item.in, out), others));
    }

    private static Value valueOf(Item item) {
        return ((Command.Enqueue) item.in.command()).item();
    }

    private Operation dequeueOf(Item item) {
        return all.stream()
                .filter(operation -> operation.command() instanceof Command.Dequeue
                        && operation.value().equals(valueOf(item)))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Whether each removal that found nothing overlaps a moment at which the queue may have been
     * empty.
     */
    private boolean emptyDequeuesFit() {
        List<Item> inOrder = sorted(Comparator.comparingLong(Item::inReturned));
        int next = 0;
        long latestOutNanos = Long.MIN_VALUE;
        emptyDequeues.sort(Comparator.comparingLong(Operation::invokedNanos));
        for (Operation dequeue : emptyDequeues) {
            while (next < inOrder.size()
                    && inOrder.get(next).inReturned() < dequeue.invokedNanos()) {
                latestOutNanos = Math.max(latestOutNanos, inOrder.get(next++).outCalled);
            }
            long filledNanos = latestOutNanos;
            for (int i = next;
                    i < inOrder.size() && inOrder.get(i).inReturned() < filledNanos;
                    i++) {
                if (dequeue.returnedNanos() < filledNanos) {
                    break;
                }
                filledNanos = Math.max(filledNanos, inOrder.get(i).outCalled);
            }
            if (dequeue.invokedNanos() < filledNanos && dequeue.returnedNanos() < filledNanos) {
                return false;
            }
        }
        return true;
    }
}
