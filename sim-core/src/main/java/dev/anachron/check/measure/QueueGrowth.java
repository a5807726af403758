package dev.anachron.check.measure;

import dev.anachron.base.SimTime;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.trace.LoadCounts;

/** How fast the nodes' queues kept growing. An overloaded cluster has no latency of its own: it depends on the run's length. */
public final class QueueGrowth extends AbstractMeasure {
    /** A stable queue, even at a load of 0.95, rarely gains this many messages. */
    private static final int LEAST_GAIN = 50;

    public QueueGrowth() {
        super(
                "queue-growth",
                "By how many messages per second the nodes' queues grew, if they kept growing through the second half of the load; otherwise 0.");
    }

    @Override
    public String unit() {
        return "/s";
    }

    @Override
    public double measure(Dossier run) {
        LoadCounts load = run.load();
        int first = LoadCounts.SLICES / 2 - 1;
        int middle = first + LoadCounts.SLICES / 4;
        int last = LoadCounts.SLICES - 1;
        long gain = queued(load, last) - queued(load, first);
        // A single late fault fills the queues, too, but only in one of the two quarters.
        long leastStep = Math.min(
                queued(load, middle) - queued(load, first),
                queued(load, last) - queued(load, middle));
        boolean grows = gain >= LEAST_GAIN
                && 10 * leastStep >= gain
                && queued(load, last - 1) > queued(load, first);
        return load.nodes().isEmpty()
                ? Double.NaN
                : grows ? 2.0 * gain * SimTime.SECOND / load.loaded().nanos() : 0;
    }

    private static long queued(LoadCounts load, int slice) {
        return load.nodes().stream()
                .mapToLong(node -> node.longestQueues().get(slice))
                .sum();
    }
}
