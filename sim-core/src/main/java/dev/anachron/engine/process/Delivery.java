package dev.anachron.engine.process;

import dev.anachron.base.BriefText;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.loop.Event;
import dev.anachron.engine.recording.Recorder;
import dev.anachron.network.Hop;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.ParallelFlush;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A message: an event while it travels, and an input when it has arrived. It is then reused, so
 * that sending creates no object.
 */
public final class Delivery extends Event implements Input {
    private final Deque<Delivery> unused;
    NodeId from;
    private SimProcess to;
    Message message;

    /** The message's number in the order of sending. */
    long id;

    long arrivedNanos;

    /** The earliest arrival of this message and of those behind it in the inbox. */
    long oldestNanos;

    private @Nullable Hop cause;
    private int sender;
    private long sentNanos;
    private long normalNanos;

    /** Handles it in place of the node, if it overtakes a flush. */
    @Nullable
    ParallelFlush handler;

    private Delivery(Deque<Delivery> unused, NodeId from, SimProcess to, Message message) {
        this.unused = unused;
        this.from = from;
        this.to = to;
        this.message = message;
    }

    public static Delivery of(
            Deque<Delivery> unused, long id, NodeId from, SimProcess to, Message message) {
        Delivery delivery =
                unused.isEmpty() ? new Delivery(unused, from, to, message) : unused.pop();
        delivery.id = id;
        delivery.handler = null;
        delivery.from = from;
        delivery.to = to;
        delivery.message = message;
        return delivery;
    }

    /**
     * Notes the hop and the party that sent it, and the time that it normally needs from then on.
     */
    public void sent(@Nullable Hop by, int party, long atNanos, long nanos) {
        cause = by;
        sender = party;
        sentNanos = atNanos;
        normalNanos = nanos;
    }

    void recycle() {
        unused.push(this);
    }

    @Override
    public void happen() {
        to.arrive(this);
    }

    @Override
    public void begin(SimProcess process, Recorder recorder, long nowNanos) {
        recorder.delivered(arrivedNanos, id, from, process.party, message);
        if (!recorder.allowances.isOn()) {
            return;
        }
        long wayNanos =
                SimTime.plus(normalNanos, process.disk.lastFlushSince(arrivedNanos, nowNanos));
        recorder.allowances.delivered(
                new Hop(
                        cause,
                        message,
                        sender,
                        process.party.index(),
                        sentNanos,
                        wayNanos,
                        nowNanos),
                message);
    }

    @Override
    public void handle(Node node, Outbox out) {
        if (handler == null) {
            node.onMessage(from, message, out);
        } else {
            handler.onMessage(from, message, out);
        }
    }

    @Override
    public boolean isUrgent() {
        return message.isUrgent();
    }

    @Override
    public String text() {
        return to.id.owner() + " receives " + BriefText.shown(message) + " from " + from.owner();
    }

    @Override
    public String doing() {
        return "handling " + BriefText.shown(message) + " from " + from.owner();
    }
}
