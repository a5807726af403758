package dev.anachron.protocol.transactions;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Response;
import dev.anachron.spi.Timer;
import dev.anachron.spi.internal.AttemptId;
import dev.anachron.spi.internal.Journal;
import dev.anachron.spi.internal.TransactionStep;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The effects of a leader's step. They wait until a majority has the records of the step and of all earlier ones. */
final class Held implements Outbox, Journal {
    private final Sender sender;
    private final Outbox now;
    private final transient Leaders leaders;
    private final List<Durable> records = new ArrayList<>();
    private final List<Consumer<Outbox>> effects = new ArrayList<>();
    private boolean binds;
    /** The place in the log that has to be committed. */
    long position;

    /** The client of the last transaction about which the step holds back a message, for stories. */
    transient @Nullable NodeId client;

    /** Delivers messages to nodes, clients and shards. */
    interface Sender {
        void send(NodeId to, Message message, Outbox out);
    }

    /** Effects of a step that sends with {@code now} what need not wait. */
    Held(Sender sender, Leaders leaders, Outbox now) {
        this.sender = sender;
        this.leaders = leaders;
        this.now = now;
    }

    List<Durable> records() {
        return records;
    }

    /**
     * Whether the step needs a place in the log of its own: it has records, or says something on which
     * others rely. Such a message could be wrong if there were a new leader already.
     */
    boolean needsMajority() {
        return binds || !records.isEmpty();
    }

    void release(Outbox out) {
        effects.forEach(effect -> effect.accept(out));
    }

    @Override
    public void send(NodeId to, Message message) {
        if (message instanceof TransactionMessage known && known.isTentative()) {
            sender.send(to, message, now);
        } else {
            binds |= message instanceof TransactionMessage || message instanceof Response.Done;
            client =
                    message instanceof TransactionMessage known ? known.ticket().client() : to;
            effects.add(out -> sender.send(to, message, out));
        }
    }

    @Override
    public void setTimer(Timer timer, long delayNanos) {
        if (timer instanceof TransactionTimer.CommitWait) {
            now.setTimer(timer, delayNanos); // the commit wait runs during the replication
        } else {
            effects.add(out -> out.setTimer(timer, delayNanos));
        }
    }

    @Override
    public void cancelTimer(Timer timer) {
        effects.add(out -> out.cancelTimer(timer));
    }

    @Override
    public void save(Durable durable) {
        records.add(durable);
    }

    @Override
    public void refuses(NodeId asker, Described why) {
        now.refuses(leaders.speaker(asker), why);
    }

    @Override
    public void waits(NodeId asker, Described what) {
        now.waits(asker, what);
    }

    @Override
    public void note(Fact fact) {
        effects.add(out -> out.note(fact));
    }

    @Override
    public boolean keepsSteps() {
        return Steps.areKept(now);
    }

    @Override
    public void add(AttemptId attempt, TransactionStep step) {
        effects.add(out -> ((Journal) out).add(attempt, step));
    }
}
