package dev.anachron.generated;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict.Status;
import dev.anachron.history.Operation;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The numbers of a run agree with a count from its history. */
final class NumbersJudge implements Judge {
    private static final double NANOS_PER_MILLI = 1e6;

    @Override
    public void judge(Result result, Findings findings) {
        List<Operation> answered =
                result.operations().stream().filter(Operation::ok).toList();
        List<Operation> reads = answered.stream().filter(Operation::isRead).toList();
        Map<String, Double> counted = new HashMap<>();
        latencies("latency.read", reads.stream(), counted);
        latencies(
                "latency.write",
                answered.stream().filter(one -> !one.isRead() && !one.command().locks()),
                counted);
        counted.put(
                "messages-per-operation",
                answered.isEmpty()
                        ? Double.NaN
                        : result.run().messages().sent() / (double) answered.size());
        if (!reads.isEmpty()) {
            counted.put(
                    "siblings.max",
                    reads.stream()
                            .mapToDouble(read -> read.value() instanceof Value.Siblings all
                                    ? all.values().size()
                                    : 1)
                            .max()
                            .orElseThrow());
            lastReads(reads, result.operations(), counted);
        }
        counted.forEach((measure, right) -> {
            double said = result.judged().measure(measure);
            if (Double.isNaN(right) ? !Double.isNaN(said) : !(Math.abs(said - right) < 1e-6)) {
                findings.defect(measure + " differs from the history", said + ", counted " + right);
            }
        });

        implied(result, findings);
    }

    /** What one copy would have answered lacks nothing, and transfers that ran one after the other keep the total. */
    private static void implied(Result result, Findings findings) {
        for (String measure :
                List.of("lost-additions", "surplus-additions", "lost-items", "returned-items")) {
            if (result.is("linearizable", Status.VALID) && result.judged().measure(measure) > 0) {
                findings.defect(
                        measure + " in a linearizable run",
                        Double.toString(result.judged().measure(measure)));
            }
        }
        if (result.is("serializable", Status.VALID)
                && result.is("constant-total", Status.INVALID)
                && result.operations().stream().allMatch(Operation::ok)
                && ValuesJudge.startsAlike(result)) {
            findings.defect(
                    "constant-total is violated in a serializable run",
                    result.reason("constant-total"));
        }
    }

    private static void latencies(
            String name, Stream<Operation> operations, Map<String, Double> counted) {
        double[] millis = operations
                .mapToDouble(one -> (one.returnedNanos() - one.invokedNanos()) / NANOS_PER_MILLI)
                .sorted()
                .toArray();
        boolean none = millis.length == 0;
        counted.put(name + ".max", none ? Double.NaN : millis[millis.length - 1]);
        counted.put(name + ".p50", none ? Double.NaN : millis[(millis.length - 1) / 2]);
        counted.put(name + ".mean", Arrays.stream(millis).average().orElse(Double.NaN));
    }

    /** What the last read of each set, text and growing counter lacks. */
    private static void lastReads(
            List<Operation> reads, List<Operation> all, Map<String, Double> counted) {
        Map<String, Operation> last = new HashMap<>();
        reads.forEach(read -> last.put(read.command().key(), read));
        double items = 0;
        double additions = 0;
        boolean counters = false;
        for (Operation read : last.values()) {
            List<Operation> changes = all.stream()
                    .filter(one -> one.command().key().equals(read.command().key())
                            && Changes.possible(one))
                    .toList();
            if (!Changes.ofOneType(changes)
                    || read.value() instanceof Value.Siblings
                    || changes.stream()
                            .anyMatch(one ->
                                    one.command() instanceof Command.Add add && add.delta() < 0)) {
                return;
            }
            long sum = 0;
            for (Operation change : changes) {
                if (change.command() instanceof Command.Add add) {
                    counters = true;
                    sum += Changes.before(change, read) ? add.delta() : 0;
                } else if (Changes.before(change, read)
                        && isItem(change, read, changes)
                        && !Recount.shows(read.value(), change)) {
                    items++;
                }
            }
            additions += sum == 0 ? 0 : Math.max(0, sum - Changes.number(read.value()));
        }
        counted.put("lost-items", items);
        if (counters) {
            counted.put("lost-additions", additions);
        }
    }

    /** Whether it adds an item that no client asked to remove before the read ended. */
    private static boolean isItem(Operation change, Operation read, List<Operation> changes) {
        return change.command() instanceof Command.Append
                || (change.command() instanceof Command.Insert insert
                        && changes.stream()
                                .noneMatch(other -> other.command() instanceof Command.Remove remove
                                        && remove.item().equals(insert.item())
                                        && !Changes.before(read, other)));
    }
}
