package dev.anachron.protocol.labstore;

import dev.anachron.base.Description;
import dev.anachron.spi.Message;
import dev.anachron.spi.Store;

/** The requests between nodes and their answers. */
sealed interface LabMessage extends Message {
    /** The leader is alive. */
    record Heartbeat(long term) implements LabMessage {
        @Override
        public void describe(Description to) {
            to.word("Heartbeat").put("term", term);
        }

        @Override
        public void label(Description to) {
            to.word("heartbeat");
        }
    }

    /** All data of the leader. */
    record Replicate(long term, long round, Data data) implements LabMessage {
        @Override
        public void describe(Description to) {
            to.word("Replicate").put("term", term).put("round", round).value(data);
        }
    }

    /** A follower answers the leader's {@link Replicate} of this round. */
    record Replicated(long round) implements LabMessage {
        @Override
        public void describe(Description to) {
            to.word("Replicated").put("round", round);
        }
    }

    /** A node asks another one for its value of a key, for a strong read. */
    record Get(long round, String key) implements LabMessage {
        @Override
        public void describe(Description to) {
            to.word("Get").put("round", round).key(key);
        }
    }

    /** The answer to a {@link Get}: the value and its version, which may be empty. */
    record Got(long round, Store.Cell cell) implements LabMessage {
        @Override
        public void describe(Description to) {
            to.word("Got").put("round", round).value(cell.value()).value(cell.version());
        }
    }
}
