package dev.anachron.histories.operation;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.lost.NothingLost;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds an item that was in an unordered queue while a client found it empty. Each item is judged as
 * a queue of its own, so an empty answer must be given to the queue of such an item.
 */
public final class UnorderedQueue {
    private static final Comparator<Stay> LONGEST_FIRST = Comparator.comparingLong(Stay::untilNanos)
            .reversed()
            .thenComparingInt(stay -> stay.enqueue().id());

    private final List<Operation> enqueues = new ArrayList<>();
    private final List<Operation> empty = new ArrayList<>();

    /** By item, the invocations of the operations that took it. */
    private final Map<String, Queue<Long>> taken = new HashMap<>();

    /** The invocations of the dequeues without an answer, each of which may have taken any item. */
    private final List<Long> unansweredNanos = new ArrayList<>();

    /** The invocation of the first drain without an answer, which may have taken all items. */
    private long unansweredDrainNanos = SimTime.NEVER;

    /** The invocation of the last drain that was answered. */
    private long drainedNanos = Long.MIN_VALUE;

    /** An item is certainly there from the end of its enqueue until this moment. */
    private record Stay(Operation enqueue, long untilNanos) {}

    /** Adds an enqueue or a dequeue, in the order of their invocations. */
    void add(Operation operation, boolean ofDrain) {
        drainedNanos = ofDrain && operation.ok() ? operation.invokedNanos() : drainedNanos;
        if (operation.command() instanceof Command.Enqueue) {
            if (operation.ok()) {
                enqueues.add(operation);
            }
        } else if (operation.outcome() == Outcome.INFO && ofDrain) {
            unansweredDrainNanos = Math.min(unansweredDrainNanos, operation.invokedNanos());
        } else if (operation.outcome() == Outcome.INFO) {
            unansweredNanos.add(operation.invokedNanos());
        } else if (operation.ok() && operation.value().equals(Value.NIL)) {
            empty.add(operation);
        } else if (operation.ok()) {
            taken.computeIfAbsent(operation.command().key(), unused -> new ArrayDeque<>())
                    .add(operation.invokedNanos());
        }
    }

    /** The checker for lost items of these queues; null if none was drained. */
    public static @Nullable NothingLost nothingLost(Collection<UnorderedQueue> queues) {
        Map<String, UnorderedQueue> byItem = new HashMap<>();
        queues.forEach(
                queue -> queue.enqueues.forEach(in -> byItem.put(in.command().key(), queue)));
        UnorderedQueue none = new UnorderedQueue();
        return queues.stream().allMatch(queue -> queue.drainedNanos == none.drainedNanos)
                ? null
                : NothingLost.ofQueues(
                        in -> in.returnedNanos()
                                < byItem.getOrDefault(in.command().key(), none).drainedNanos,
                        in -> byItem.getOrDefault(in.command().key(), none).unansweredDrainNanos
                                != SimTime.NEVER);
    }

    /** By the number of each empty answer that missed an item, the name of this item's queue. Call it once. */
    Map<Integer, String> missed() {
        enqueues.sort(Comparator.comparingLong(Operation::returnedNanos));
        Map<Integer, String> missed = new HashMap<>();
        SortedSet<Stay> all = new TreeSet<>(LONGEST_FIRST);
        Map<NodeId, Stay> longestOfClient = new HashMap<>();
        int next = 0;
        for (Operation answer : empty) {
            while (next < enqueues.size()
                    && enqueues.get(next).returnedNanos() < answer.invokedNanos()) {
                Stay stay = stay(enqueues.get(next++));
                all.add(stay);
                longestOfClient.merge(
                        stay.enqueue().client(), stay, BinaryOperator.minBy(LONGEST_FIRST));
            }
            long endNanos = answer.returnedNanos();
            long excused = unansweredNanos.stream()
                    .takeWhile(began -> began <= endNanos)
                    .count();
            // A client's own item comes first, since missing it also breaks models without real
            // time.
            Stream<Stay> own =
                    Stream.ofNullable(excused == 0 ? longestOfClient.get(answer.client()) : null);
            Stream.concat(own, all.stream().skip(excused).limit(1))
                    .filter(stay -> Math.min(stay.untilNanos(), unansweredDrainNanos) > endNanos)
                    .findFirst()
                    .ifPresent(stay ->
                            missed.put(answer.id(), stay.enqueue().command().key()));
        }
        return missed;
    }

    private Stay stay(Operation enqueue) {
        Queue<Long> takers = taken.get(enqueue.command().key());
        return new Stay(
                enqueue, takers == null || takers.isEmpty() ? SimTime.NEVER : takers.remove());
    }
}
