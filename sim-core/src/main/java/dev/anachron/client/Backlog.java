package dev.anachron.client;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Queues the requests of one client that are waiting for a working node and could all use the same
 * one. Only one of them, the <i>searcher</i>, tries further nodes. The others set no retry timer,
 * so that a long wait costs no events.
 */
final class Backlog {
    /**
     * Each request that {@link #removeAll} leaves in the queue delays the next scan by this much,
     * so a long backlog is rarely scanned.
     */
    private static final long PAUSE_PER_REQUEST_NANOS = SimTime.MILLI / 10;

    /** A node has served a repeated request, which was sent to it and answered at these times. */
    record Found(NodeId node, long sentNanos, long answeredNanos) {}

    /**
     * The waiting requests by their place. The last one searches next: the newest, since the oldest
     * would be given up before it got far.
     */
    private final NavigableMap<Long, PendingOperation> waiting = new TreeMap<>();

    private long lastPlace;
    private long nextScanNanos = Long.MIN_VALUE;

    @Nullable
    PendingOperation searcher;

    /** How many more nodes the searcher may ask before another request has its turn. */
    int movesLeft;

    long nextMoveNanos = Long.MIN_VALUE;

    /** When one of its requests was last served without having been repeated. */
    long servedNanos = Long.MIN_VALUE;

    @Nullable
    Found found;

    void add(PendingOperation request) {
        put(++lastPlace, request);
    }

    /** Adds a request that has had its turn. */
    void addBehindAll(PendingOperation request) {
        put(- ++lastPlace, request);
    }

    private void put(long place, PendingOperation request) {
        request.queuedAt(place);
        waiting.put(place, request);
    }

    /** Returns whether the request was waiting. */
    boolean remove(PendingOperation request) {
        return waiting.remove(request.placeInBacklog(), request);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Removes and returns the requests that pass a test; none if the last scan was too recent. */
    List<PendingOperation> removeAll(Predicate<PendingOperation> test, long nowNanos) {
        if (nowNanos < nextScanNanos) {
            return List.of();
        }
        List<PendingOperation> passed = waiting.values().stream().filter(test).toList();
        passed.forEach(this::remove);
        nextScanNanos = SimTime.plus(nowNanos, waiting.size() * PAUSE_PER_REQUEST_NANOS);
        return passed;
    }

    /** Makes the request the searcher, which may ask each of its nodes once. */
    void giveTurnTo(PendingOperation request) {
        searcher = request;
        movesLeft = request.session.reachable().size();
    }

    /** Ends the searcher's turn, and returns the next searcher, if any request waits. */
    @Nullable
    PendingOperation passTurn() {
        Map.Entry<Long, PendingOperation> next = waiting.pollLastEntry();
        searcher = null;
        if (next != null) {
            giveTurnTo(next.getValue());
        }
        return searcher;
    }
}
