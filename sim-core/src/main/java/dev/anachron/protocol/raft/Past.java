package dev.anachron.protocol.raft;

import dev.anachron.base.Version;
import dev.anachron.protocol.raft.RaftMessage.AppendEntries;
import dev.anachron.spi.Store.Cell;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a follower's earlier values, so that it can answer a bounded read as of {@code lagNanos}
 * ago. A timestamp is closed when the follower has applied all entries committed before it.
 * CockroachDB's followers answer only at timestamps that their leader has closed, and the leader
 * closes them {@code kv.closed_timestamp.target_duration} behind its own clock (Taft and others,
 * SIGMOD 2020, section 3.4). This history is lost in a crash, like the copy.
 */
final class Past {
    /**
     * The copy at a moment of the leader's clock, with every entry committed before that moment.
     */
    record State(long closedNanos, Version applied) {}

    private final long lagNanos;
    /** The closed moments, oldest first. Those before the newest readable one are dropped. */
    private final Deque<State> states = new ArrayDeque<>();
    /** The earlier values of each object, oldest first. */
    private final Map<String, Deque<Cell>> replaced = new TreeMap<>();

    /** Whether the empty store from before the run is the newest state that is old enough. */
    private boolean atStart;

    Past(long lagNanos, boolean firstStart) {
        this.atStart = firstStart && lagNanos > 0;
        this.lagNanos = lagNanos;
    }

    boolean isKept() {
        return lagNanos > 0;
    }

    /** Keeps the old value of an object that has a new one. */
    void replaced(String key, Cell before) {
        Deque<Cell> earlier = replaced.computeIfAbsent(key, k -> new ArrayDeque<>());
        earlier.add(before);
        Version needed =
                atStart || states.isEmpty() ? Version.NONE : states.element().applied();
        while (earlier.size() > 1 && isSecondAt(earlier, needed)) {
            earlier.remove();
        }
    }

    /**
     * Whether the first value is no longer needed, since the second one was there at that version.
     */
    private static boolean isSecondAt(Deque<Cell> earlier, Version needed) {
        Iterator<Cell> cells = earlier.iterator();
        cells.next();
        return cells.next().version().compareTo(needed) <= 0;
    }

    /** The leader has closed this moment, and everything up to it is applied. */
    void closed(long closedNanos, Version applied) {
        boolean known = !states.isEmpty() && states.getLast().closedNanos() >= closedNanos;
        if (!isKept() || known || closedNanos == AppendEntries.NOTHING_CLOSED) {
            return;
        }
        states.add(new State(closedNanos, applied));
        atStart = atStart && states.element().closedNanos() > closedNanos - lagNanos;
        while (states.size() > 1 && second().closedNanos() <= closedNanos - lagNanos) {
            states.remove();
        }
    }

    private State second() {
        Iterator<State> all = states.iterator();
        all.next();
        return all.next();
    }

    /** Forgets the past, since a snapshot has replaced the copy. */
    void forget() {
        atStart = false;
        states.clear();
        replaced.clear();
    }

    /** The newest state that is old enough; null if the leader has closed none. */
    @Nullable
    State readable() {
        if (atStart) {
            long closedNanos = states.isEmpty() ? 0 : states.getLast().closedNanos();
            return new State(Math.min(0, closedNanos - lagNanos), Version.NONE);
        }
        boolean old = !states.isEmpty()
                && states.element().closedNanos() <= states.getLast().closedNanos() - lagNanos;
        return old ? states.element() : null;
    }

    /** The value of an object in that state, given its current value. */
    Cell read(String key, Cell now, State state) {
        Cell found = now;
        Iterator<Cell> newestFirst =
                replaced.getOrDefault(key, new ArrayDeque<>()).descendingIterator();
        while (found.version().compareTo(state.applied()) > 0 && newestFirst.hasNext()) {
            found = newestFirst.next();
        }
        return found;
    }
}
