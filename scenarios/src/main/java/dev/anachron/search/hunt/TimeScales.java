package dev.anachron.search.hunt;

import static dev.anachron.search.hunt.FaultSampler.TREES;

import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.load.yaml.Tree;
import java.util.List;

/**
 * The time scales of an experiment.
 *
 * @param timeoutNanos one of the protocol's timeouts
 * @param latencyNanos the usual latency of a message
 * @param gapNanos the usual time from one fault to the next
 */
record TimeScales(long timeoutNanos, long latencyNanos, long gapNanos) {

    static TimeScales draw(HuntedScenario hunted, RandomStream random) {
        long longest = hunted.longestTimeoutNanos();
        long timeout = random.chance(0.8) ? longest : random.pick(hunted.timeoutsNanos);
        // A much shorter timer would make the experiment dense with faults and operations.
        long shortest = hunted.timeoutsNanos.stream()
                .filter(nanos -> nanos >= longest / 30)
                .findFirst()
                .orElseThrow();
        long latency =
                Times.rounded(Math.min(shortest / 5, timeout / random.pick(List.of(100, 50, 25))));
        long gap = random.pick(List.of(5 * latency, timeout / 4, timeout / 2, timeout));
        return new TimeScales(timeout, latency, Math.max(gap, 3 * latency));
    }

    /** A scale for the lengths of faults: from less than a round trip to several timeouts. */
    long scaleNanos(RandomStream random) {
        return random.pick(List.of(
                latencyNanos,
                4 * latencyNanos,
                gapNanos,
                2 * gapNanos,
                timeoutNanos,
                2 * timeoutNanos));
    }

    /**
     * A latency for the network. It stays well below a duration, since a correct cluster might not
     * serve otherwise.
     */
    Tree latency(long belowNanos, RandomStream random) {
        long nanos = Math.min(latencyNanos, belowNanos / 5);
        return switch (random.nextInt(3)) {
            case 0 ->
                TREES.map("uniform", Times.text(nanos / 2) + ".." + Times.text(nanos * 3 / 2));
            case 1 -> TREES.map("uniform", Times.text(nanos / 10) + ".." + Times.text(nanos * 2));
            default ->
                TREES.map(
                        "lognormal",
                        TREES.map("median", Times.text(nanos / 2), "p99", Times.text(nanos * 8)));
        };
    }

    /**
     * A moment, cut to whole milliseconds if the network takes one, and otherwise to microseconds.
     */
    long moment(long nanos) {
        return nanos - nanos % (latencyNanos >= SimTime.MILLI ? SimTime.MILLI : SimTime.MICRO);
    }
}
