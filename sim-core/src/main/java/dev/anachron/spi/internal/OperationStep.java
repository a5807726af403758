package dev.anachron.spi.internal;

import dev.anachron.base.NodeId;

/**
 * A message or timer that takes a client's operation one step further. It is no retry, however
 * often its type occurs.
 */
public interface OperationStep {
    NodeId client();
}
