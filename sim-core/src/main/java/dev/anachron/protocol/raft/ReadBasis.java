package dev.anachron.protocol.raft;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;

/** The reason why a server could answer a read. */
sealed interface ReadBasis extends Described {
    /** Any server may answer from its applied state. */
    record Applied(Version upTo) implements ReadBasis {
        @Override
        public void describe(Description to) {
            to.word("what it had applied, up to").value(upTo);
        }
    }

    /** The newest copy of a majority. */
    record Newest(int copies, NodeId of, Version upTo) implements ReadBasis {
        @Override
        public void describe(Description to) {
            to.word("the newest of").value(copies).word("copies, that of").value(of);
            to.word("with what had been applied up to").value(upTo);
        }
    }

    /**
     * All entries that were committed before a moment are applied. The leader's wall clock gives
     * that moment, its own the age.
     */
    record Closed(long closedNanos, long ageNanos) implements ReadBasis {
        @Override
        public void describe(Description to) {
            to.word("a copy that claims to have everything up to").instant(closedNanos);
            if (ageNanos < 0) { // the leader's clock is ahead of its own
                to.word("which is still to come by its own clock");
            } else {
                to.word("and so to be at most").span(ageNanos).word("old");
            }
        }
    }

    /** {@link Bug#LAG_ESTIMATE}. */
    record Estimated(long entries, long ageNanos) implements ReadBasis {
        @Override
        public void describe(Description to) {
            to.word("a copy that lacks").value(entries).word("entries that it has heard of");
            to.word("and so is guessed to be").span(ageNanos).word("old");
        }
    }

    /** A server answers because it believes that it is the leader. */
    record Unchecked() implements ReadBasis {
        @Override
        public void describe(Description to) {
            to.word("its own state, unchecked");
        }
    }

    /** With {@code execute-at-once}. */
    record Uncommitted() implements ReadBasis {
        @Override
        public void describe(Description to) {
            to.word("an entry of its log that it did not know to be committed");
        }
    }

    /**
     * All acknowledged writes went through this server, which keeps the lease although another one
     * leads.
     */
    record Leaseholder() implements ReadBasis {
        @Override
        public void describe(Description to) {
            to.word("its own state, as the leaseholder");
        }
    }

    /** Dissertation, section 6.4. */
    record ReadIndex(long index, long round) implements ReadBasis {
        @Override
        public void describe(Description to) {
            to.word("read index").value(index);
            to.word("with its leadership confirmed by a majority in round").value(round);
        }
    }

    /** Dissertation, section 6.4: a follower has applied the index that it got from the leader. */
    record LeadersIndex(NodeId leader, long index) implements ReadBasis {
        @Override
        public void describe(Description to) {
            to.word("its own state, after the leader").value(leader);
            to.word("had confirmed read index").value(index);
        }
    }

    /** Dissertation, section 6.4.1; both instants by one of the leader's own clocks. */
    record Lease(long untilNanos, long nowNanos, boolean byWallClock) implements ReadBasis {
        @Override
        public void describe(Description to) {
            to.word("its lease, which ran until").instant(untilNanos);
            String clock = byWallClock ? "its wall clock" : "its own clock";
            to.word("on " + clock + ", and that clock said").instant(nowNanos);
        }
    }

    /**
     * A lease that was checked when the batch of reads was opened, and not when it was answered.
     */
    record LeaseOnArrival(long agoNanos) implements ReadBasis {
        @Override
        public void describe(Description to) {
            to.word("a lease that was checked when the batch was opened")
                    .span(agoNanos)
                    .word("earlier");
        }
    }
}
