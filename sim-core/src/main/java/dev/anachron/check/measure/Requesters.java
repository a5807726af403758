package dev.anachron.check.measure;

import dev.anachron.base.NodeId;

/** Requests that can have an outage of their own, while others are answered. */
public sealed interface Requesters {
    /** All requests to a shard. */
    record All() implements Requesters {}

    /** The requests of one client. */
    record Client(NodeId client) implements Requesters {}

    /** The reads or the writes of all clients. */
    record Kind(boolean reads) implements Requesters {}
}
