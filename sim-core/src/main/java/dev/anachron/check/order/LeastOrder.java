package dev.anachron.check.order;

import dev.anachron.base.Command;
import dev.anachron.history.Operation;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntPredicate;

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
        BitSet own = new BitSet();
        Operation last = object.operation(reads[reads.length - 1]);
        for (int now = 0; guarantee == Guarantee.READ_YOUR_WRITES && now < object.size(); now++) {
            own.set(now, object.isChange(now) && object.operation(now).precedesInSession(last));
        }
        addOwnChanges(order, own, reads);
        addWrites(order, own);
        addEqualChanges(order, own, reads);
        return Serialization.ofSequence(order, reads, growth);
    }

    /** Puts the client's changes before its later reads. */
    private static void addOwnChanges(Order order, BitSet own, int[] reads) {
        ClientOrder clients = order.dependencies().clientOrder();
        int client = clients.client(reads[0]);
        clients.link(client, order.ownEdges(), _ -> 0, own::get, Serialization.setOf(reads)::get);
        // In another order, an earlier change could hide a later one.
        if (!order.dependencies().growsOnly(0)) {
            clients.link(client, order.ownEdges(), _ -> 0, own::get, own::get);
        }
    }

    /** Of two values that a client wrote, the later one is newer. */
    private static void addWrites(Order order, BitSet own) {
        Dependencies on = order.dependencies();
        IntPredicate writes = now ->
                !own.get(now) && on.operation(now).ok() && Effect.of(on.operation(now)) != null;
        for (int client = 0; client < on.clientOrder().clients(); client++) {
            on.clientOrder().link(client, order.ownEdges(), _ -> 0, writes, writes);
        }
    }

    /**
     * Other equal changes are interchangeable, so the search need try only one of their orders. The
     * reader's later changes are interchangeable only with each other.
     */
    private static void addEqualChanges(Order order, BitSet own, int[] reads) {
        Dependencies on = order.dependencies();
        int firstAnswered = reads[0];
        for (int read : reads) {
            if (on.operation(read).returnedNanos() < on.operation(firstAnswered).returnedNanos()) {
                firstAnswered = read;
            }
        }
        Map<Command, Integer> lastEqual = new LinkedHashMap<>();
        Map<Command, Integer> lastLater = new LinkedHashMap<>();
        for (int now = 0; now < on.size(); now++) {
            if (on.isChange(now) && !own.get(now) && Effect.of(on.operation(now)) == null) {
                Integer before = (LaterChanges.isLater(on, now, firstAnswered)
                                ? lastLater
                                : lastEqual)
                        .put(on.operation(now).command(), now);
                if (before != null) {
                    order.add(before, now, Order.GIVEN);
                }
            }
        }
    }
}
