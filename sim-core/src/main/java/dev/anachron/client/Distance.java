package dev.anachron.client;

import java.util.Comparator;

/**
 * How far a node is from a client.
 *
 * @param roundTripNanos the typical round trip of their link
 * @param region the node's region; empty for none
 * @param remote whether the client is in another region
 */
public record Distance(long roundTripNanos, String region, boolean remote) {
    static final Distance NONE = new Distance(0, "", false);

    /** The client's own region comes first, even in a scenario whose regions have no latencies. */
    static final Comparator<Distance> ORDER =
            Comparator.comparing(Distance::remote).thenComparingLong(Distance::roundTripNanos);

    /**
     * Whether this node is in the region of a nearer one. Without regions, up to twice the round
     * trip counts as that.
     */
    boolean isBeside(Distance nearer) {
        return region.equals(nearer.region)
                && (!region.isEmpty() || roundTripNanos / 2 <= nearer.roundTripNanos);
    }
}
