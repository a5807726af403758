package dev.anachron.check.measure;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.Measure;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.lost.SetItems;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.subject.Family;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A quantile of the time from when an item of a set was known until the last read began that lacked
 * it (Jepsen's {@code set-full}).
 */
public record StableLatency(int percent) implements Measure {
    public static final List<StableLatency> ALL =
            IntStream.of(0, 50, 95, 99, 100).mapToObj(StableLatency::new).toList();

    private static final Question<long[]> SORTED = run -> run.byObject().stream()
            .flatMapToLong(StableLatency::millis)
            .sorted()
            .toArray();

    @Override
    public String key() {
        return "stable-latency." + (percent == 0 ? "min" : percent == 100 ? "max" : "p" + percent);
    }

    @Override
    public Family family() {
        return Family.NONE;
    }

    @Override
    public MeasureWording words() {
        return MeasureWording.amount(
                percent == 0
                        ? "stable latency.min"
                        : new Percentile(10 * percent).adjective() + " stable latency");
    }

    @Override
    public String summary() {
        return "The quantile " + percent
                + " % of the time from the acknowledgement of an item until the last read"
                + " that lacked it, in whole milliseconds.";
    }

    @Override
    public String unit() {
        return "ms";
    }

    @Override
    public double measure(Dossier run) {
        long[] sorted = run.answer(SORTED);
        return sorted.length == 0
                ? Double.NaN
                : (double) sorted[
                        (int) Math.min(sorted.length - 1, (long) sorted.length * percent / 100)];
    }

    /** The number of items that have a latency. */
    static int items(Dossier run) {
        return run.answer(SORTED).length;
    }

    /** The latencies of the items that the last read of a set has. */
    private static LongStream millis(History set) {
        List<Operation> reads = set.reads().toList();
        if (reads.isEmpty()) {
            return LongStream.empty();
        }
        Map<Value, Long> knownNanos = new LinkedHashMap<>();
        for (Operation operation : set.operations()) {
            if (operation.ok() && operation.command() instanceof Command.Insert insert) {
                knownNanos.merge(insert.item(), operation.returnedNanos(), Math::min);
            } else if (operation.ok()) {
                SetItems.of(operation.value())
                        .items()
                        .forEach(item ->
                                knownNanos.merge(item, operation.returnedNanos(), Math::min));
            }
        }
        return SetItems.of(reads.getLast().value()).items().stream()
                .mapToLong(item -> lackedNanos(item, knownNanos.getOrDefault(item, 0L), reads)
                        / SimTime.MILLI);
    }

    private static long lackedNanos(Value item, long knownNanos, List<Operation> reads) {
        for (int i = reads.size() - 1; i >= 0 && reads.get(i).invokedNanos() > knownNanos; i--) {
            if (!SetItems.has(reads.get(i).value(), item)) {
                return reads.get(i).invokedNanos() - knownNanos;
            }
        }
        return 0;
    }
}
