package dev.anachron.protocol.primarybackup;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.ReplicationLabel;
import dev.anachron.base.Version;
import dev.anachron.spi.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages between the nodes. */
sealed interface PrimaryBackupMessage extends Message {
    /** The epoch to which the message belongs. */
    long epoch();

    // A primary and its backups

    /**
     * Primary to backup: append these entries, with which my log ends; without entries, a
     * heartbeat.
     *
     * @param previous the entry before the first of {@code entries}
     * @param previousAuthor the primary that created that entry; null at the start of the log
     * @param done the position up to which changes count as done, so that clients may be answered
     * @param sentNanos when it was sent, by the primary's clock; the answer repeats it
     * @param wallNanos when it was sent, by the primary's wall clock, if backups need to know how
     *     old their copies are
     */
    record Replicate(
            long epoch,
            Incarnation sender,
            Version previous,
            @Nullable Incarnation previousAuthor,
            List<Entry> entries,
            long done,
            long sentNanos,
            long wallNanos)
            implements PrimaryBackupMessage {
        @Override
        public String gist() {
            return entries.isEmpty() ? "empty" : "";
        }

        long lastPosition() {
            return previous.position() + entries.size();
        }

        /** One message with the entries of both; null unless the other one continues this one. */
        @Nullable
        Replicate followedBy(Replicate next) {
            if (next.epoch != epoch || next.previous.position() != lastPosition()) {
                return null;
            }
            List<Entry> both = new ArrayList<>(entries);
            both.addAll(next.entries);
            return new Replicate(
                    epoch,
                    sender,
                    previous,
                    previousAuthor,
                    both,
                    next.done,
                    next.sentNanos,
                    next.wallNanos);
        }

        @Override
        public Message forged(RandomStream random) {
            List<Entry> others = new ArrayList<>(entries);
            for (int i = 0; i < others.size(); i++) {
                Entry forged = others.get(i).forged(random);
                if (forged != null) {
                    others.set(i, forged);
                    return with(others, done);
                }
            }
            return with(entries, done + random.between(1, 9));
        }

        private Replicate with(List<Entry> sent, long doneUpTo) {
            return new Replicate(
                    epoch, sender, previous, previousAuthor, sent, doneUpTo, sentNanos, wallNanos);
        }

        @Override
        public void describe(Description to) {
            to.word("Replicate").put("epoch", epoch).put("prev", previous);
            to.list(entries).put("done", done);
        }

        @Override
        public void label(Description to) {
            ReplicationLabel.say(to, "Replicate", previous, entries, Entry::telling);
        }
    }

    /** Backup to primary: I have your log up to here. */
    record Acknowledge(long epoch, long upTo, long sentNanos) implements PrimaryBackupMessage {
        @Override
        public Message forged(RandomStream random) {
            return new Acknowledge(epoch, upTo + random.between(1, 9), sentNanos);
        }

        @Override
        public void describe(Description to) {
            to.word("Acknowledge").put("epoch", epoch).put("up-to", upTo);
        }

        @Override
        public void label(Description to) {
            to.word("ok");
        }
    }

    /**
     * Primary to backup: my log counts as done up to this entry (Liskov and Cowling, "Viewstamped
     * replication revisited", section 4.1, step 6).
     */
    record Commit(long epoch, Version done, @Nullable Incarnation author)
            implements PrimaryBackupMessage {
        @Override
        public void describe(Description to) {
            to.word("Commit").put("epoch", epoch).put("done", done);
        }

        @Override
        public void label(Description to) {
            to.word("Commit");
        }
    }

    /** Backup to primary, with {@link LocalReads}: I have applied the log up to this position. */
    record Applied(long epoch, long upTo) implements PrimaryBackupMessage {
        @Override
        public void describe(Description to) {
            to.word("Applied").put("epoch", epoch).put("up-to", upTo);
        }

        @Override
        public void label(Description to) {
            to.word("applied");
        }
    }

    /** Backup to primary: I lack earlier entries, so send your log from this position. */
    record Missing(long epoch, long from) implements PrimaryBackupMessage {
        @Override
        public void describe(Description to) {
            to.word("Missing").put("epoch", epoch).put("from", from);
        }

        @Override
        public void label(Description to) {
            to.word("entries missing");
        }
    }

    /** To a primary or a candidate: a later epoch than yours has begun. */
    record Superseded(long epoch) implements PrimaryBackupMessage {
        @Override
        public void describe(Description to) {
            to.word("Superseded").put("epoch", epoch);
        }

        @Override
        public void label(Description to) {
            to.word("refused: epoch").value(epoch);
        }
    }

    // A change of primary

    /** Primary to its successor: you have my whole log, so begin the next epoch. */
    record TakeOver(long epoch) implements PrimaryBackupMessage {
        @Override
        public void describe(Description to) {
            to.word("TakeOver").put("epoch", epoch);
        }

        @Override
        public void label(Description to) {
            to.word("TakeOver epoch").value(epoch);
        }
    }

    /**
     * Candidate to all: I hear no primary, so I propose this epoch.
     *
     * @param planned whether the primary itself wants it; then even nodes that hear the primary
     *     agree
     */
    record Propose(long epoch, boolean planned) implements PrimaryBackupMessage {
        @Override
        public void describe(Description to) {
            to.word("Propose").put("epoch", epoch);
            if (planned) {
                to.word("(planned)");
            }
        }

        @Override
        public void label(Description to) {
            to.word("Propose epoch").value(epoch);
        }
    }

    /**
     * To the candidate: I hear no primary either. I follow no earlier epoch from now on, and my log
     * ends here.
     */
    record Promise(long epoch, Version last) implements PrimaryBackupMessage {
        @Override
        public Message forged(RandomStream random) {
            return new Promise(
                    epoch, new Version(last.epoch(), last.position() + random.between(1, 9)));
        }

        @Override
        public void describe(Description to) {
            to.word("Promise").put("epoch", epoch).put("last", last);
        }

        @Override
        public void label(Description to) {
            to.word("Promise epoch").value(epoch);
        }
    }

    // Watchers

    /** Watcher to replica: how are you? */
    record Ping(long epoch) implements PrimaryBackupMessage {
        @Override
        public void describe(Description to) {
            to.word("Ping").put("epoch", epoch);
        }

        @Override
        public void label(Description to) {
            to.word("Ping");
        }
    }

    /**
     * Replica to watcher.
     *
     * @param primary whether it is the primary of this epoch
     * @param last the last entry of its log
     * @param done the position up to which clients may know that their changes are done
     * @param inSync for a primary, the backups that keep up with it
     * @param content whether a backup hears the primary, if the watchers want to know
     * @param sentNanos when it was sent, by the replica's clock; a {@link Lease} repeats it
     */
    record Report(
            long epoch,
            boolean primary,
            Version last,
            long done,
            List<NodeId> inSync,
            boolean content,
            long sentNanos)
            implements PrimaryBackupMessage {
        @Override
        public void describe(Description to) {
            to.word("Report").put("epoch", epoch).put("last", last).put("done", done);
            if (primary) {
                to.word("primary").value(NodeId.list(inSync));
            } else if (content) {
                to.word("hears the primary");
            }
        }

        @Override
        public void label(Description to) {
            to.word("Report");
        }
    }

    /**
     * Watcher to replica: I have your report of that instant, and will not miss you until
     * 'failover-after' has passed.
     */
    record Lease(long epoch, long sentNanos) implements PrimaryBackupMessage {
        @Override
        public void describe(Description to) {
            to.word("Lease").put("epoch", epoch);
        }

        @Override
        public void label(Description to) {
            to.word("Lease");
        }
    }

    /**
     * Watcher to the other watchers, or a supervised backup to the other backups: I do not hear
     * this primary.
     */
    record Missed(long epoch, NodeId primary) implements PrimaryBackupMessage {
        @Override
        public void describe(Description to) {
            to.word("Missed").put("epoch", epoch).value(primary);
        }

        @Override
        public void label(Description to) {
            to.word("Missed").value(primary);
        }
    }

    /** The answer: nor do I. */
    record Agreed(long epoch) implements PrimaryBackupMessage {
        @Override
        public void describe(Description to) {
            to.word("Agreed").put("epoch", epoch);
        }
    }

    /** Watcher to all: this node is the primary of the epoch. */
    record Appoint(long epoch, NodeId primary) implements PrimaryBackupMessage {
        @Override
        public void describe(Description to) {
            to.word("Appoint").put("epoch", epoch).value(primary);
        }

        @Override
        public void label(Description to) {
            to.word("Appoint").value(primary);
        }
    }

    /** Candidate to the node with the most up-to-date log: you are the primary of this epoch. */
    record Promote(long epoch) implements PrimaryBackupMessage {
        @Override
        public void describe(Description to) {
            to.word("Promote").put("epoch", epoch);
        }

        @Override
        public void label(Description to) {
            to.word("Promote epoch").value(epoch);
        }
    }
}
