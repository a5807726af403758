package dev.anachron.protocol.primarybackup;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.spi.Timer;

/** The timers of a node. */
sealed interface PrimaryBackupTimer extends Timer {
    /** The primary's next heartbeat. */
    record Heartbeat(long epoch) implements PrimaryBackupTimer {
        @Override
        public void describe(Description to) {
            to.word("Heartbeat").put("epoch", epoch);
        }
    }

    /** No primary was heard for too long. A node has one such timer, and restarts it. */
    record Suspect() implements PrimaryBackupTimer {
        static final Suspect ONLY = new Suspect();

        @Override
        public void describe(Description to) {
            to.word("Suspect");
        }
    }

    /** The primary has waited long enough for its successor to have the whole log. */
    record GiveUpSwitchover(long epoch) implements PrimaryBackupTimer {
        @Override
        public void describe(Description to) {
            to.word("GiveUpSwitchover").put("epoch", epoch);
        }
    }

    /** A backup saves the entries that it has acknowledged before saving them. */
    record WriteBehind() implements PrimaryBackupTimer {
        static final WriteBehind ONLY = new WriteBehind();

        @Override
        public void describe(Description to) {
            to.word("WriteBehind");
        }
    }

    /** A backup has replayed the log up to a position. */
    record Replay(long epoch, long upTo, NodeId primary, long sentNanos)
            implements PrimaryBackupTimer {
        @Override
        public void describe(Description to) {
            to.word("Replay").put("epoch", epoch).put("up-to", upTo);
        }
    }

    /** The primary sends the entries that it has held back. */
    record Ship() implements PrimaryBackupTimer {
        static final Ship ONLY = new Ship();

        @Override
        public void describe(Description to) {
            to.word("Ship");
        }
    }

    /** A watcher checks the replicas, or a node reports to the outside service. */
    record Look() implements PrimaryBackupTimer {
        static final Look ONLY = new Look();

        @Override
        public void describe(Description to) {
            to.word("Look");
        }
    }

    /** A watcher tells an old primary that another one has taken its place. */
    record TellOldPrimary(NodeId node) implements PrimaryBackupTimer {
        @Override
        public void describe(Description to) {
            to.word("TellOldPrimary").value(node);
        }
    }

    /** The primary has waited long enough for acknowledgements. */
    record Degrade(long epoch) implements PrimaryBackupTimer {
        @Override
        public void describe(Description to) {
            to.word("Degrade").put("epoch", epoch);
        }
    }
}
