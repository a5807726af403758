package dev.anachron.adapter.kraft;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * KRaft's {@code RaftMessageQueue}. It never blocks, and remembers how long the library wanted to
 * wait.
 */
abstract class Inbox<T> {
    private final Deque<T> messages = new ArrayDeque<>();
    private long timeoutMillis;
    private boolean active;

    final void put(T message) {
        messages.add(message);
    }

    final @Nullable T take(long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
        active |= !isEmpty();
        return messages.poll();
    }

    final long timeoutMillis() {
        return timeoutMillis;
    }

    /**
     * Whether there was a message or a wake-up since the last call, so that the library has more to
     * do.
     */
    final boolean takeActivity() {
        boolean was = active || !isEmpty();
        active = false;
        return was;
    }

    public final boolean isEmpty() {
        return messages.isEmpty();
    }

    public final void wakeup() {
        active = true;
    }
}
