package dev.anachron.protocol.raft;

import dev.anachron.base.SimTime;
import dev.anachron.spi.Request;

import java.util.ArrayList;
import java.util.List;

/**
 * The reads that a leader has not answered yet, and its lease.
 *
 * <p>A pause after a read's own lease check does no harm, since that check lies between call and
 * answer. A read becomes stale if it joins a batch that was checked before the pause, so there are
 * the settings {@code read-batch} and {@code lease-check}. A read can join such a batch because a
 * woken process reads its sockets before its timers, as an event loop over epoll does.
 */
final class LeaderReads {
    /**
     * A read that waits until a majority has acknowledged a later round (dissertation, section
     * 6.4).
     *
     * @param request the read
     * @param round the round to wait for
     * @param readIndex the commit index when it came; the answer reflects at least this entry
     */
    record Confirming(Request request, long round, long readIndex) {}

    private final List<Confirming> confirming = new ArrayList<>();
    private final List<Request> batch = new ArrayList<>();
    private long batchOpenedNanos;
    /** Until this moment of the leader's clock no other leader can have been elected. */
    private long leaseUntilNanos = Long.MIN_VALUE;

    void confirm(Request request, long round, long readIndex) {
        confirming.add(new Confirming(request, round, readIndex));
    }

    /** Removes and returns the reads whose round a majority has acknowledged. */
    List<Confirming> takeConfirmed(long majorityRound) {
        int count = 0; // the reads wait in the order of their rounds
        while (count < confirming.size() && confirming.get(count).round() <= majorityRound) {
            count++;
        }
        if (count == 0) {
            return List.of();
        }
        List<Confirming> first = confirming.subList(0, count);
        List<Confirming> confirmed = List.copyOf(first);
        first.clear();
        return confirmed;
    }

    int confirming() {
        return confirming.size();
    }

    int batched() {
        return batch.size();
    }

    /** Removes and returns all reads, since the leader steps down. */
    List<Request> takeAll() {
        List<Request> all = new ArrayList<>(batch);
        confirming.forEach(read -> all.add(read.request()));
        batch.clear();
        confirming.clear();
        return all;
    }

    /** Puts a lease read into the batch; returns whether it opened one. */
    boolean addToBatch(Request request, long nowNanos) {
        batch.add(request);
        if (batch.size() == 1) {
            batchOpenedNanos = nowNanos;
        }
        return batch.size() == 1;
    }

    /** When the latest batch was opened, by the leader's clock. */
    long batchOpenedNanos() {
        return batchOpenedNanos;
    }

    boolean isBatchOpen() {
        return !batch.isEmpty();
    }

    List<Request> takeBatch() {
        List<Request> taken = List.copyOf(batch);
        batch.clear();
        return taken;
    }

    /**
     * A majority has acknowledged heartbeats that were sent at this instant of the leader's clock.
     */
    void extendLease(long sentAtNanos, long leaseNanos) {
        leaseUntilNanos = Math.max(leaseUntilNanos, SimTime.plus(sentAtNanos, leaseNanos));
    }

    boolean holdsLease(long nowNanos) {
        return nowNanos < leaseUntilNanos;
    }

    long leaseUntilNanos() {
        return leaseUntilNanos;
    }
}
