package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Administer;
import dev.anachron.spi.Request;
import dev.anachron.spi.RoleKind;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A leader's volatile state (Raft paper, Figure 2): the progress of each follower, what a majority
 * has reached, the clients that wait, and pending changes of members or leader. A round is one
 * broadcast to all followers, counted from 1.
 */
final class Leader implements Role {
    private static final Group[] NO_GROUPS = {};

    /** The state of one follower as the leader knows it. */
    static final class Progress {
        final NodeId follower;
        /** The next entry to send. */
        long nextIndex;
        /** The last index up to which the follower's log is known to equal the leader's. */
        private long matchIndex;
        /** The latest round that the follower acknowledged. */
        private long ackedRound;
        /** The groups in which it counts; none for a learner. */
        private transient Group[] groups = NO_GROUPS;
        /** The latest round in which it denied having an entry that it had acknowledged. */
        long deniedRound;
        /**
         * For a server that is being added: its {@code matchIndex} at the last check, and when that
         * last changed.
         */
        private long watchedIndex = -1;

        private long watchedNanos;

        Progress(NodeId follower, long nextIndex) {
            this.follower = follower;
            this.nextIndex = nextIndex;
        }

        long matchIndex() {
            return matchIndex;
        }

        void matches(long index) {
            if (index > matchIndex) {
                for (Group group : groups) {
                    group.indexes.grows(matchIndex, index);
                }
                matchIndex = index;
            }
        }

        /** How long its log has not grown, counted from the first call. */
        long stalledNanos(long nowNanos) {
            if (watchedIndex != matchIndex) {
                watchedIndex = matchIndex;
                watchedNanos = nowNanos;
            }
            return nowNanos - watchedNanos;
        }

        /** The next call of {@link #stalledNanos} counts as the first. */
        void forgetStall() {
            watchedIndex = -1;
        }

        /** Whether it has answered this round or a later one. */
        boolean hasAnswered(long round) {
            return ackedRound >= round;
        }

        void acknowledges(long round) {
            if (round > ackedRound) {
                for (Group group : groups) {
                    group.rounds.grows(ackedRound, round);
                }
                ackedRound = round;
            }
        }
    }

    /**
     * A client's latest command and the index of its entry; the request is null once it is
     * answered.
     */
    private static final class Waiting {
        long index;

        @Nullable
        Request request;
    }

    /** The term it was elected in. */
    final long term;

    /** The last entry that it has acknowledged before its commit, with {@code read-uncommitted}. */
    long acknowledgedIndex;

    /**
     * The leader serves no client before this moment of its clock, since its predecessor may still
     * hold a lease.
     */
    long servesFromNanos = Long.MIN_VALUE;

    /** The latest acknowledged round at the last check of the quorum. */
    long checkedRound;

    /** How often the check's timer has fired since that check. */
    long ticks;
    /** When a majority last answered, or elected it. */
    long heardNanos;

    final Rounds rounds = new Rounds();
    final LeaderReads reads = new LeaderReads();
    private final Map<NodeId, Waiting> waiting = new LinkedHashMap<>();
    private final Map<NodeId, Progress> followers = new LinkedHashMap<>();
    /** Servers of which a majority is needed: the members except the leader itself. */
    private static final class Group {
        final Progress[] progress;
        final Majority indexes;
        final Majority rounds;

        /**
         * A leader that is about to be removed does not count itself (dissertation, section 4.2.2).
         */
        Group(Progress[] progress, boolean isMember) {
            this.progress = progress;
            this.indexes = new Majority(progress.length, isMember);
            this.rounds = new Majority(progress.length, isMember);
        }
    }

    /**
     * One group; during joint consensus, one for the new members and one for the old ones (section
     * 6).
     */
    private transient Group[] groups = NO_GROUPS;

    /** The servers that get entries and do not count for majorities. */
    private List<NodeId> learners = List.of();

    /** The changes that an operator requested and that have not started. */
    final Queue<Administer> changes = new ArrayDeque<>();
    /**
     * By node, the round in which its change was requested. The requests of one round are one joint
     * change.
     */
    final Map<NodeId, Long> requestedIn = new LinkedHashMap<>();

    /** The safety check of the first requested change, while that check waits for answers. */
    @Nullable
    ReconfigCheck reconfigCheck;

    /** The server that should take over, or null (dissertation, section 3.10). */
    @Nullable
    NodeId transferee;
    /** Whether that server has been asked to stand for election. */
    boolean askedTransferee;
    /** Whether any server has been asked to stand in this term: voters ignore the lease then. */
    boolean hasSentTimeoutNow;

    /**
     * For the explanation of a run: the highest round that was acknowledged before this leader had
     * begun it.
     */
    transient long foreignRound;

    Leader(long term, Server server) {
        this.term = term;
        this.heardNanos = server.nowNanos();
        long lastIndex = server.log.lastIndex();
        server.members().forEach(member -> teach(member, lastIndex));
        server.learners().forEach(learner -> teach(learner, lastIndex));
        reconfigure(server);
    }

    /**
     * Starts to send entries to this node. It counts for majorities once it is in the
     * configuration.
     */
    void teach(NodeId node, long lastIndex) {
        followers.put(node, new Progress(node, lastIndex + 1));
    }

    /** Stops sending entries to a node that is not a member, unless it is a learner. */
    void forget(NodeId node) {
        if (!learners.contains(node)) {
            followers.remove(node);
        }
    }

    /** A new configuration counts from now on (dissertation, section 4.1). */
    void reconfigure(Server server) {
        learners = server.learners();
        NodeId self = server.self();
        followers
                .keySet()
                .removeIf(node ->
                        node.equals(self) || !(server.isMember(node) || learners.contains(node)));
        groups = server.configuration().groups().stream()
                .map(group -> {
                    Set<NodeId> members = new LinkedHashSet<>(group);
                    return new Group(
                            followers.values().stream()
                                    .filter(progress -> members.contains(progress.follower))
                                    .toArray(Progress[]::new),
                            members.contains(self));
                })
                .toArray(Group[]::new);
        for (Progress follower : followers.values()) {
            follower.groups = Arrays.stream(groups)
                    .filter(group -> Arrays.asList(group.progress).contains(follower))
                    .toArray(Group[]::new);
        }
    }

    /** The nodes that get its entries. */
    Iterable<Progress> followers() {
        return followers.values();
    }

    @Override
    public String text() {
        return "leader";
    }

    @Override
    public RoleKind kind() {
        return RoleKind.LEADER;
    }

    /**
     * A follower denies having an entry that it has acknowledged: the refusal is late, or the
     * follower's disk has lost the entry, which the paper excludes. The leader can only send the
     * same entries again, and does so once in a round.
     */
    boolean isFirstDenialInRound(Progress follower) {
        boolean first = follower.deniedRound < rounds.latest();
        follower.deniedRound = rounds.latest();
        return first;
    }

    /** The progress of a follower; null if this leader does not send entries to that node. */
    @Nullable
    Progress find(NodeId node) {
        return followers.get(node);
    }

    Progress of(NodeId follower) {
        return Objects.requireNonNull(find(follower));
    }

    // Majorities

    /** The highest index that a majority has, including the leader. */
    long majorityIndex(long ownLastIndex) {
        long index = Long.MAX_VALUE;
        for (Group group : groups) {
            if (group.indexes.hasGrown(ownLastIndex)) {
                for (int i = 0; i < group.progress.length; i++) {
                    group.indexes.reached[i] = group.progress[i].matchIndex;
                }
                group.indexes.count(ownLastIndex);
            }
            index = Math.min(index, group.indexes.highest());
        }
        return index;
    }

    /** The latest round that a majority has acknowledged, including the leader. */
    long majorityRound() {
        long round = Long.MAX_VALUE;
        for (Group group : groups) {
            if (group.rounds.hasGrown(rounds.latest())) {
                for (int i = 0; i < group.progress.length; i++) {
                    group.rounds.reached[i] = group.progress[i].ackedRound;
                }
                group.rounds.count(rounds.latest());
            }
            round = Math.min(round, group.rounds.highest());
        }
        return round;
    }

    // Clients

    /** The client waits for the entry at this index to be executed. */
    void awaits(long index, Request request) {
        Waiting client = waiting.computeIfAbsent(request.client(), id -> new Waiting());
        client.index = index;
        client.request = request;
    }

    /** Whether the same command is already in the log. Then its latest attempt will be answered. */
    boolean isUnderWay(Request request) {
        Waiting client = waiting.get(request.client());
        if (client == null
                || client.request == null
                || client.request.serial() != request.serial()) {
            return false;
        }
        client.request = request;
        return true;
    }

    /** The index of the entry for which this request waits; 0 if it does not wait. */
    long awaitedIndex(Request request) {
        Waiting client = waiting.get(request.client());
        return client != null && client.request != null && request.repeats(client.request)
                ? client.index
                : 0;
    }

    /** Removes and returns the request with this entry, if its client still waits. */
    @Nullable
    Request takeWaiting(NodeId clientId, long index) {
        Waiting client = waiting.get(clientId);
        if (client == null || client.request == null || client.index != index) {
            return null;
        }
        Request request = client.request;
        client.request = null;
        return request;
    }
}
