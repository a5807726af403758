package dev.anachron.check.txn;

import dev.anachron.check.order.dependency.ClientOrder;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * Finds which transactions precede which across the connections of an <i>open</i> client, one with
 * several connections at once. The order within a connection is known already. In a client's steps,
 * {@code i} is the call of transaction i, and {@code ~i} its answer.
 */
final class Connections {
    private final Transactions txns;
    private final ClientOrder order;

    Connections(Transactions txns) {
        this.txns = txns;
        this.order = txns.clientOrder();
    }

    /**
     * Adds the edges between committed transactions of different connections that follow each other
     * directly.
     */
    void neighbours(ValueWriters writers, Graph.Sink sink) {
        for (int client = 0; client < order.clients(); client++) {
            if (!order.isOpen(client)) {
                continue;
            }
            Latest latest = new Latest();
            for (int step : order.steps(client)) {
                if (step < 0) {
                    latest.add(~step);
                } else if (writers.committed(step)) {
                    latest.before(step, earlier -> sink.edge(earlier, step, Edge.SESSION.label()));
                }
            }
        }
    }

    /**
     * Tells, for each operation, the last writers of its key on the other connections of its
     * client.
     */
    void lastWriters(ReadSources.Sink sink) {
        for (int client = 0; client < order.clients(); client++) {
            Map<Integer, Latest> byKey = new LinkedHashMap<>();
            for (int step : order.steps(client)) {
                int transaction = step < 0 ? ~step : step;
                for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
                    Latest latest = byKey.computeIfAbsent(txns.key(i), _ -> new Latest());
                    int operation = i;
                    if (step >= 0) {
                        latest.before(step, writer -> sink.read(writer, step, operation));
                    } else if (txns.writes(i)) {
                        latest.add(transaction);
                    }
                }
            }
        }
    }

    /** Of some answered transactions, those that precede no other one. */
    private final class Latest {
        private final Deque<Integer> byAnswer = new ArrayDeque<>();

        void add(int answered) {
            while (!byAnswer.isEmpty() && order.precedes(byAnswer.getFirst(), answered)) {
                byAnswer.removeFirst();
            }
            if (byAnswer.isEmpty() || byAnswer.getLast() != answered) {
                byAnswer.add(answered);
            }
        }

        void before(int later, IntConsumer sink) {
            for (int earlier : byAnswer) {
                if (txns.session(earlier) != txns.session(later)) {
                    sink.accept(earlier);
                }
            }
        }
    }
}
