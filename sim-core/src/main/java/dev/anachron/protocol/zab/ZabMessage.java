package dev.anachron.protocol.zab;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages between nodes, phase by phase. */
sealed interface ZabMessage extends Message {
    private static Zxid later(Zxid zxid, RandomStream random) {
        return new Zxid(zxid.epoch(), zxid.counter() + random.between(1, 9));
    }

    // Election

    /**
     * To all: my vote, or the leader that I follow.
     *
     * @param round the sender's count of elections: votes of earlier ones do not count
     */
    record Notification(long round, Vote vote, boolean looking) implements ZabMessage {
        @Override
        public Message forged(RandomStream random) {
            Vote lie = new Vote(vote.epoch(), later(vote.last(), random), vote.leader());
            return new Notification(round, lie, looking);
        }

        @Override
        public void describe(Description to) {
            to.word("Notification").put("round", round);
            to.put(looking ? "vote" : "follows", vote.toString());
        }

        @Override
        public void label(Description to) {
            to.word("Notification").put(looking ? "vote" : "follows", vote.toString());
        }
    }

    // Phase 1: discovery

    /** Follower to leader: the latest epoch that I have accepted (CEPOCH). */
    record CurrentEpoch(long accepted) implements ZabMessage {
        @Override
        public void describe(Description to) {
            to.word("CurrentEpoch").put("accepted", accepted);
        }
    }

    /** Leader to follower: let this epoch begin (NEWEPOCH). */
    record NewEpoch(long epoch) implements ZabMessage {
        @Override
        public void describe(Description to) {
            to.word("NewEpoch").put("epoch", epoch);
        }
    }

    /**
     * Follower to leader: I follow no earlier epoch from now on (ACK-E).
     *
     * @param current the epoch whose leader's history the follower has
     * @param last where that history ends
     * @param promise false when it had accepted this epoch before, perhaps from another leader;
     *     then this only tells what the follower has
     */
    record AckEpoch(long epoch, long current, Zxid last, boolean promise) implements ZabMessage {
        @Override
        public Message forged(RandomStream random) {
            return new AckEpoch(epoch, current, later(last, random), promise);
        }

        @Override
        public void describe(Description to) {
            to.word("AckEpoch").put("epoch", epoch).put("current", current);
            to.put("last", last.toString());
            if (!promise) {
                to.word("(no promise)");
            }
        }
    }

    // Phase 2: synchronisation

    /**
     * Leader to follower: my history is yours up to {@code common}, then these transactions
     * (NEWLEADER, with the DIFF, and the TRUNC if the follower has more).
     */
    record NewLeader(long epoch, Zxid common, List<Transaction> diff) implements ZabMessage {
        @Override
        public @Nullable Message forged(RandomStream random) {
            List<Transaction> others = new ArrayList<>(diff);
            for (int i = 0; i < others.size(); i++) {
                Transaction forged = others.get(i).forged(random);
                if (forged != null) {
                    others.set(i, forged);
                    return new NewLeader(epoch, common, others);
                }
            }
            return null;
        }

        @Override
        public void describe(Description to) {
            to.word("NewLeader").put("epoch", epoch);
            to.put("common", common.toString()).list(diff);
        }
    }

    // Phase 3: broadcast

    /** Leader to follower: accept this transaction. */
    record Propose(Transaction transaction) implements ZabMessage {
        @Override
        public @Nullable Message forged(RandomStream random) {
            Transaction forged = transaction.forged(random);
            return forged == null ? null : new Propose(forged);
        }

        @Override
        public void describe(Description to) {
            to.word("Propose").value(transaction);
        }
    }

    /** Follower to leader: I have your history up to here; the first one acknowledges NEWLEADER. */
    record Ack(long epoch, Zxid upTo) implements ZabMessage {
        @Override
        public Message forged(RandomStream random) {
            return new Ack(epoch, later(upTo, random));
        }

        @Override
        public void describe(Description to) {
            to.word("Ack").put("epoch", epoch).put("up-to", upTo.toString());
        }
    }

    /** Leader to follower: a quorum has all up to here; the first one ends phase 2. */
    record Commit(long epoch, Zxid upTo) implements ZabMessage {
        @Override
        public Message forged(RandomStream random) {
            return new Commit(epoch, later(upTo, random));
        }

        @Override
        public void describe(Description to) {
            to.word("Commit").put("epoch", epoch).put("up-to", upTo.toString());
        }

        @Override
        public void label(Description to) {
            to.word("Commit");
        }
    }

    /** Leader to follower: a heartbeat. You should have all transactions up to {@code last}. */
    record Ping(long epoch, Zxid last, Zxid committed) implements ZabMessage {
        @Override
        public void describe(Description to) {
            to.word("Ping").put("epoch", epoch).put("last", last.toString());
            to.put("committed", committed.toString());
        }

        @Override
        public void label(Description to) {
            to.word("Ping");
        }
    }

    // Clients

    /** Follower to leader: the command of a client. */
    record Forward(Request request) implements ZabMessage {
        @Override
        public @Nullable Message forged(RandomStream random) {
            return request.forged(random) instanceof Request forged ? new Forward(forged) : null;
        }

        @Override
        public void describe(Description to) {
            to.word("Forward").operation(request.client(), request.serial());
            to.value(request.command());
        }
    }

    /** Follower to leader: a client wants to read a state at least as new as yours. */
    record Sync(NodeId client, long serial) implements ZabMessage {
        @Override
        public void describe(Description to) {
            to.word("Sync").operation(client, serial);
        }
    }

    /** The answer: wait until you have committed this transaction. */
    record Synced(NodeId client, long serial, Zxid upTo) implements ZabMessage {
        @Override
        public void describe(Description to) {
            to.word("Synced").operation(client, serial).put("up-to", upTo.toString());
        }
    }

    /** Follower to leader: the sessions of clients that I have heard since your last heartbeat. */
    record HeardOf(List<String> liveSessions) implements ZabMessage {
        public HeardOf {
            liveSessions = List.copyOf(liveSessions);
        }

        @Override
        public void describe(Description to) {
            to.word("HeardOf");
            liveSessions.forEach(to::value);
        }
    }
}
