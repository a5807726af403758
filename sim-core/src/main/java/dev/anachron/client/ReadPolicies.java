package dev.anachron.client;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;

import java.util.List;

/**
 * The catalogue of {@link ReadPolicy} values that a scenario can name, each of which decides which
 * node a client asks.
 */
public final class ReadPolicies {
    /** The default: the nearest node that can serve the level. */
    public static final ReadPolicy NEAREST = new DriverPolicy(
            "nearest",
            "Asks the nearest node that can serve the level, and leaves it while it does not answer.",
            true,
            false);
    /** Spreads requests over the nearest region. */
    public static final ReadPolicy SPREAD = new DriverPolicy(
            "spread",
            "Like `nearest`, but draws a node of the nearest region each time.",
            true,
            true);
    /** Leaves the primary to the writers. */
    public static final ReadPolicy REPLICAS = new DriverPolicy(
            "replicas",
            "Like `spread`, but leaves out the leader that it knows, or else the first node.",
            true,
            true);

    /** gRPC's round robin, for which {@link NodeChooser} counts the turns. */
    public static final ReadPolicy IN_TURN = new DriverPolicy(
            "in-turn",
            "Like `spread`, but takes the nodes in turn, and keeps asking silent ones.",
            true,
            true);

    /** The default of a client that lists its nodes. */
    public static final ReadPolicy IN_ORDER = new DriverPolicy(
            "in-order",
            "Like `nearest`, but prefers the nodes in the order of `sees`.",
            false,
            false);
    /** Follows redirects to the leader. */
    public static final ReadPolicy LEADER = new ToLeader();
    /** Turns to replicas only if the leader is slow, as HBase's client does. */
    public static final ReadPolicy LEADER_FIRST = new LeaderFirst();

    /** Always asks the first node. */
    public static final ReadPolicy STICKY = new Sticky();
    /** Draws a node at random for each operation. */
    public static final ReadPolicy ROAMING = new Roaming();

    /** Asks the leader for a minute after a write, and otherwise a node drawn at random. */
    public static final ReadPolicy STICKY_AFTER_WRITE = new StickyAfterWrite(SimTime.seconds(60));

    public static final List<ReadPolicy> ALL = List.of(
            LEADER,
            ROAMING,
            STICKY,
            STICKY_AFTER_WRITE,
            NEAREST,
            SPREAD,
            REPLICAS,
            IN_ORDER,
            LEADER_FIRST,
            IN_TURN);

    private ReadPolicies() {}

    /** Whether a policy is {@link #NEAREST} or one of its variations. */
    public static boolean isLikeNearest(ReadPolicy policy) {
        return policy instanceof DriverPolicy;
    }

    private record ToLeader() implements ReadPolicy {
        @Override
        public String name() {
            return "leader";
        }

        @Override
        public String summary() {
            return "Asks the leader it knows, otherwise one node after the other.";
        }

        @Override
        public NodeId first(Session session, RandomStream random) {
            NodeId leader = session.leader();
            NodeId last = session.lastAsked();
            if (leader != null) {
                return leader;
            }
            return last != null ? last : session.reachable().getFirst();
        }

        @Override
        public NodeId next(Session session, NodeId asked, RandomStream random) {
            NodeId leader = session.leader();
            return leader != null && !leader.equals(asked) ? leader : session.after(asked);
        }
    }

    private record Sticky() implements ReadPolicy {
        @Override
        public String name() {
            return "sticky";
        }

        @Override
        public String summary() {
            return "Stays with the first node that the client sees, even if it is silent.";
        }

        @Override
        public NodeId first(Session session, RandomStream random) {
            return session.reachable().getFirst();
        }

        @Override
        public NodeId next(Session session, NodeId asked, RandomStream random) {
            return first(session, random);
        }
    }

    private record Roaming() implements ReadPolicy {
        @Override
        public String name() {
            return "roaming";
        }

        @Override
        public String summary() {
            return "Asks a node drawn at random each time, as behind a load balancer. After a timeout it avoids that node for a while.";
        }

        @Override
        public NodeId first(Session session, RandomStream random) {
            return among(session.reachable(), session, random);
        }

        @Override
        public NodeId among(List<NodeId> nodes, Session session, RandomStream random) {
            return random.pick(nodes);
        }

        @Override
        public boolean returnsTo(NodeId previous, NodeId current, Session session) {
            return true;
        }

        @Override
        public NodeId next(Session session, NodeId asked, RandomStream random) {
            return session.after(asked);
        }
    }
}
