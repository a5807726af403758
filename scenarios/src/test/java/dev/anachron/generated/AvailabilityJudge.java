package dev.anachron.generated;

import dev.anachron.base.Command;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Statement;
import dev.anachron.check.Dossier;
import dev.anachron.generated.Findings.Count;
import dev.anachron.history.Operation;
import dev.anachron.trace.LoadCounts;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Availability and the longest outage lie between the bounds that waits and stopped nodes give. */
final class AvailabilityJudge implements Judge {
    /** A client with the usual timeout gives up after this long. */
    private static final long TIMEOUT_NANOS = SimTime.SECOND;

    private static final long PROMPT_NANOS = SimTime.millis(50);
    private static final double ROUNDING = 1e-9;

    @Override
    public void judge(Result result, Findings findings) {
        if (result.operations().isEmpty()) {
            return;
        }
        long endNanos = result.run().simulatedNanos();
        double availability = result.judged().measure("availability");
        double longestMillis = result.judged().measure("unavailable-for");
        List<Long> down = timesWithoutNode(result);
        List<Long> waits = result.operations().stream()
                .filter(one -> showsOutage(one, endNanos)
                        && !result.judged().dossier().waitedForFirstLeader(one))
                .map(one -> measuredNanos(one, one, result))
                .toList();
        long clients = result.operations().stream()
                .map(one -> one.client().owner())
                .distinct()
                .count();
        if (Double.isNaN(availability)
                && longestMillis == 0
                && down.isEmpty()
                && waits.isEmpty()
                && onlyStepsUnderWay(result)) {
            return;
        }
        String said = availability + " and " + longestMillis + " ms";
        if (!(availability <= 1 - sum(down) / endNanos + ROUNDING)) {
            findings.defect(
                    availability == 1
                            ? "always available, although no node was up"
                            : "available while no node was up",
                    said);
        }
        if (!(availability <= 1 - sum(waits) / clients / endNanos + ROUNDING)) {
            findings.defect("available while clients waited", said);
        }
        if (Stream.concat(down.stream(), waits.stream())
                .anyMatch(nanos -> !(SimTime.toMillis(nanos) <= longestMillis))) {
            findings.defect("unavailable-for is too short", said);
        }
        if (!(SimTime.toMillis(longestFailuresNanos(result)) <= longestMillis)) {
            findings.defect("a series of failures is longer than unavailable-for", said);
        }
        if ((availability == 1) != (longestMillis == 0)
                || availability < 0
                || (longestMillis - SimTime.toMillis(estimatedNanos(result))) / clients
                        > (1 - availability + ROUNDING) * SimTime.toMillis(endNanos)) {
            findings.defect("availability contradicts unavailable-for", said);
        }
        boolean undisturbed = result.run().faults().isEmpty();
        if (undisturbed
                && availability > 0
                && result.operations().stream()
                        .allMatch(one -> !one.ok() && showsOutage(one, endNanos))) {
            findings.defect("available without any answer", said);
        }
        if (availability < 1
                && result.operations().stream()
                        .allMatch(one -> one.ok() && one.latencyNanos() < PROMPT_NANOS)
                && result.setup().cluster().shards().all().stream()
                        .allMatch(shard -> timesWithout(shard.nodes(), result).isEmpty())) {
            findings.defect("an outage is invented", said);
        }
        boolean outage = !down.isEmpty()
                || result.operations().stream()
                        .anyMatch(one -> !one.ok() && one.returnedNanos() <= endNanos);
        if (outage) {
            findings.count(Count.OUTAGE);
        }
        Recount.of(result)
                .forEach(object -> findings.compared(Count.OUTAGE, object.type(), outage));
    }

    /** A step that is merely under way at the end says nothing about availability. */
    private static boolean onlyStepsUnderWay(Result result) {
        LoadCounts load = result.judged().dossier().load();
        return result.operations().stream()
                .allMatch(one -> one.returnedNanos() == SimTime.NEVER
                        && load.client(one.client()).workload().nanos() == 0);
    }

    /**
     * After a rare request is missed, availability estimates the time until the next prompt answer
     * of its kind. This is the longest such time.
     */
    private static long estimatedNanos(Result result) {
        long longest = 0;
        for (Dossier part : result.judged().dossier().parts()) {
            for (List<Operation> own : part.byClient().values()) {
                Interval workload = part.load().client(own.get(0).client()).workload();
                // The step that ends a script's outage counts as served from when it was sent.
                for (int i = 1; workload.nanos() == 0 && i < own.size(); i++) {
                    if (!own.get(i - 1).ok() && own.get(i).ok()) {
                        longest = Math.max(longest, own.get(i).latencyNanos());
                    }
                }
                boolean rare = workload.nanos() / own.size() >= 2 * PROMPT_NANOS;
                for (int i = 0; rare && i < own.size(); i++) {
                    Operation missed = own.get(i);
                    long next = own.stream()
                            .skip(i + 1L)
                            .filter(one -> isPrompt(one)
                                    && one.command().readsOnly()
                                            == missed.command().readsOnly())
                            .mapToLong(Operation::returnedNanos)
                            .findFirst()
                            .orElse(SimTime.NEVER);
                    long nanos = Math.min(next, part.endNanos()) - missed.returnedNanos();
                    longest = Math.max(longest, isPrompt(missed) ? 0 : nanos);
                }
            }
        }
        return longest;
    }

    private static boolean isPrompt(Operation one) {
        return one.ok() && one.latencyNanos() < 3 * PROMPT_NANOS;
    }

    private static boolean showsOutage(Operation one, long endNanos) {
        long ownNanos = one.command() instanceof Command.Transaction transaction
                ? transaction.statements().stream()
                        .mapToLong(step -> step instanceof Statement.Wait wait ? wait.nanos() : 0)
                        .sum()
                : 0;
        return (!one.ok() && one.returnedNanos() <= endNanos)
                || waitNanos(one, endNanos) - ownNanos >= TIMEOUT_NANOS;
    }

    /** The longest time in which a client kept asking one shard, and had only failures. */
    private static long longestFailuresNanos(Result result) {
        Map<List<Object>, List<Operation>> series = new HashMap<>();
        long longest = 0;
        for (Operation one : result.operations()) {
            List<Operation> failures = series.computeIfAbsent(
                    List.of(
                            one.client().owner(),
                            result.setup().cluster().shards().of(one.command().key())),
                    _ -> new ArrayList<>());
            if (one.ok()
                    || (!failures.isEmpty()
                            && one.invokedNanos()
                                            - failures.get(failures.size() - 1).returnedNanos()
                                    > TIMEOUT_NANOS)) {
                failures.clear();
            }
            if (!one.ok()
                    && one.returnedNanos() != SimTime.NEVER
                    && !result.judged().dossier().waitedForFirstLeader(one)) {
                failures.add(one);
                longest = Math.max(longest, measuredNanos(failures.get(0), one, result));
            }
        }
        return longest;
    }

    /** The measured time from one request until a later one ends or is superseded. */
    private static long measuredNanos(Operation first, Operation last, Result result) {
        long untilNanos = Math.min(last.returnedNanos(), nextCallNanos(last, result));
        return result.window()
                .overlapNanos(
                        first.invokedNanos(), Math.min(untilNanos, result.run().simulatedNanos()));
    }

    /**
     * Only an open client calls again while it waits, and the new request then shows whether it is
     * served.
     */
    private static long nextCallNanos(Operation one, Result result) {
        return result.operations().stream()
                .skip(one.id() + 1L)
                .filter(next -> next.client().owner().equals(one.client().owner()))
                .mapToLong(Operation::invokedNanos)
                .findFirst()
                .orElse(SimTime.NEVER);
    }

    private static long waitNanos(Operation one, long endNanos) {
        return Math.min(one.returnedNanos(), endNanos) - one.invokedNanos();
    }

    private static double sum(List<Long> nanos) {
        return nanos.stream().mapToDouble(one -> one).sum();
    }

    /** The lengths of those that an active client met. */
    private static List<Long> timesWithoutNode(Result result) {
        List<Interval> workloads = result.operations().stream()
                .map(one ->
                        result.judged().dossier().load().client(one.client()).workload())
                .filter(time -> time.nanos() > 0)
                .distinct()
                .toList();
        List<Interval> active = workloads.isEmpty()
                ? List.of(new Interval(0, SimTime.NEVER))
                : Interval.union(workloads);
        return timesWithout(result.setup().cluster().nodes(), result).stream()
                .filter(time -> time.overlaps(active))
                .map(time -> time.overlapNanos(active.get(0).fromNanos(), SimTime.NEVER))
                .toList();
    }

    /** The times in which all these nodes were down or paused. */
    private static List<Interval> timesWithout(List<NodeId> nodes, Result result) {
        List<Interval> times = new ArrayList<>();
        Set<NodeId> stopped = new HashSet<>();
        long sinceNanos = 0;
        for (ProcessChanged change :
                result.run().trace().of(ProcessChanged.class).toList()) {
            boolean before = stopped.containsAll(nodes);
            switch (change.change()) {
                case CRASHED, PAUSED, REFUSED -> stopped.add(change.node());
                case RESTARTED, RESUMED -> stopped.remove(change.node());
            }
            if (!before) {
                sinceNanos = change.atNanos();
            } else if (!stopped.containsAll(nodes)) {
                times.add(new Interval(sinceNanos, change.atNanos()));
            }
        }
        if (stopped.containsAll(nodes)) {
            times.add(new Interval(sinceNanos, result.run().simulatedNanos()));
        }
        return times;
    }
}
