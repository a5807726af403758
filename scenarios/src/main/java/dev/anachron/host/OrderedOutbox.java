package dev.anachron.host;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Timer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Buffers the sends, saves and facts of a hosted library, and passes them to the engine in the
 * order in which the library caused them. Within one step the engine saves before it sends, which
 * would hide the bug of a message that is sent before its flush. So a save after a send, and all
 * that follows it, waits for a later step.
 */
final class OrderedOutbox implements Outbox {
    private static final Timer FLUSH_DUE = new FlushDue();

    private final Deque<Effect> effects = new ArrayDeque<>();

    private enum Kind {
        SEND,
        SAVE,
        TRUNCATION,
        FACT,
        OTHER
    }

    private record Effect(Kind kind, Consumer<Outbox> action) {}

    private record FlushDue() implements Timer {
        @Override
        public void describe(Description to) {
            to.word("FlushDue");
        }
    }

    void passTo(Outbox out) {
        boolean sent = false;
        // Checkers take a noted truncation for durable, so it and later facts wait for the next
        // save.
        Deque<Effect> heldFacts = new ArrayDeque<>();
        while (!effects.isEmpty()) {
            Kind kind = effects.element().kind();
            if (sent && kind == Kind.SAVE) {
                heldFacts.descendingIterator().forEachRemaining(effects::push);
                out.setTimer(FLUSH_DUE, SimTime.MICRO);
                return;
            }
            sent |= kind == Kind.SEND;
            if (kind == Kind.TRUNCATION || (kind == Kind.FACT && !heldFacts.isEmpty())) {
                heldFacts.add(effects.remove());
                continue;
            }
            if (kind == Kind.SAVE) {
                heldFacts.forEach(fact -> fact.action().accept(out));
                heldFacts.clear();
            }
            effects.remove().action().accept(out);
        }
        heldFacts.forEach(fact -> fact.action().accept(out));
    }

    @Override
    public void send(NodeId to, Message message) {
        effects.add(new Effect(Kind.SEND, out -> out.send(to, message)));
    }

    @Override
    public void save(Durable durable) {
        effects.add(new Effect(Kind.SAVE, out -> out.save(durable)));
    }

    @Override
    public void setTimer(Timer timer, long delayNanos) {
        effects.add(new Effect(Kind.OTHER, out -> out.setTimer(timer, delayNanos)));
    }

    @Override
    public void cancelTimer(Timer timer) {
        effects.add(new Effect(Kind.OTHER, out -> out.cancelTimer(timer)));
    }

    @Override
    public void note(Fact fact) {
        effects.add(new Effect(
                fact instanceof Fact.Truncate ? Kind.TRUNCATION : Kind.FACT,
                out -> out.note(fact)));
    }

    @Override
    public void refuses(NodeId asker, Described why) {
        effects.add(new Effect(Kind.OTHER, out -> out.refuses(asker, why)));
    }

    @Override
    public void waits(NodeId asker, Described what) {
        effects.add(new Effect(Kind.OTHER, out -> out.waits(asker, what)));
    }
}
