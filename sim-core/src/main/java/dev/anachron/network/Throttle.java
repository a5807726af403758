package dev.anachron.network;

import dev.anachron.base.ByteCount;
import dev.anachron.base.SimTime;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Each link sends one message after the other at a given rate, and drops what its queue cannot
 * hold.
 */
public final class Throttle implements LinkRule {
    private static final long KILO = 1_000;

    private final long bytesPerSecond;
    private final long queueNanos;
    private final String what;
    /** For each link, the time at which it will have sent all messages that it has accepted. */
    private final SortedMap<String, Long> freeAtNanos = new TreeMap<>();

    /**
     * Limits each link separately.
     *
     * @param queueBytes the greatest size of waiting messages, including the one that is being sent
     * @param what a description for the trace
     */
    public Throttle(long bytesPerSecond, long queueBytes, String what) {
        this.bytesPerSecond = bytesPerSecond;
        this.queueNanos = nanosFor(queueBytes);
        this.what = what;
    }

    /** {@code 64KB/s}. */
    public static String text(long bytesPerSecond) {
        String unit = "B";
        long number = bytesPerSecond;
        for (String larger : new String[] {"KB", "MB", "GB"}) {
            if (number % KILO != 0 || number == 0) {
                break;
            }
            number /= KILO;
            unit = larger;
        }
        return number + unit + "/s";
    }

    @Override
    public @Nullable DeliveryDecision decide(Envelope envelope) {
        long now = envelope.atNanos();
        long sendingNanos = nanosFor(ByteCount.ofMessage(envelope.message()));
        String link = envelope.from() + "→" + envelope.to();
        long waitNanos = Math.max(freeAtNanos.getOrDefault(link, 0L) - now, 0);
        if (waitNanos > 0 && SimTime.plus(waitNanos, sendingNanos) > queueNanos) {
            return new DeliveryDecision.Drop(what + ", queue full", "messagesOverflowed");
        }
        long nanos = SimTime.plus(waitNanos, sendingNanos);
        freeAtNanos.put(link, SimTime.plus(now, nanos));
        return new DeliveryDecision.Delay(
                nanos, false, waitNanos > 0 ? "messagesQueued" : "messagesSlowed", waitNanos);
    }

    private long nanosFor(long bytes) {
        return (long) StrictMath.ceil((double) bytes * SimTime.SECOND / bytesPerSecond);
    }
}
