package dev.anachron.trace;

import dev.anachron.base.NodeId;

/**
 * A line of a node's own log. It is part of neither the hash nor the events of a run.
 *
 * @param cause the input that the node was handling; see {@link TraceEvent#cause}
 * @param level such as {@code info}, {@code warn} or {@code error}
 */
public record LogLine(long atNanos, NodeId node, int cause, String level, String text) {
    /** The kind that marks a log line in {@code trace.jsonl}. */
    public static final String KIND = "log";
}
