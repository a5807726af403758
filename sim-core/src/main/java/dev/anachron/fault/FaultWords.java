package dev.anachron.fault;

import dev.anachron.base.Distribution;
import dev.anachron.base.Enumerations;
import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shares;
import dev.anachron.base.SimTime;

import java.util.List;

/** Formats parties, times and shares for the labels and sentences of faults. */
public final class FaultWords {
    private static final int LISTED_AT_MOST = 6;

    private FaultWords() {}

    /** {@code n1, n2 and n3}; of many parties only the first. */
    public static String parties(List<NodeId> parties) {
        return parties.size() <= LISTED_AT_MOST
                ? NodeId.list(parties)
                : Enumerations.first(3, parties.stream().map(NodeId::name).toList());
    }

    /** {@code disk of n1}, {@code disks of n1 and n2}. */
    public static String ownedBy(String noun, List<NodeId> owners) {
        return noun + (owners.size() > 1 ? "s of " : " of ") + parties(owners);
    }

    /** {@code 10% of the messages}; only the plural for all of them. */
    public static String share(double share, String plural) {
        return share < 1 ? Shares.percent(share) + " of the " + plural : plural;
    }

    /** {@code 80 ms}, {@code about 20 ms}. */
    public static String time(Latency latency) {
        return switch (latency.nanos()) {
            case Distribution.Constant(double value) -> SimTime.length((long) value);
            case Distribution.Uniform(double low, double high) -> range((long) low, (long) high);
            case Distribution.Normal normal -> "about " + SimTime.length((long) normal.mean());
            case Distribution.Lognormal lognormal ->
                "typically " + SimTime.length(Math.round(StrictMath.exp(lognormal.mu())));
            case Distribution.Exponential(double floor, double mean) ->
                SimTime.length((long) (floor + mean)) + " on average";
            case Distribution.Pareto pareto -> SimTime.length((long) pareto.scale()) + " or more";
            default -> "a varying time";
        };
    }

    /** {@code 10 ms to 50 ms}, {@code up to 20 ms}. */
    public static String range(long lowNanos, long highNanos) {
        if (lowNanos == highNanos) {
            return SimTime.length(lowNanos);
        }
        return (lowNanos == 0 ? "up" : SimTime.length(lowNanos, highNanos)) + " to "
                + SimTime.length(highNanos, lowNanos);
    }
}
