package dev.anachron.client;

import dev.anachron.base.RandomStream;

/**
 * The settings that say how a client waits for an answer and when it repeats a request.
 *
 * @param waits whether it waits until an operation has ended before it begins the next one
 * @param backoffNanos how long it pauses at most before it repeats a request; 0 for no pause
 * @param open whether it sends over a further connection while it waits
 * @param speculates whether a {@link SpeculativeRetry} decides when a read is repeated
 * @param repeatsChanges whether it sends a change again that a node may have received
 * @param defaultRetry whether the scenario does not set {@code retry}, so that the client waits
 *     longer for a distant node
 * @param patient whether a request stays with a silent node until their connection breaks
 */
public record Insistence(
        boolean waits,
        long backoffNanos,
        boolean open,
        boolean speculates,
        boolean repeatsChanges,
        boolean defaultRetry,
        boolean patient) {
    /**
     * The client has one connection, waits for an answer, and repeats reads and writes without a
     * pause.
     */
    public static final Insistence USUAL =
            new Insistence(true, 0, false, false, true, false, false);

    /**
     * Whether silence alone never makes the client send a second copy to a node; see
     * {@link Retries}.
     */
    public boolean sparesSilentNodes() {
        return defaultRetry && !speculates;
    }

    /**
     * A random pause before the next attempt, which may be twice as long after each attempt
     * (Brooker, "Exponential backoff and jitter", 2015).
     */
    long pauseNanos(long attempt, long retryNanos, RandomStream random) {
        long longest = retryNanos;
        for (long i = 1; i < attempt && longest < backoffNanos; i++) {
            longest *= 2;
        }
        return random.nextLong(Math.min(longest, backoffNanos));
    }
}
