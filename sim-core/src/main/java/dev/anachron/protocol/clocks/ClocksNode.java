package dev.anachron.protocol.clocks;

import dev.anachron.base.Description;
import dev.anachron.base.LogicalTime;
import dev.anachron.base.NodeId;
import dev.anachron.base.Phrase;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact.Event;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.RoleKind;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.Timer;

import java.util.List;
import java.util.Set;

/**
 * A node that demonstrates logical clocks. At random times it sends a message (a <i>letter</i>) or
 * takes a local step, and notes each event's time.
 */
final class ClocksNode implements Node {
    private static final Timer NEXT_DUE = new NextDue();
    private static final Phrase NO_STORE = new Phrase("these nodes keep nothing for clients");

    private final NodeContext context;
    private final Settings.Range pace;
    private final boolean passesRound;
    private final Set<Bug> bugs;
    private final LogicalClock clock;

    /** Time for the next event. */
    record NextDue() implements Timer {
        @Override
        public void describe(Description to) {
            to.word("NextDue");
        }
    }

    /** The clock's value, so that a crash does not turn the clock back. */
    record Counted(LogicalTime time) implements Durable {
        @Override
        public void describe(Description to) {
            to.word("counted").value(time);
        }
    }

    ClocksNode(NodeContext context) {
        this.context = context;
        this.pace = context.settings().range("pace");
        this.passesRound = context.settings().choice("letters").equals(ClocksProtocol.ROUND);
        this.bugs = Spelling.constants(Bug.class, context.settings().names("bugs"));
        int self = context.nodes().indexOf(context.self());
        this.clock = context.settings().choice("clock").equals(ClocksProtocol.VECTOR)
                ? new VectorClock(context.nodes().size(), self)
                : new LamportClock();
        for (Durable durable : context.saved()) {
            if (durable instanceof Counted counted) {
                clock.resume(counted.time());
            }
        }
    }

    @Override
    public void start(Outbox out) {
        boolean first = context.self().equals(context.nodes().getFirst());
        if (!passesRound || (first && context.saved().isEmpty())) {
            planNextEvent(out);
        }
    }

    // Events

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        if (message instanceof Letter letter) {
            receive(letter, out);
        } else if (message instanceof Request request) {
            out.reply(request, new Response.Refused(request.serial(), request.attempt(), NO_STORE));
        }
    }

    private void receive(Letter letter, Outbox out) {
        if (!bugs.contains(Bug.LETTERS_UNREAD)) {
            clock.catchUp(letter.time());
        }
        recordEvent(Event.Kind.RECEIVES, !bugs.contains(Bug.RECEIVING_UNCOUNTED), out);
        if (passesRound) {
            planNextEvent(out);
        }
    }

    @Override
    public void onTimer(Timer timer, Outbox out) {
        NodeId to = passesRound ? nextNode() : context.random().pick(context.nodes());
        if (to.equals(context.self())) {
            recordEvent(Event.Kind.WORKS, true, out);
        } else {
            recordEvent(Event.Kind.SENDS, !bugs.contains(Bug.SENDING_UNCOUNTED), out);
            out.send(to, new Letter(clock.now()));
        }
        if (!passesRound) {
            planNextEvent(out);
        }
    }

    private void recordEvent(Event.Kind kind, boolean counted, Outbox out) {
        if (counted) {
            clock.tick();
        }
        out.save(new Counted(clock.now()));
        out.note(new Event(kind, clock.now()));
    }

    // Helpers

    private NodeId nextNode() {
        List<NodeId> nodes = context.nodes();
        return nodes.get((nodes.indexOf(context.self()) + 1) % nodes.size());
    }

    private void planNextEvent(Outbox out) {
        out.setTimer(NEXT_DUE, context.random().between(pace.lowNanos(), pace.highNanos()));
    }

    @Override
    public NodeState state() {
        NodeState.Fields fields = new NodeState.Fields().put("time", clock.now().toString());
        return new NodeState("node", 0, false, fields.list(), List.of(), RoleKind.OTHER);
    }
}
