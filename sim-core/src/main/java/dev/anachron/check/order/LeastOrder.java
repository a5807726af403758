package dev.anachron.check.order;

import dev.anachron.base.Command;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The serialization for some reads of one object by one session, with no order of changes but the one
 * that a guarantee demands.
 */
final class LeastOrder {
    private LeastOrder() {}

    static Serialization of(Dependencies object, Guarantee guarantee, int[] reads) {
        Order order = Order.empty(object);
        Growth growth = Growth.of(object.kind(0));
        if (guarantee == Guarantee.MONOTONIC_WRITES) {
            return Serialization.ofEach(order.withObjects(), reads, growth);
        }
        BitSet own = guarantee == Guarantee.READ_YOUR_WRITES
                ? addOwnChanges(order, reads)
                : new BitSet();
        addOthers(order, own, reads[0]);
        return Serialization.ofSequence(order, reads, growth);
    }

    /** Puts the client's changes before its next read, and returns them. */
    private static BitSet addOwnChanges(Order order, int[] reads) {
        Dependencies on = order.dependencies();
        BitSet own = new BitSet();
        int next = 0;
        for (int now : on.chains()[on.chain(reads[0])]) {
            if (next < reads.length && now == reads[next]) {
                next++;
            } else if (next < reads.length && on.isChange(now)) {
                // In another order, an earlier change could hide this one.
                if (!on.growsOnly(0) && !own.isEmpty()) {
                    order.add(own.length() - 1, now, Order.OWN);
                }
                order.add(now, reads[next], Order.GIVEN);
                own.set(now);
            }
        }
        return own;
    }

    /**
     * Of two values that a client wrote, the later one is newer. Other equal changes are
     * interchangeable, so the search need try only one of their orders. The reader's later changes
     * are interchangeable only with each other.
     */
    private static void addOthers(Order order, BitSet own, int firstRead) {
        Dependencies on = order.dependencies();
        Map<Integer, Integer> lastWrite = new LinkedHashMap<>();
        Map<Command, Integer> lastEqual = new LinkedHashMap<>();
        Map<Command, Integer> lastLater = new LinkedHashMap<>();
        for (int now = 0; now < on.size(); now++) {
            if (on.isChange(now) && !own.get(now)) {
                Map<Command, Integer> equal =
                        LaterChanges.isLater(on, now, firstRead) ? lastLater : lastEqual;
                Integer before = Effect.of(on.operation(now)) != null
                        ? lastWrite.put(on.chain(now), now)
                        : equal.put(on.operation(now).command(), now);
                if (before != null) {
                    order.add(before, now, Order.GIVEN);
                }
            }
        }
    }
}
