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

/**
 * An {@link Outbox} for one step of a shard's leader. It collects the records to replicate, and
 * holds back messages, timers and facts until a majority has the records of this step and of all
 * earlier ones.
 */
final class Held implements Outbox, Journal {
    private final Sender sender;
    private final Outbox immediate;
    private final transient Leaders leaders;
    private final List<Durable> records = new ArrayList<>();
    private final List<Consumer<Outbox>> effects = new ArrayList<>();
    private boolean sendsBindingMessage;
    /** The log position that must be committed before the effects are released. */
    long position;

    /**
     * The client of the last transaction about which the step holds back a message, for the trace.
     */
    transient @Nullable NodeId client;

    /** Delivers messages to nodes, clients and shards. */
    interface Sender {
        void send(NodeId to, Message message, Outbox out);
    }

    /** Effects that need not wait go straight to {@code immediate}. */
    Held(Sender sender, Leaders leaders, Outbox immediate) {
        this.sender = sender;
        this.leaders = leaders;
        this.immediate = immediate;
    }

    List<Durable> records() {
        return records;
    }

    /**
     * Whether the step needs a place in the log of its own: it has records, or says something on
     * which others rely. Such a message could be wrong if there were a new leader already.
     */
    boolean needsMajority() {
        return sendsBindingMessage || !records.isEmpty();
    }

    void release(Outbox out) {
        effects.forEach(effect -> effect.accept(out));
    }

    @Override
    public void send(NodeId to, Message message) {
        if (message instanceof TransactionMessage ofTransaction && ofTransaction.isTentative()) {
            sender.send(to, message, immediate);
        } else {
            sendsBindingMessage |=
                    message instanceof TransactionMessage || message instanceof Response.Done;
            client = message instanceof TransactionMessage ofTransaction
                    ? ofTransaction.ticket().client()
                    : to;
            effects.add(out -> sender.send(to, message, out));
        }
    }

    @Override
    public void setTimer(Timer timer, long delayNanos) {
        if (timer instanceof TransactionTimer.CommitWait) {
            immediate.setTimer(timer, delayNanos); // the commit wait runs during the replication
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
        immediate.refuses(leaders.speaker(asker), why);
    }

    @Override
    public void waits(NodeId asker, Described what) {
        immediate.waits(asker, what);
    }

    @Override
    public void note(Fact fact) {
        effects.add(out -> out.note(fact));
    }

    @Override
    public boolean keepsSteps() {
        return Steps.areKept(immediate);
    }

    @Override
    public void add(AttemptId attempt, TransactionStep step) {
        effects.add(out -> ((Journal) out).add(attempt, step));
    }
}
