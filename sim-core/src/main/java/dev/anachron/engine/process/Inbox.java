package dev.anachron.engine.process;

import dev.anachron.base.SimTime;
import dev.anachron.spi.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The inputs that wait while a process is busy or paused. They are first in, first out, until the
 * end of a pause gives them a new order. They are in memory, so a crash loses them.
 */
final class Inbox {
    private final Deque<Input> waiting = new ArrayDeque<>(0);

    /** Older inputs that {@link #takeFirst} has passed, so that it never searches them again. */
    private final Deque<Input> skipped = new ArrayDeque<>(0);

    /** The timers that became due during a pause. */
    private final List<Input> overdue = new ArrayList<>();

    /** How many requests of clients may wait; 0 for any number. */
    private final long capacity;

    private int requests;

    Inbox(long capacity) {
        this.capacity = capacity;
    }

    int size() {
        return skipped.size() + waiting.size();
    }

    /** When the oldest waiting message arrived; {@link SimTime#NEVER} if there is none. */
    long oldestArrivalNanos() {
        return Math.min(firstArrivalNanos(skipped), firstArrivalNanos(waiting));
    }

    private static long firstArrivalNanos(Deque<Input> inputs) {
        for (Input input : inputs) {
            if (input instanceof Delivery delivery) {
                return delivery.oldestNanos;
            }
        }
        return SimTime.NEVER;
    }

    boolean hasRoomFor(Input input) {
        return capacity == 0 || requests < capacity || !isRequest(input);
    }

    void add(Input input) {
        waiting.add(input);
        requests += isRequest(input) ? 1 : 0;
    }

    void addOverdue(Input timeout) {
        overdue.add(timeout);
    }

    /**
     * Orders all that waits, also from before the pause. By default a process that wakes reads its
     * sockets before it looks at its timers, as an event loop over epoll does.
     */
    void pauseEnded(boolean timersFirst, Interleaving interleaving) {
        List<Delivery> messages = new ArrayList<>();
        List<Input> timers = new ArrayList<>();
        skipped.addAll(waiting);
        skipped.addAll(overdue);
        for (Input input : skipped) {
            if (input instanceof Delivery message) {
                messages.add(message);
            } else {
                timers.add(input);
            }
        }
        List<Delivery> mixed = interleaving.of(messages);
        long oldestNanos = SimTime.NEVER;
        for (int i = mixed.size() - 1; i >= 0; i--) {
            oldestNanos = Math.min(oldestNanos, mixed.get(i).arrivedNanos);
            mixed.get(i).oldestNanos = oldestNanos;
        }
        skipped.clear();
        waiting.clear();
        overdue.clear();
        waiting.addAll(timersFirst ? timers : mixed);
        waiting.addAll(timersFirst ? mixed : timers);
    }

    Input take() {
        return taken(skipped.isEmpty() ? waiting.remove() : skipped.remove());
    }

    /** Takes an input out of turn; null if none is wanted. */
    @Nullable
    Input takeFirst(Predicate<Input> wanted) {
        while (!waiting.isEmpty() && !wanted.test(waiting.element())) {
            skipped.add(waiting.remove());
        }
        return waiting.isEmpty() ? null : taken(waiting.remove());
    }

    private Input taken(Input input) {
        requests -= isRequest(input) ? 1 : 0;
        return input;
    }

    void clear() {
        waiting.clear();
        skipped.clear();
        overdue.clear();
        requests = 0;
    }

    private static boolean isRequest(Input input) {
        return input instanceof Delivery delivery && delivery.message instanceof Request;
    }
}
