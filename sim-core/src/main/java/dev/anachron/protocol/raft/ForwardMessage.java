package dev.anachron.protocol.raft;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import dev.anachron.spi.internal.ForwardedRequest;

import org.jspecify.annotations.Nullable;

/** Messages between a follower that serves a client and its leader. */
sealed interface ForwardMessage extends Message {
    /**
     * A client's request for the leader of this term. No later leader takes it, so the follower can
     * learn that it was lost.
     */
    record Forward(long term, Request request) implements ForwardMessage, ForwardedRequest {
        @Override
        public @Nullable Message forged(RandomStream random) {
            return request.forged(random) instanceof Request forged
                    ? new Forward(term, forged)
                    : null;
        }

        @Override
        public void describe(Description to) {
            to.word("Forward").operation(request.client(), request.serial());
            to.value(request.command()).put("term", term);
        }
    }

    /** The follower may answer this read when it has applied this index. */
    record ReadIndex(NodeId client, long serial, long index) implements ForwardMessage {
        @Override
        public void describe(Description to) {
            to.word("ReadIndex").operation(client, serial).put("index", index);
        }
    }
}
