package dev.anachron.check.order.ambiguous;

import dev.anachron.base.Command;
import dev.anachron.check.Effect;
import dev.anachron.check.order.ambiguous.search.Growth;
import dev.anachron.check.order.ambiguous.search.Serialization;
import dev.anachron.check.order.dependency.ClientOrder;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.Order;
import dev.anachron.check.order.verdict.LaterChanges;
import dev.anachron.history.Operation;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Builds the {@link Serialization} that {@link SessionSearch} looks for, for some reads of one
 * object by one session. It orders the changes only as far as one {@link Guarantee} demands, so a
 * failed search blames that guarantee alone.
 */
final class LeastOrder {
    private LeastOrder() {}

    static Serialization of(Dependencies object, Guarantee guarantee, int[] reads) {
        Order order = Order.empty(object);
        Growth growth = Growth.of(object.kind(0));
        if (guarantee == Guarantee.MONOTONIC_WRITES) {
            return Serialization.ofEach(order.withObjects(), reads, growth);
        }
        BitSet ownChanges = new BitSet();
        Operation last = object.operation(reads[reads.length - 1]);
        for (int index = 0;
                guarantee == Guarantee.READ_YOUR_WRITES && index < object.size();
                index++) {
            ownChanges.set(
                    index,
                    object.isChange(index) && object.operation(index).precedesInSession(last));
        }
        addOwnChanges(order, ownChanges, reads);
        addWrites(order, ownChanges);
        addEqualChanges(order, ownChanges, reads);
        return Serialization.ofSequence(order, reads, growth);
    }

    /** Puts the client's changes before its later reads. */
    private static void addOwnChanges(Order order, BitSet ownChanges, int[] reads) {
        ClientOrder clients = order.dependencies().clientOrder();
        int client = clients.client(reads[0]);
        clients.link(
                client, order.ownEdges(), _ -> 0, ownChanges::get, Serialization.setOf(reads)::get);
        // In another order, an earlier change could hide a later one.
        if (!order.dependencies().growsOnly(0)) {
            clients.link(client, order.ownEdges(), _ -> 0, ownChanges::get, ownChanges::get);
        }
    }

    /** Of two values that a client wrote, the later one is newer. */
    private static void addWrites(Order order, BitSet ownChanges) {
        Dependencies deps = order.dependencies();
        IntPredicate writes = index -> !ownChanges.get(index)
                && deps.operation(index).ok()
                && Effect.of(deps.operation(index)) != null;
        for (int client = 0; client < deps.clientOrder().clients(); client++) {
            deps.clientOrder().link(client, order.ownEdges(), _ -> 0, writes, writes);
        }
    }

    /**
     * Other equal changes are interchangeable, so the search need try only one of their orders. The
     * reader's later changes are interchangeable only with each other.
     */
    private static void addEqualChanges(Order order, BitSet ownChanges, int[] reads) {
        Dependencies deps = order.dependencies();
        int firstAnswered = reads[0];
        for (int read : reads) {
            if (deps.operation(read).returnedNanos()
                    < deps.operation(firstAnswered).returnedNanos()) {
                firstAnswered = read;
            }
        }
        Map<Command, Integer> lastEqual = new LinkedHashMap<>();
        Map<Command, Integer> lastLater = new LinkedHashMap<>();
        for (int index = 0; index < deps.size(); index++) {
            if (deps.isChange(index)
                    && !ownChanges.get(index)
                    && Effect.of(deps.operation(index)) == null) {
                Integer before = (LaterChanges.isLater(deps, index, firstAnswered)
                                ? lastLater
                                : lastEqual)
                        .put(deps.operation(index).command(), index);
                if (before != null) {
                    order.add(before, index, Order.GIVEN);
                }
            }
        }
    }
}
