package dev.anachron.spi;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One participant of a protocol. Its handlers are called one after the other, and each runs to its
 * end. A handler reads its arguments and the {@link NodeContext} that the node was made with, and
 * acts through the {@link Outbox} alone: it never blocks, starts threads, reads the host's clock or
 * keeps the outbox. A crash discards the object; a restart makes a new one, with the facts that the
 * disk kept.
 */
public interface Node {
    /** Called once, right after construction. */
    default void start(Outbox out) {}

    /** A message from another node arrives, or a client's {@link Request}. */
    void onMessage(NodeId from, Message message, Outbox out);

    /** A timer that this node has set fires; it may be late. */
    default void onTimer(Timer timer, Outbox out) {}

    /**
     * One message with the effect of two that follow each other to the same receiver; null if there
     * is none. The engine asks only about messages that wait for the same
     * {@linkplain GroupCommit flush}.
     */
    default @Nullable Message combine(Message first, Message second) {
        return null;
    }

    /**
     * What the node does while its disk flushes; null if it only waits. Asked for once, when its
     * start is on the disk.
     */
    default @Nullable ParallelFlush parallelFlush() {
        return null;
    }

    /**
     * Whether the node gets {@link ConnectionClosed} when a process crashes that has sent it
     * something.
     */
    default boolean watchesConnections() {
        return false;
    }

    /**
     * Whether the node now gets {@link ConnectionClosed} for each of its messages that finds a
     * process crashed.
     */
    default boolean heedsRefusals() {
        return false;
    }

    /** Whether an operator's instruction would change anything at this moment. */
    default boolean heeds(Administer instruction) {
        return false;
    }

    /**
     * The versions of objects that a node which is about to start has on its disk, oldest first;
     * null if it notes them itself when it starts. Checkers read them like noted facts, but they
     * are not part of a run's hash.
     */
    default @Nullable List<Fact.Stored> found() {
        return null;
    }

    /** A view for the protocol's {@link StepRules} that follows this node; asked for once. */
    default ConsensusState consensus() {
        return ConsensusState.NONE;
    }

    /** The state at this moment, for faults that strike a leader and for reports. */
    default NodeState state() {
        return new NodeState("node", 0, false, List.of(), List.of(), RoleKind.OTHER);
    }

    /**
     * The value of an object in this node's own copy, for pictures; null if the node does not say.
     * It must change nothing.
     */
    default @Nullable Value localValue(String key) {
        return null;
    }
}
