package dev.anachron.spi.internal;

import dev.anachron.base.NodeId;

/**
 * One attempt at a transaction.
 *
 * @param serial the client's count of operations
 * @param number the client's count of requests for this operation
 */
public record AttemptId(NodeId client, long serial, long number) {}
