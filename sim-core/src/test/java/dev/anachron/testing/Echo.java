package dev.anachron.testing;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Request;
import dev.anachron.spi.Timer;

import java.util.List;

/**
 * An example of a protocol, which uses all that most protocols need: each node counts the requests
 * of clients, saves the count, tells its peers, and ticks every 100 ms.
 *
 * <p>Five types make a cluster run: a {@link Protocol} makes a {@link Node} from its
 * {@link NodeContext}, and the node takes {@link Message}s and acts through its {@link Outbox}.
 * Each of the others adds one ability:
 *
 * <ul>
 *   <li>{@link Request}: a client asks, and gets an answer.
 *   <li>{@link Timer}: the node acts by itself after some time.
 *   <li>{@link Durable}: a fact survives a crash.
 *   <li>{@link Fact}: checkers and charts see what the node knows.
 *   <li>{@link NodeState}: faults can strike the leader, and the report shows the node's state.
 * </ul>
 */
public final class Echo implements Protocol {
    /** Sent to every peer when a request arrives. */
    public record Told(long count) implements Message {
        @Override
        public void describe(Description to) {
            to.word("Told").value(count);
        }
    }

    /** The count, on disk. */
    public record Counted(long count) implements Durable {
        @Override
        public void describe(Description to) {
            to.put("count", count);
        }
    }

    /** Fires every 100 ms. */
    public record Tick() implements Timer {
        @Override
        public void describe(Description to) {
            to.word("Tick");
        }
    }

    @Override
    public String name() {
        return "echo";
    }

    @Override
    public Node create(NodeContext context) {
        return new EchoNode(context);
    }

    private static final class EchoNode implements Node {
        private final NodeContext context;
        private long count;

        /** After a crash a new node is made, from the facts that the disk has kept. */
        EchoNode(NodeContext context) {
            this.context = context;
            for (Durable saved : context.saved()) {
                count = ((Counted) saved).count();
            }
        }

        @Override
        public void start(Outbox out) {
            out.note(new Fact.Recover(count));
            out.setTimer(new Tick(), SimTime.millis(100));
        }

        /** The engine saves first and sends afterwards, in whatever order a handler asks for it. */
        @Override
        public void onMessage(NodeId from, Message message, Outbox out) {
            if (message instanceof Request request) {
                count++;
                out.save(new Counted(count));
                context.peers().forEach(peer -> out.send(peer, new Told(count)));
                Version version = new Version(1, count);
                out.reply(request, request.done(Value.of(count), version, version));
            }
        }

        @Override
        public void onTimer(Timer timer, Outbox out) {
            out.note(new Fact.Commit(context.clock().nowNanos()));
            out.setTimer(timer, SimTime.millis(100));
        }

        @Override
        public NodeState state() {
            return new NodeState("echo", 0, context.self().name().equals("n1"), List.of());
        }
    }
}
