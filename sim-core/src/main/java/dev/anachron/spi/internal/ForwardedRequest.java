package dev.anachron.spi.internal;

/**
 * A message with a client's request that a follower passes to its leader. The follower answers when
 * it has learnt the outcome.
 */
public interface ForwardedRequest {}
