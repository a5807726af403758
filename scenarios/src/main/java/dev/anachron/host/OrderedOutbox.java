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
 * Keeps effects in the order in which a library caused them. The engine saves before it sends, which would hide a message that
 * a library sends before its flush. So such a flush, and all after it, waits for a later event.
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
        // Checkers take a truncation for durable, so it and the facts after it wait with its flush.
        Deque<Effect> unsaved = new ArrayDeque<>();
        while (!effects.isEmpty()) {
            Kind kind = effects.element().kind();
            if (sent && kind == Kind.SAVE) {
                unsaved.descendingIterator().forEachRemaining(effects::push);
                out.setTimer(FLUSH_DUE, SimTime.MICRO);
                return;
            }
            sent |= kind == Kind.SEND;
            if (kind == Kind.TRUNCATION || (kind == Kind.FACT && !unsaved.isEmpty())) {
                unsaved.add(effects.remove());
                continue;
            }
            if (kind == Kind.SAVE) {
                unsaved.forEach(fact -> fact.action().accept(out));
                unsaved.clear();
            }
            effects.remove().action().accept(out);
        }
        unsaved.forEach(fact -> fact.action().accept(out));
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
