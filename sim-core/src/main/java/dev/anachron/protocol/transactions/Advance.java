package dev.anachron.protocol.transactions;

import dev.anachron.base.NodeId;
import dev.anachron.spi.internal.OperationStep;

/**
 * A message or timer with which a transaction goes on. Each statement, the votes and the decision
 * need their own round trips.
 */
interface Advance extends OperationStep {
    TransactionKey ticket();

    @Override
    default NodeId client() {
        return ticket().client();
    }
}
