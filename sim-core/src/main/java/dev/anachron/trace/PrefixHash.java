package dev.anachron.trace;

/**
 * The hash of a long run up to one of its events. A repetition that needs no later events can stop
 * there.
 */
public record PrefixHash(long atNanos, long hash) {}
