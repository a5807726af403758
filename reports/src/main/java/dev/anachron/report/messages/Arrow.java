package dev.anachron.report.messages;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One message of the trace, with its fate. A copy that the network made is an arrow of its own.
 *
 * @param end the event of its delivery or loss; null if it was still under way at the end of the
 *     run
 * @param label the arrow's short text; empty until a diagram has chosen it
 */
public record Arrow(Sent sent, @Nullable TraceEvent end, String label) {
    /** What became of a message. */
    public enum Fate {
        DELIVERED,
        LOST,
        UNDER_WAY
    }

    /** The lane of the sender, which all connections of a client share. */
    public NodeId from() {
        return sent.from().owner();
    }

    public NodeId to() {
        return sent.to().owner();
    }

    /** The sender and the receiver. */
    List<NodeId> link() {
        return List.of(from(), to());
    }

    public long id() {
        return sent.id();
    }

    /** The number of the input that made the sender send the message. */
    public int cause() {
        return sent.cause();
    }

    /** Whether the message is a client's request. */
    boolean isRequest() {
        return message() instanceof Request;
    }

    public Message message() {
        return sent.message();
    }

    public long sentNanos() {
        return sent.atNanos();
    }

    public Fate fate() {
        if (end == null) {
            return Fate.UNDER_WAY;
        }
        return end instanceof Delivered ? Fate.DELIVERED : Fate.LOST;
    }

    public boolean came() {
        return end instanceof Delivered;
    }

    public boolean lost() {
        return fate() == Fate.LOST;
    }

    /** When the message arrived or was lost. A paused or busy receiver handles it later. */
    public long endNanos() {
        return end instanceof Delivered came ? came.arrivedNanos() : handledNanos();
    }

    public long handledNanos() {
        return end == null ? sent.atNanos() : end.atNanos();
    }

    /** The number of the input with which the receiver handled the message. */
    public int input() {
        return end instanceof Delivered came ? came.number() : TraceEvent.NO_INPUT;
    }

    /** How a fault changed a message that arrived; null if none did. */
    public Disturbance.@Nullable Effect effect() {
        return end instanceof Delivered came && came.disturbance() != null
                ? came.disturbance().effect()
                : null;
    }

    boolean touches(NodeId lane) {
        return from().equals(lane) || to().equals(lane);
    }

    Arrow labelled(String text) {
        return new Arrow(sent, end, text);
    }
}
