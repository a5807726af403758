package dev.anachron.check.txn;

import dev.anachron.base.Action;
import dev.anachron.base.NodeId;
import dev.anachron.history.History;
import dev.anachron.history.Operation;

import java.util.LinkedHashMap;
import java.util.Map;

/** The names that stores give transactions: {@code c1#5} is the fifth operation of c1. */
public final class TransactionNames {
    private TransactionNames() {}

    /** The operations of a run by these names, in the order of their calls. */
    public static Map<String, Operation> of(History history) {
        Map<NodeId, Integer> counts = new LinkedHashMap<>();
        Map<String, Operation> byName = new LinkedHashMap<>();
        for (Operation operation : history.operations()) {
            int serial = counts.merge(operation.client(), 1, Integer::sum);
            byName.put(of(operation.client(), serial), operation);
        }
        return byName;
    }

    /** The name of a client's operation with this serial number. */
    public static String of(NodeId client, long serial) {
        return client.name() + "#" + serial;
    }

    /** The transaction that wrote a value; the action may also name one of its attempts. */
    public static String writer(Action action) {
        return ofAttempt(action.writer());
    }

    static String ofAttempt(String attempt) {
        int end = attempt.indexOf(' ');
        return end < 0 ? attempt : attempt.substring(0, end);
    }
}
