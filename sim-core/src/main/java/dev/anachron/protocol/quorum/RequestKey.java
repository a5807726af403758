package dev.anachron.protocol.quorum;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.spi.Request;

/**
 * Names an attempt of a client's request. Replicas repeat it in their answers, so that a
 * coordinator does not count an answer to an earlier attempt, the stale round:
 *
 * <pre>
 *   c1                   n1, which coordinates              n2, n3
 *   write x, attempt 1   Put c1#7.1, version 5     ----->   n2 has version 5, its PutReply is slow
 *   write x, attempt 2   Put c1#7.2, version 6     ---X     both are lost; only n1 has version 6
 *                        PutReply c1#7.1 arrives   <-----   n2 still has version 5
 * </pre>
 *
 * <p>If the late answer counted for attempt 2, then n1 would tell c1 that a quorum of two has
 * version 6.
 */
record RequestKey(NodeId client, long serial, long attempt) implements Comparable<RequestKey> {
    static RequestKey of(Request request) {
        return new RequestKey(request.client(), request.serial(), request.attempt());
    }

    @Override
    public int compareTo(RequestKey other) {
        int byClient = client.compareTo(other.client);
        int bySerial = Long.compare(serial, other.serial);
        return byClient != 0
                ? byClient
                : bySerial != 0 ? bySerial : Long.compare(attempt, other.attempt);
    }

    /** Begins the description of a message or timer that belongs to this request. */
    Description describeAs(String type, Description to) {
        return to.word(type).operation(client, serial);
    }
}
