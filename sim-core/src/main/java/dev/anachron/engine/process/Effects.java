package dev.anachron.engine.process;

import dev.anachron.base.NodeId;
import dev.anachron.network.Hop;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Timer;
import dev.anachron.spi.internal.AttemptId;
import dev.anachron.spi.internal.TransactionStep;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * What one handler has asked for, until it is applied. Arrays make a run faster than lists would;
 * elements beyond a count are left over.
 */
final class Effects {
    static final long CANCEL = -1;

    /** Takes the place of a message that need not be sent any more. */
    static final Message REMOVED = to -> to.word("removed");

    /** A step of a transaction, for the journal. */
    record Step(AttemptId attempt, TransactionStep step) {}

    final List<Step> steps = new ArrayList<>();
    Durable[] saves = new Durable[4];
    Fact[] facts = new Fact[4];
    NodeId[] receivers = new NodeId[4];
    Message[] messages = new Message[4];
    Timer[] timers = new Timer[4];

    /** The delay of each timer, or {@link #CANCEL}. */
    long[] delaysNanos = new long[4];

    /** The number of the input that the handler got. */
    int cause;

    /** The place of the handler on the path of an answer. */
    Hop hop = new Hop(Hop.NO_OPERATION, 0);

    int saveCount;
    int factCount;
    int messageCount;
    int timerCount;

    void save(Durable durable) {
        if (saveCount == saves.length) {
            saves = Arrays.copyOf(saves, 2 * saveCount);
        }
        saves[saveCount++] = durable;
    }

    void note(Fact fact) {
        if (factCount == facts.length) {
            facts = Arrays.copyOf(facts, 2 * factCount);
        }
        facts[factCount++] = fact;
    }

    void send(NodeId to, Message message) {
        if (messageCount == messages.length) {
            receivers = Arrays.copyOf(receivers, 2 * messageCount);
            messages = Arrays.copyOf(messages, 2 * messageCount);
        }
        receivers[messageCount] = to;
        messages[messageCount++] = message;
    }

    void addTimer(Timer timer, long delayNanos) {
        if (timerCount == timers.length) {
            timers = Arrays.copyOf(timers, 2 * timerCount);
            delaysNanos = Arrays.copyOf(delaysNanos, 2 * timerCount);
        }
        timers[timerCount] = timer;
        delaysNanos[timerCount++] = delayNanos;
    }

    /** Whether the handler did anything beside setting timers. */
    boolean isSeen() {
        return saveCount + messageCount + factCount > 0;
    }

    void clear() {
        saveCount = 0;
        factCount = 0;
        messageCount = 0;
        timerCount = 0;
        steps.clear();
    }
}
