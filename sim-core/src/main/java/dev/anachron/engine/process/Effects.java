package dev.anachron.engine.process;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Timer;
import dev.anachron.spi.internal.AttemptId;
import dev.anachron.spi.internal.TransactionStep;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** What one handler has asked for, until it is applied. The lists are reused and read by index, so that a step creates no object. */
final class Effects {
    static final long CANCEL = -1;

    /** Takes the place of a message that need not be sent any more. */
    static final Message REMOVED = to -> to.word("removed");

    /** A step of a transaction, for the journal. */
    record Step(AttemptId attempt, TransactionStep step) {}

    final List<Durable> saves = new ArrayList<>();
    final List<Step> steps = new ArrayList<>();
    final List<Fact> facts = new ArrayList<>();
    final List<NodeId> receivers = new ArrayList<>();
    final List<Message> messages = new ArrayList<>();
    final List<Timer> timers = new ArrayList<>();

    /** The delay of each timer, or {@link #CANCEL}. */
    long[] delaysNanos = new long[4];

    /** The number of the input that the handler got. */
    int cause;

    void addTimer(Timer timer, long delayNanos) {
        if (timers.size() == delaysNanos.length) {
            delaysNanos = Arrays.copyOf(delaysNanos, 2 * delaysNanos.length);
        }
        delaysNanos[timers.size()] = delayNanos;
        timers.add(timer);
    }

    /** Whether the handler did anything beside setting timers. */
    boolean isSeen() {
        return saves.size() + messages.size() + facts.size() > 0;
    }

    void clear() {
        saves.clear();
        steps.clear();
        facts.clear();
        receivers.clear();
        messages.clear();
        timers.clear();
    }
}
