package dev.anachron.check.linearizability;

import dev.anachron.check.IntList;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The calls and returns of one object in the order of time. Each call that returns has a slot that
 * no other call uses while it is open. At the same instant, calls come before returns, because the
 * operations are concurrent.
 */
final class Timeline {
    /**
     * In order of time: {@code i} where call i begins, and {@code ~i}, which is negative, where it
     * returns.
     */
    private final int[] events;

    private int size;
    /** By call, the place of its return. */
    private final int[] returnAt;

    private final int[] slotOf;
    private int slots;
    private final IntList freeSlots = new IntList();
    private final Returns open = new Returns();

    private Timeline(int calls) {
        events = new int[2 * calls];
        returnAt = new int[calls];
        slotOf = new int[calls];
    }

    static Timeline of(List<Call> calls) {
        Timeline timeline = new Timeline(calls.size());
        for (int index : inOrder(calls)) {
            Call call = calls.get(index);
            while (!timeline.open.isEmpty() && timeline.open.firstNanos() < call.invokedNanos()) {
                timeline.close();
            }
            timeline.open(call, index);
        }
        while (!timeline.open.isEmpty()) {
            timeline.close();
        }
        return timeline;
    }

    private static int[] inOrder(List<Call> calls) {
        for (int i = 1; i < calls.size(); i++) {
            if (calls.get(i).invokedNanos() < calls.get(i - 1).invokedNanos()) {
                return IntStream.range(0, calls.size())
                        .boxed()
                        .sorted(Comparator.comparingLong(
                                index -> calls.get(index).invokedNanos()))
                        .mapToInt(index -> index)
                        .toArray();
            }
        }
        return IntStream.range(0, calls.size()).toArray();
    }

    private void open(Call call, int index) {
        events[size++] = index;
        if (call.certain()) {
            slotOf[index] = freeSlots.size() > 0 ? freeSlots.removeLast() : slots++;
            open.add(call.returnedNanos(), index, 0);
        }
    }

    private void close() {
        int index = open.firstOperation();
        open.removeFirst();
        returnAt[index] = size;
        events[size++] = ~index;
        freeSlots.add(slotOf[index]);
    }

    int size() {
        return size;
    }

    int event(int place) {
        return events[place];
    }

    int returnAt(int call) {
        return returnAt[call];
    }

    int slotOf(int call) {
        return slotOf[call];
    }

    /** The number of slots that are used at the same time. */
    int slots() {
        return slots;
    }
}
