package dev.anachron.histories;

/**
 * The times that a file gives for an operation. Verdicts use other times if these contradict the
 * order of the events, but latencies and pictures use these.
 */
public record RecordedTimes(long invokedNanos, long returnedNanos) {}
