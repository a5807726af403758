package dev.anachron.fault;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.Envelope;
import dev.anachron.network.LinkRule;
import dev.anachron.spi.Administer;

import java.util.List;

/**
 * All that a fault can do to a simulation: resolve targets, install link rules, and crash, pause or
 * slow nodes. Changes count as the fault's effects.
 */
public interface World {
    /**
     * The nodes and clients that a word means at this moment. A name stands for itself.
     * {@code leader} and {@code primary} mean the live node with the highest epoch that believes it
     * leads; {@code followers} and {@code backups} mean the other live nodes, and {@code follower}
     * one of them. {@code all} means every node, and {@code clients} every client. {@code one} is a
     * random node, {@code minority} is the largest random group with fewer than half of the nodes,
     * and {@code majority} is the rest. A word may name a shard, as {@code leader:s2}, and then
     * means only its nodes. The result may be empty.
     */
    List<NodeId> resolve(String target);

    /** The target word for a role in this node's shard, such as {@code leader:s2}. */
    String beside(NodeId node, String role);

    /** Every node of the cluster, in the scenario's order. */
    List<NodeId> nodes();

    /** All nodes and clients on the network. */
    List<NodeId> parties();

    /** Whether the scenario plans a fault of the same kind for the same moment, before this one. */
    boolean followsItsKind();

    /** The random stream of this strike. */
    RandomStream random();

    void install(LinkRule rule);

    /** Removes a rule. Messages that it held continue. */
    void remove(LinkRule rule);

    /**
     * The messages that have passed all rules and have not arrived yet, in the order of sending.
     */
    List<Envelope> inFlight();

    /** Drops, holds or duplicates a message in flight. */
    void intercept(Envelope message, DeliveryDecision decision);

    /**
     * Lets the message go on that this fault has intercepted and held. It passes the rules again.
     */
    void release();

    /**
     * Kills a process. The write under way is lost, but not the machine's page cache. If the
     * process is already down, it stays down until this crash is over, too.
     */
    void crash(NodeId node);

    /** Stops a machine: as {@link #crash}, and all data that was not flushed is lost, too. */
    void powerCut(NodeId node);

    /**
     * Starts a crashed process from its disk, even if another fault crashed it. Does nothing if it
     * is up.
     */
    void restart(NodeId node);

    /** Ends this fault's crash. The process starts again unless another crash keeps it down. */
    void endCrash(NodeId node);

    /**
     * Gives a node another version, which it runs from its next start on.
     *
     * @param version its name in the cluster; empty for the version that the node had at the start
     */
    void install(NodeId node, String version);

    /** Freezes a process: its messages wait, and its timers fire late. Its clock continues. */
    void pause(NodeId node);

    /**
     * Freezes a process in the middle of its next handler, after its decisions and before their
     * effects.
     */
    void pauseWithinHandler(NodeId node);

    /**
     * Ends this fault's pause, even if it has not begun. Overdue timers run before or after the
     * waiting messages.
     */
    void resume(NodeId node, boolean timersFirst);

    /**
     * Fires the timer that is due first, out of those with this name.
     *
     * @param timer the first word of its description; empty for all
     */
    void timeout(NodeId party, String timer);

    /** The given nodes that belong to the same shard as {@code node}. A router belongs to none. */
    List<NodeId> ofSameShard(NodeId node, List<NodeId> nodes);

    /** Sends an instruction to the current leader. It is lost if there is none. */
    void administer(Administer instruction);

    /** From now on, handlers and their disk writes take this many times as long. */
    void slow(NodeId node, double times);

    void slowNoMore(NodeId node);

    /** From now on, changes all messages of a node, also after a crash and restart. */
    void betray(NodeId node, Betrayal betrayal);

    void betrayNoMore(NodeId node);

    /** The access to the node's disk. */
    DiskControl disk(NodeId node);

    /** The access to the node's clocks. */
    ClockControl clock(NodeId node);

    /** Runs an action after this time, unless this fault has ended by then. */
    void after(long nanos, Runnable action);
}
