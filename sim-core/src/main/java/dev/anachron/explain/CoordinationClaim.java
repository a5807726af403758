package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.history.Operation;
import dev.anachron.trace.TraceEvent.Noted;

/**
 * The steps of a story about a coordination service such as ZooKeeper: locks, sessions and watches.
 * A client's "node" is its entry in the service.
 */
public sealed interface CoordinationClaim extends Claim {
    /**
     * A lock service freed a lock although the release request carried another token than the
     * holder's.
     */
    record WrongRelease(long atNanos, Noted ended, NodeId client, long token)
            implements CoordinationClaim {}

    /**
     * A lock service restarted after it had given a lock, and then gave the lock to a client while
     * the first holder still had it.
     */
    record Forgotten(long atNanos, Noted given, Noted again) implements CoordinationClaim {}

    /**
     * A leader ended a session before a whole timeout of silence.
     *
     * @param elected whether it had begun to lead at {@code sinceNanos}; otherwise it had heard of
     *     the client then
     */
    record EndedEarly(long atNanos, Noted end, long sinceNanos, boolean elected)
            implements CoordinationClaim {}

    /**
     * A client assumed that it held a lock or was the leader as soon as it was notified of a
     * change, without reading the list of candidates.
     */
    record Unlisted(long atNanos, NodeId client) implements CoordinationClaim {}

    /** A client connected to a server, and named the last entry that it had seen. */
    record Connected(long atNanos, NodeId client, NodeId server, long seen)
            implements CoordinationClaim {}

    /** A client had created a second numbered node in one session, without deleting the first. */
    record SecondNode(long atNanos, NodeId client, String parent) implements CoordinationClaim {}

    /** A client regarded its release as done, but its node was still there at a later moment. */
    record NotDeleted(long atNanos, Operation operation, long untilNanos)
            implements CoordinationClaim, OfOperation {}

    /**
     * The node of a silent client stayed first in the queue for a lock until its session timed out.
     */
    record SilentOwner(long atNanos, NodeId client, String parent, long timeoutNanos)
            implements CoordinationClaim {}

    /** A client read a value from the service, with or without a watch. */
    record Fetched(long atNanos, Noted answer, boolean watch) implements CoordinationClaim {}

    /** A client used its own copy of a value after a newer write had been acknowledged. */
    record OldCopy(long atNanos, Operation operation, Operation write, Why why)
            implements CoordinationClaim, OfOperation {
        /** The client's last contact with the service about this value. */
        public enum Why {
            /** The client was told of a change. */
            NOT_READ_YET,
            /** The client got another value than the one that it used. */
            ANSWER_IGNORED,
            /** The client got this value, and set no watch. */
            NO_WATCH,
            /** The client got this value, and set a watch. */
            NOT_TOLD
        }
    }

    /**
     * How often watches woke clients in the whole run, and the most clients that one change woke.
     */
    record Herd(long atNanos, long total, int most) implements CoordinationClaim {}
}
