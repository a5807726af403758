package dev.anachron.protocol.raft;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.spi.Request;
import dev.anachron.spi.Timer;

/** The timers of a Raft server. */
sealed interface RaftTimer extends Timer {
    /**
     * No leader was heard for an election timeout. A server has one such timer, and restarts it.
     */
    record ElectionTimeout() implements RaftTimer {
        static final ElectionTimeout ONLY = new ElectionTimeout();

        @Override
        public void describe(Description to) {
            to.word("ElectionTimeout");
        }
    }

    /** A leader checks whether a majority has answered lately (dissertation, section 6.2). */
    record CheckQuorum(long term) implements RaftTimer {
        @Override
        public void describe(Description to) {
            to.word("CheckQuorum").put("term", term);
        }
    }

    /**
     * The other server was not elected, and the leader takes commands again (dissertation, section
     * 3.10).
     */
    record GiveUpTransfer(long term) implements RaftTimer {
        @Override
        public void describe(Description to) {
            to.word("GiveUpTransfer").put("term", term);
        }
    }

    /** Acknowledged entries are saved at last: {@link Bug#ACKNOWLEDGE_BEFORE_SAVING}. */
    record WriteBehind() implements RaftTimer {
        static final WriteBehind ONLY = new WriteBehind();

        @Override
        public void describe(Description to) {
            to.word("WriteBehind");
        }
    }

    /** A leader's next heartbeat. */
    record Heartbeat(long term) implements RaftTimer {
        @Override
        public void describe(Description to) {
            to.word("Heartbeat").put("term", term);
        }
    }

    /** A leader's next heartbeat that does not wait for its disk ({@code separate-heartbeats}). */
    record SendHeartbeat(long term) implements RaftTimer {
        @Override
        public boolean isPunctual() {
            return true;
        }

        @Override
        public void describe(Description to) {
            to.word("SendHeartbeat").put("term", term);
        }
    }

    /** A read has waited long enough for the server to catch up ({@code session-wait}). */
    record StopWaiting(NodeId client, long serial, long attempt) implements RaftTimer {
        boolean isFor(Request request) {
            return request.client().equals(client)
                    && request.serial() == serial
                    && request.attempt() == attempt;
        }

        @Override
        public void describe(Description to) {
            to.word("StopWaiting").operation(client, serial).put("attempt", attempt);
        }
    }

    /** The time of the next committed entry is past by now ({@code commit-wait}). */
    record TimeIsPast() implements RaftTimer {
        static final TimeIsPast ONLY = new TimeIsPast();

        @Override
        public void describe(Description to) {
            to.word("TimeIsPast");
        }
    }

    /** The batch of lease reads is complete. */
    record AnswerReads(long term) implements RaftTimer {
        @Override
        public void describe(Description to) {
            to.word("AnswerReads").put("term", term);
        }
    }
}
