package dev.anachron.protocol.transactions;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.spi.Request;

import java.util.Comparator;

/**
 * Names one attempt at a transaction. If a transaction is aborted and tried again, it is a new one
 * for the store.
 *
 * @param client the client that sent it
 * @param serial the client's count of operations
 * @param attempt the client's count of attempts at it, from 1
 * @param begunNanos when its coordinator began it. A copy of a request that arrives after a restart
 *     begins another transaction, which must not take over the branches of the first. Not part of
 *     the description
 */
record TransactionKey(NodeId client, long serial, long attempt, long begunNanos)
        implements Described, Comparable<TransactionKey> {
    private static final Comparator<TransactionKey> ORDER = Comparator.comparing(
                    TransactionKey::client)
            .thenComparingLong(TransactionKey::serial)
            .thenComparingLong(TransactionKey::attempt)
            .thenComparingLong(TransactionKey::begunNanos);

    static TransactionKey of(Request request, long nowNanos) {
        return new TransactionKey(request.client(), request.serial(), request.attempt(), nowNanos);
    }

    /** Whether this is an attempt at the operation of this request. */
    boolean isFor(Request request) {
        return client.equals(request.client()) && serial == request.serial();
    }

    @Override
    public int compareTo(TransactionKey other) {
        return ORDER.compare(this, other);
    }

    @Override
    public void describe(Description to) {
        to.operation(client, serial);
        if (attempt > 1) {
            to.word("attempt").value(attempt);
        }
    }
}
