package dev.anachron.engine.recording;

/**
 * A leaky bucket for {@link StormDetector}: each event adds one, and the level drains at the
 * allowed rate. A <i>burst</i> lasts until the bucket is empty again.
 */
final class LeakyBucket {
    /** A burst that rests for longer has ended, even if its bucket is still nearly full. */
    private static final double PAUSE_NANOS = 2e8;

    private final double leakPerNano;
    private double level;
    private double peak;
    private long leakedNanos;
    private long burstFromNanos;
    private long burst;

    LeakyBucket(double leakPerSecond) {
        this.leakPerNano = leakPerSecond / 1e9;
    }

    /** Counts an event, and returns its number in the burst, from 1. */
    long add(long nowNanos) {
        leak(nowNanos);
        if (level <= 0) {
            level = 0;
            peak = 0;
            burst = 0;
            burstFromNanos = nowNanos;
        }
        if (++level > peak) {
            peak = level;
        }
        return ++burst;
    }

    /** Allows this many further events in the present burst. */
    void allow(long events) {
        level -= (double) events;
    }

    private void leak(long nowNanos) {
        level -= (double) (nowNanos - leakedNanos) * leakPerNano;
        leakedNanos = nowNanos;
    }

    /** Whether a quarter of the burst is beyond the allowance, and it is not dying down. */
    boolean isRising(long nowNanos) {
        leak(nowNanos);
        return 4 * level > (double) burst
                && peak - level < Math.min(peak / 10, leakPerNano * PAUSE_NANOS);
    }

    long burst() {
        return burst;
    }

    long burstFromNanos() {
        return burstFromNanos;
    }
}
