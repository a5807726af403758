package dev.anachron.check.measure;

import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.history.Operation;
import dev.anachron.subject.Family;
import dev.anachron.trace.LoadCounts;

/**
 * Measures by how many messages per second the queues grew in the second half of the load; 0 unless
 * they grew steadily. Growth means overload: latencies then depend on the length of the run.
 */
public final class QueueGrowth extends AbstractMeasure {
    /** A stable queue, even at a load of 0.95, rarely gains this many messages. */
    private static final int LEAST_QUEUE_GAIN = 50;

    private static final int LEAST_REQUEST_GAIN = 10;

    public QueueGrowth() {
        super(
                "queue-growth",
                "/s",
                Family.NONE,
                MeasureWording.amount("queue growth"),
                "By how many messages per second the queues of nodes or links grew, if they kept growing through the second half of the load; otherwise 0.");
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
        boolean grows = gain >= LEAST_QUEUE_GAIN
                && 10 * leastStep >= gain
                && queued(load, last - 1) > queued(load, first);
        return load.nodes().isEmpty()
                ? Double.NaN
                : grows ? 2.0 * gain * SimTime.SECOND / load.loaded().nanos() : growthOnLinks(run);
    }

    /**
     * The growth of a queue on a link: ever more requests are under way, and the quickest answer is
     * slower in each of the last three quarters.
     */
    private static double growthOnLinks(Dossier run) {
        Interval loaded = run.load().loaded();
        long quarterNanos = loaded.nanos() / 4;
        long gain = 0;
        long[] quickestNanos = {SimTime.NEVER, SimTime.NEVER, SimTime.NEVER};
        for (Operation operation : run.history().operations()) {
            Interval wait = new Interval(operation.invokedNanos(), operation.returnedNanos());
            gain += (wait.contains(loaded.toNanos()) ? 1 : 0)
                    - (wait.contains(loaded.toNanos() - 2 * quarterNanos) ? 1 : 0);
            long quarterFromEnd = quarterNanos == 0
                            || !operation.ok()
                            || !loaded.contains(operation.returnedNanos())
                    ? quickestNanos.length
                    : (loaded.toNanos() - operation.returnedNanos()) / quarterNanos;
            if (quarterFromEnd < quickestNanos.length) {
                quickestNanos[(int) quarterFromEnd] =
                        Math.min(quickestNanos[(int) quarterFromEnd], operation.latencyNanos());
            }
        }
        long leastStepNanos =
                Math.min(quickestNanos[0] - quickestNanos[1], quickestNanos[1] - quickestNanos[2]);
        return gain >= LEAST_REQUEST_GAIN
                        && quickestNanos[0] != SimTime.NEVER
                        && leastStepNanos > quarterNanos / 20
                ? 2.0 * gain * SimTime.SECOND / loaded.nanos()
                : 0;
    }

    private static long queued(LoadCounts load, int slice) {
        return load.nodes().stream()
                .mapToLong(node -> node.longestQueues().get(slice))
                .sum();
    }

    @Override
    public boolean followsWindow() {
        return true;
    }
}
