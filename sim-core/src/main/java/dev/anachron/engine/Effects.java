package dev.anachron.engine;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Timer;
import dev.anachron.spi.internal.AttemptId;
import dev.anachron.spi.internal.Journal;
import dev.anachron.spi.internal.RuleLog;
import dev.anachron.spi.internal.TransactionStep;
import dev.anachron.trace.Reason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The effects that one handler asked for, until the engine applies them. A process does one thing at a time, so it
 * reuses one object and its arrays; elements beyond a count are left over from earlier handlers.
 */
final class Effects implements Outbox, Journal, RuleLog {
    static final long CANCEL = -1;

    /** Takes the place of a message that has become part of a later one. */
    static final Message COMBINED = to -> to.word("combined");

    /**
     * The lists of one handler. All processes of a run use the same ones in turn: with many processes,
     * lists of their own would no longer fit the processor's caches.
     */
    static final class Lists {
        private static final Lists NONE = new Lists(0);

        Durable[] saves;
        NodeId[] receivers;
        Message[] messages;
        Timer[] timers;
        /** The delay of each timer, or {@link #CANCEL}. */
        long[] delaysNanos;

        Fact[] facts;
        private @Nullable Lists next;

        private Lists(int room) {
            saves = new Durable[room];
            receivers = new NodeId[room];
            messages = new Message[room];
            timers = new Timer[room];
            delaysNanos = new long[room];
            facts = new Fact[room];
        }
    }

    /** The lists of a run that no handler uses now. */
    static final class Pool {
        private static final int ROOM = 8;

        private @Nullable Lists first;

        private Lists take() {
            Lists taken = first;
            if (taken == null) {
                return new Lists(ROOM);
            }
            first = taken.next;
            return taken;
        }

        private void give(Lists back) {
            back.next = first;
            first = back;
        }
    }

    /** A step of a transaction, for the journal. */
    record Step(AttemptId attempt, TransactionStep step) {}

    /** Null for none, as in most runs. */
    @Nullable
    List<Step> steps;

    private final Pool pool;
    /** Those of the latest handler until its effects are applied. */
    Lists lists = Lists.NONE;

    int saveCount;
    int messageCount;
    int timerCount;
    int factCount;

    /** Whether a handler of the process is running. */
    private boolean open;

    /** The input that the handler got. */
    int cause;

    /** Null if the handler is not part of the run. */
    private final @Nullable SimProcess process;

    Effects(Pool pool, @Nullable SimProcess process) {
        this.process = process;
        this.pool = pool;
    }

    void open(int input) {
        cause = input;
        if (lists == Lists.NONE) {
            lists = pool.take();
        }
        open = true;
    }

    void close() {
        open = false;
    }

    private void need(@Nullable Object what, String kind) {
        if (!open) {
            throw new IllegalStateException(
                    "this outbox belongs to a handler that has ended, or to another node; use the one"
                            + " that the handler is given");
        }
        if (what == null) {
            throw new IllegalArgumentException("the " + kind + " is null");
        }
    }

    /** Whether the handler did anything beside setting timers. */
    boolean isSeen() {
        return saveCount + messageCount + factCount > 0;
    }

    /** Moves the effects into an object of their own, so that the next handler can run before they are applied. */
    Effects detached() {
        Effects held = new Effects(pool, process);
        held.lists = lists;
        held.cause = cause;
        held.steps = steps;
        held.saveCount = saveCount;
        held.messageCount = messageCount;
        held.timerCount = timerCount;
        held.factCount = factCount;
        lists = Lists.NONE;
        clear();
        return held;
    }

    void clear() {
        saveCount = 0;
        messageCount = 0;
        timerCount = 0;
        factCount = 0;
        steps = null;
        if (lists != Lists.NONE) {
            pool.give(lists);
            lists = Lists.NONE;
        }
    }

    @Override
    public void send(NodeId to, Message message) {
        need(to, "receiver of a message");
        need(message, "message");
        if (messageCount == lists.messages.length) {
            lists.receivers = Arrays.copyOf(lists.receivers, 2 * messageCount);
            lists.messages = Arrays.copyOf(lists.messages, 2 * messageCount);
        }
        lists.receivers[messageCount] = to;
        lists.messages[messageCount++] = message;
    }

    @Override
    public void setTimer(Timer timer, long delayNanos) {
        if (delayNanos < 0) {
            throw new IllegalArgumentException("the timer " + timer.text() + " was set for "
                    + SimTime.span(delayNanos) + "; a delay cannot be negative");
        }
        addTimer(timer, delayNanos);
    }

    @Override
    public void cancelTimer(Timer timer) {
        addTimer(timer, CANCEL);
    }

    private void addTimer(Timer timer, long delayNanos) {
        need(timer, "timer");
        if (timerCount == lists.timers.length) {
            lists.timers = Arrays.copyOf(lists.timers, 2 * timerCount);
            lists.delaysNanos = Arrays.copyOf(lists.delaysNanos, 2 * timerCount);
        }
        lists.timers[timerCount] = timer;
        lists.delaysNanos[timerCount++] = delayNanos;
    }

    @Override
    public void save(Durable durable) {
        need(durable, "value to save");
        if (saveCount == lists.saves.length) {
            lists.saves = Arrays.copyOf(lists.saves, 2 * saveCount);
        }
        lists.saves[saveCount++] = durable;
    }

    @Override
    public void note(Fact fact) {
        need(fact, "fact");
        if (factCount == lists.facts.length) {
            lists.facts = Arrays.copyOf(lists.facts, 2 * factCount);
        }
        lists.facts[factCount++] = fact;
    }

    @Override
    public void refuses(NodeId asker, Described why) {
        explain(Reason.Kind.REFUSES, asker, why);
    }

    @Override
    public void waits(NodeId asker, Described what) {
        explain(Reason.Kind.WAITS, asker, what);
    }

    @Override
    public void log(String level, String text) {
        need(level, "level");
        need(text, "line");
        if (process != null) {
            process.log(level, text);
        }
    }

    @Override
    public boolean keepsLog() {
        return process != null && process.keepsLog();
    }

    @Override
    public boolean keepsSteps() {
        return keepsLog();
    }

    @Override
    public void add(AttemptId attempt, TransactionStep step) {
        if (steps == null) {
            steps = new ArrayList<>();
        }
        steps.add(new Step(attempt, step));
    }

    @Override
    public void addRule(NodeId party, String rule) {
        explain(Reason.Kind.ACTS, party, to -> to.value(rule));
    }

    private void explain(Reason.Kind kind, NodeId asker, Described why) {
        need(asker, "node or client that asked");
        need(why, "reason");
        if (process != null) {
            process.explain(kind, asker, why);
        }
    }
}
