package dev.anachron.protocol.zab;

import dev.anachron.base.Description;
import dev.anachron.spi.Timer;

/** The timers of a node. */
sealed interface ZabTimer extends Timer {
    /** The node counts the votes, or asks for them again. */
    record CountVotes() implements ZabTimer {
        static final CountVotes ONLY = new CountVotes();

        @Override
        public void describe(Description to) {
            to.word("CountVotes");
        }
    }

    /** The new leader has not answered. It may not have known yet that it leads. */
    record Reconnect() implements ZabTimer {
        static final Reconnect ONLY = new Reconnect();

        @Override
        public void describe(Description to) {
            to.word("Reconnect");
        }
    }

    /**
     * Leading or following has had no answer for too long. A node has one such timer, and restarts
     * it.
     */
    record GiveUp() implements ZabTimer {
        static final GiveUp ONLY = new GiveUp();

        @Override
        public void describe(Description to) {
            to.word("GiveUp");
        }
    }

    /** Acknowledged transactions are saved at last: {@link Bug#ACKNOWLEDGE_BEFORE_SAVING}. */
    record WriteBehind() implements ZabTimer {
        static final WriteBehind ONLY = new WriteBehind();

        @Override
        public void describe(Description to) {
            to.word("WriteBehind");
        }
    }

    /** The leader's next heartbeat. */
    record Heartbeat(long epoch) implements ZabTimer {
        @Override
        public void describe(Description to) {
            to.word("Heartbeat").put("epoch", epoch);
        }
    }
}
