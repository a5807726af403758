package dev.anachron.picture.view.chart.latency;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.client.ClientSettings;
import dev.anachron.picture.view.chart.Quantiles.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the requests of one kind that clients with a {@code rate} skipped while they waited for
 * an answer. Without them an outage counts as a few slow operations (Gil Tene's "coordinated
 * omission").
 *
 * <p>A skipped request fares like the next one of its kind that the client did send. If it was due
 * during an operation of that kind, it does not end before that operation.
 */
final class SkippedRequests {
    /** The requests of one wait are split into at most this many groups of equal latency. */
    private static final int GROUPS = 32;

    /** The operations of a client. */
    private static final class Sender {
        final double perNano;
        final List<Sample> own = new ArrayList<>();
        /** For each of {@link #own}, the time that the client waited for other operations before it. */
        final List<Long> otherNanos = new ArrayList<>();

        long pendingNanos;
        int operations;

        Sender(double perSecond) {
            perNano = perSecond / SimTime.SECOND;
        }
    }

    private final Map<NodeId, Sender> senders = new TreeMap<>();

    /** Adds the next operation of a client, which is of this kind. */
    void add(@Nullable ClientSettings client, Sample sample) {
        Sender sender = sender(client);
        if (sender != null) {
            sender.operations++;
            sender.own.add(sample);
            sender.otherNanos.add(sender.pendingNanos);
            sender.pendingNanos = 0;
        }
    }

    /** Adds the next operation of a client, which is of another kind or failed. */
    void addOther(@Nullable ClientSettings client, long waitNanos) {
        Sender sender = sender(client);
        if (sender != null) {
            sender.operations++;
            sender.pendingNanos += waitNanos;
        }
    }

    /** Null for a client that skips nothing. */
    private @Nullable Sender sender(@Nullable ClientSettings client) {
        return client != null
                        && client.insistence().waits()
                        && client.pace() instanceof ClientSettings.Pace.Rate rate
                ? senders.computeIfAbsent(client.id(), id -> new Sender(rate.perSecond()))
                : null;
    }

    /** The latencies that the skipped requests would have had. */
    List<Sample> samples() {
        List<Sample> samples = new ArrayList<>();
        // Fractions of a request are carried over, so that many short waits add up.
        double owed = 0;
        for (Sender sender : senders.values()) {
            double perNano = sender.perNano * sender.own.size() / sender.operations;
            for (int i = 0; i < sender.own.size(); i++) {
                Sample current = sender.own.get(i);
                owed += perNano * sender.otherNanos.get(i);
                spread((long) owed, 0, current, samples);
                owed = owed - Math.floor(owed) + perNano * current.nanos();
                Sample next = sender.own.get(Math.min(i + 1, sender.own.size() - 1));
                spread((long) owed, current.nanos(), next, samples);
                owed -= Math.floor(owed);
            }
        }
        return samples;
    }

    /** Adds requests that were due at even intervals during a wait. */
    private static void spread(long count, long waitNanos, Sample next, List<Sample> samples) {
        long groups = Math.min(count, GROUPS);
        for (long group = 0; group < groups; group++) {
            long leftNanos = waitNanos / (2 * groups) * (2 * group + 1);
            samples.add(new Sample(
                    Math.max(leftNanos, next.nanos()),
                    next.over(),
                    count * (group + 1) / groups - count * group / groups));
        }
    }
}
