package dev.anachron.generated;

import dev.anachron.base.Command;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.check.Operations;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lost.Losses;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.trace.States;
import dev.anachron.trace.TraceEvent;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
        latencies("latency.read", reads.stream().filter(result::measures), counted);
        latencies(
                "latency.write",
                answered.stream()
                        .filter(result::measures)
                        .filter(one -> !one.isRead() && !one.command().locks()),
                counted);
        counted.put("messages-per-operation", messagesPerOperation(answered, result));
        if (!reads.isEmpty()) {
            counted.put(
                    "siblings.max",
                    reads.stream()
                            .mapToDouble(read -> read.value() instanceof Value.Siblings all
                                    ? all.values().size()
                                    : 1)
                            .max()
                            .orElseThrow());
            lastReads(reads, result, counted);
        }
        counted.forEach((measure, right) -> {
            double said = result.judged().measure(measure);
            if (Double.isNaN(right) ? !Double.isNaN(said) : !(Math.abs(said - right) < 1e-6)) {
                findings.defect(measure + " differs from the history", said + ", counted " + right);
            }
        });

        implied(result, findings);
    }

    /**
     * What one copy would have answered lacks nothing, and transfers that ran one after the other
     * keep the total.
     */
    private static void implied(Result result, Findings findings) {
        for (String measure :
                List.of("lost-additions", "surplus-additions", "lost-items", "returned-items")) {
            // An item can be lost after the last read.
            boolean unseen =
                    measure.equals("lost-items") && result.is("durability", Status.INVALID);
            if (!unseen
                    && result.is("linearizable", Status.VALID)
                    && result.judged().measure(measure) > 0) {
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

    private static double messagesPerOperation(List<Operation> answered, Result result) {
        Interval window = result.window();
        long operations = answered.stream()
                .filter(one -> window.contains(one.returnedNanos()))
                .count();
        long outside = result.run().trace().events().stream()
                .filter(event ->
                        event instanceof TraceEvent.Sent && !window.contains(event.atNanos()))
                .count();
        return operations == 0
                ? Double.NaN
                : (result.run().messages().sent() - outside) / (double) operations;
    }

    private static void latencies(
            String name, Stream<Operation> operations, Map<String, Double> counted) {
        double[] millis = operations
                .mapToDouble(one -> (one.returnedNanos() - one.invokedNanos()) / NANOS_PER_MILLI)
                .sorted()
                .toArray();
        boolean none = millis.length == 0;
        counted.put(name + ".answered.max", none ? Double.NaN : millis[millis.length - 1]);
        counted.put(name + ".answered.p50", none ? Double.NaN : millis[(millis.length - 1) / 2]);
        counted.put(name + ".mean", Arrays.stream(millis).average().orElse(Double.NaN));
    }

    /** What the last read of each set, text and growing counter lacks. */
    private static void lastReads(
            List<Operation> reads, Result result, Map<String, Double> counted) {
        Map<String, Operation> last = new HashMap<>();
        reads.forEach(read -> last.put(read.command().key(), read));
        List<Operation> items = new ArrayList<>();
        List<Operation> returned = new ArrayList<>();
        double additions = 0;
        boolean counters = false;
        for (Operation read : last.values()) {
            List<Operation> changes = result.operations().stream()
                    .filter(one -> one.command().key().equals(read.command().key())
                            && Changes.possible(one))
                    .toList();
            if (!Changes.ofOneType(changes)
                    || changes.stream()
                            .anyMatch(one -> one.command() instanceof Command.Add add
                                    && (add.delta() < 0
                                            || read.value() instanceof Value.Siblings))) {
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
                    items.add(change);
                } else if (isUndone(change, read, changes)) {
                    returned.add(change);
                }
            }
            additions += sum == 0 ? 0 : Math.max(0, sum - Changes.number(read.value()));
        }
        Losses.writes(result.judged().dossier()).stream()
                .filter(write -> isOnlyChangeOfItem(write, result))
                .forEach(items::add);
        counted.put("lost-items", withoutLate("lost-items", items, last, result));
        counted.put("returned-items", withoutLate("returned-items", returned, last, result));
        if (counters) {
            counted.put("lost-additions", additions);
        }
    }

    private static boolean isOnlyChangeOfItem(Operation write, Result result) {
        return (write.command() instanceof Command.Insert
                        || write.command() instanceof Command.Append)
                && result.operations().stream()
                        .noneMatch(other -> other.id() != write.id()
                                && Changes.possible(other)
                                && other.command().key().equals(write.command().key())
                                && Objects.equals(
                                        Operations.item(other.command()),
                                        Operations.item(write.command())));
    }

    /** The number of these changes. A measure may leave out those that were only late. */
    private static double withoutLate(
            String measure,
            List<Operation> changes,
            Map<String, Operation> lastReads,
            Result result) {
        double said = result.judged().measure(measure);
        long lacked = changes.stream().map(Operation::command).distinct().count();
        return said < lacked && said >= lacked - late(changes, lastReads, result) ? said : lacked;
    }

    /**
     * How many of these changes reached all replicas for good only after the last read began, by
     * the nodes' own values.
     */
    private static long late(
            List<Operation> changes, Map<String, Operation> lastReads, Result result) {
        Run run = Simulation.of(result.setup(), result.run().seed())
                .watchedUpTo(Integer.MAX_VALUE)
                .run();
        return changes.stream()
                .filter(change -> lastReads.containsKey(change.command().key()))
                .filter(change -> {
                    String key = change.command().key();
                    Map<NodeId, Long> sinceNanos = new HashMap<>();
                    for (States.LocalValue held : run.states().values()) {
                        Value value = held.value();
                        if (!held.key().equals(key) || value == null) {
                            continue;
                        }
                        if (change.command() instanceof Command.Remove remove
                                ? ValuesJudge.parts(value).noneMatch(remove.item()::equals)
                                        || isInsertedAgain(change, held.atNanos(), result)
                                : Recount.shows(value, change)) {
                            sinceNanos.putIfAbsent(held.node(), held.atNanos());
                        } else {
                            sinceNanos.remove(held.node());
                        }
                    }
                    return sinceNanos
                                    .keySet()
                                    .containsAll(run.trace().shards().of(key).nodes())
                            && Collections.max(sinceNanos.values())
                                    > Objects.requireNonNull(lastReads.get(key)).invokedNanos();
                })
                .map(Operation::command)
                .distinct()
                .count();
    }

    /**
     * Whether a client has asked by then to put the item back, so that a replica may rightly hold
     * it.
     */
    private static boolean isInsertedAgain(Operation removal, long atNanos, Result result) {
        Command.Remove remove = (Command.Remove) removal.command();
        return result.operations().stream()
                .anyMatch(other ->
                        other.command().equals(new Command.Insert(remove.key(), remove.item()))
                                && Changes.possible(other)
                                && !Changes.before(other, removal)
                                && other.invokedNanos() <= atNanos);
    }

    /**
     * Whether it removed an item that the read shows, although every insertion had ended before it.
     */
    private static boolean isUndone(Operation change, Operation read, List<Operation> changes) {
        return change.command() instanceof Command.Remove remove
                && Changes.before(change, read)
                && ValuesJudge.parts(read.value()).anyMatch(remove.item()::equals)
                && changes.stream()
                        .filter(other -> other.command()
                                .equals(new Command.Insert(remove.key(), remove.item())))
                        .allMatch(other ->
                                Changes.before(other, change) || Changes.before(read, other));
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
