package dev.anachron.observation;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Timer;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent;

import java.util.List;

/** Sees the events of a run while it goes on. It must not change the simulated world. */
public interface Observer {

    /** A node or client noted a fact. */
    default void noted(long atNanos, NodeId party, Fact fact) {}

    default void sent(long atNanos, NodeId sender, Message message) {}

    /** A message was sent that a fault delays beyond the latency of its link. */
    default void delayed(long arrivalNanos) {}

    /** A node or client takes a message that has waited in its queue. */
    default void dequeued(long atNanos, long arrivedNanos) {}

    /** A node or client begins to handle a message. */
    default void received(long atNanos, NodeId receiver, Message message) {}

    default void processChanged(
            long atNanos, NodeId party, TraceEvent.ProcessChanged.Change change) {}

    /**
     * A fault began or ended.
     *
     * @param fault the number of its strike
     * @param lasts whether it acts from now on
     */
    default void faultChanged(long atNanos, int fault, FaultType type, boolean lasts) {}

    /** A fault makes these nodes Byzantine. */
    default void turnedByzantine(List<NodeId> nodes) {}

    /** A node or client sets a timer for this time of its own clock. */
    default void timerSet(NodeId party, Timer timer, long delayNanos) {}

    /** An operation has begun. */
    default void invoked(long atNanos, NodeId client, Command command) {}

    /** An operation has ended, with any outcome. */
    default void completed(Operation operation) {}

    /** Whether the protocol's rules of single steps are to be checked, whatever the set-up says. */
    default boolean needsCheckedSteps() {
        return false;
    }

    /** Whether the run should end as soon as a step breaks one of the protocol's rules. */
    default boolean endsAtBrokenRule() {
        return false;
    }

    /** Whether the run may end at this moment, before its time. */
    default boolean hasSeenEnough(long nowNanos) {
        return false;
    }
}
