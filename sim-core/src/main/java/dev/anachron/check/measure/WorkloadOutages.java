package dev.anachron.check.measure;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.measure.RequestSeries.Misses;
import dev.anachron.check.requests.ClientDeadline;
import dev.anachron.history.Operation;
import dev.anachron.subject.Measuring;
import dev.anachron.trace.FaultType;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Finds the outages of a client with a workload. A request is missed if it fails or exceeds its
 * deadline. An outage begins with the first of several misses in a row in one {@link
 * RequestSeries}. It ends with the next answer on time in that series, or earlier if other answers
 * show that the store has recovered.
 */
final class WorkloadOutages extends ClientOutages {
    private static final Dossier.Question<LongSummaryStatistics> TIMELY_ANSWER_NANOS =
            run -> OutageRules.withoutIdleClients(run)
                    .filter(request -> request.ok() && !Deadline.isMissed(request, run))
                    .mapToLong(Operation::returnedNanos)
                    .summaryStatistics();

    /** The moments at which a store may recover: a fault ends, or a leader is elected. */
    private static final Dossier.Question<TreeSet<Long>> RECOVERIES = part -> {
        TreeSet<Long> nanos = new TreeSet<>(List.of(SimTime.NEVER));
        OutageRules.faults(part).forEach(fault -> nanos.add(fault.toNanos()));
        part.timeline().leaderships().forEach(leader -> nanos.add(leader.fromNanos()));
        return nanos;
    };

    /**
     * The misses in a row that make an outage of only some keys. A lossy network causes two now and
     * then.
     */
    private static final int FEWEST_MISSES_OF_KEYS = 3;

    private final Dossier run;
    private final Interval workload;
    private final List<Operation> requests;
    private final List<RequestSeries> allSeries;
    private final Map<RequestSeries, List<Interval>> outages = new LinkedHashMap<>();

    /** @param requests the requests of all the client's series, in the order of their calls */
    WorkloadOutages(
            Dossier run,
            Interval workload,
            List<Operation> requests,
            List<RequestSeries> allSeries) {
        this.run = run;
        this.workload = workload;
        this.requests = requests;
        this.allSeries = allSeries;
        observed.add(workload);
        Measuring measuring = run.load().measuring();
        Interval running = new Interval(
                measuring.skipsElection() ? measuring.window().fromNanos() : 0, SimTime.NEVER);
        boolean isSampled = asksRarely() && requests.stream().anyMatch(Operation::ok);
        for (RequestSeries series : allSeries) {
            for (Misses misses : series.misses((missed, next) -> OutageRules.isSameTrouble(
                    missed, troubleEndNanos(missed, series.part), next.invokedNanos(), run))) {
                long answerNanos = Math.min(
                        series.answerAfter(misses.last()),
                        troubleEndNanos(misses.last(), series.part));
                Interval time = outageOf(misses, answerNanos);
                if (!series.replicas.isEmpty() && !lostReplicas(misses, time)) {
                    continue;
                }
                outages.computeIfAbsent(series, _ -> new ArrayList<>())
                        .add(shownPart(misses, time).within(running));
                unavailable.addAll(isSampled ? estimate(misses, time, answerNanos) : List.of(time));
                if (series.answerAfter(misses.last()) == SimTime.NEVER
                        && mayContinue(misses, time)) {
                    open.add(time);
                }
            }
        }
    }

    /**
     * When the trouble behind a miss ended: at its late answer, or after a failure at the first
     * timely answer since a possible recovery. The moment at which the client gave up says nothing
     * about the store.
     */
    private long troubleEndNanos(Operation missed, Dossier part) {
        if (missed.ok()) {
            return missed.returnedNanos();
        }
        long recoveryNanos = recoveryNanos(missed, part);
        return allSeries.stream()
                .mapToLong(series -> series.answerFrom(recoveryNanos))
                .reduce(SimTime.NEVER, Math::min);
    }

    private static long recoveryNanos(Operation missed, Dossier part) {
        return Objects.requireNonNull(part.answer(RECOVERIES).higher(missed.invokedNanos()));
    }

    /**
     * Whether some keys have not been served since a fault singled out their replicas, while other
     * keys were. Otherwise their few requests miss by chance.
     */
    private boolean lostReplicas(Misses misses, Interval time) {
        RequestSeries keys = misses.series();
        Interval early = OutageNames.firstHalf(time);
        return misses.count() >= FEWEST_MISSES_OF_KEYS
                && allSeries.stream()
                        .anyMatch(other -> other.part.equals(keys.part)
                                && other.kind == keys.kind
                                && other.workedIn(early))
                && OutageRules.faults(run).stream()
                        .filter(fault -> fault.overlapNanos(early.fromNanos(), early.toNanos()) > 0)
                        .filter(fault -> !keys.workedIn(new Interval(
                                fault.fromNanos() + ClientDeadline.LEAST_NANOS, time.fromNanos())))
                        .map(fault -> fault.began().description())
                        .filter(fault -> fault.type() == FaultType.PARTITION
                                || !fault.parties()
                                        .containsAll(keys.part.shard().nodes()))
                        .anyMatch(fault ->
                                fault.parties().stream().anyMatch(keys.replicas::contains));
    }

    private Interval outageOf(Misses misses, long answerNanos) {
        Operation last = misses.last();
        long fromNanos = misses.first().invokedNanos();
        if (last.ok() && misses.series().answerAfter(last) > workload.toNanos()) {
            // Answers that are late until the client stops asking show no recovery.
            long endNanos = OutageRules.askingTime(last.client().owner(), run).toNanos();
            boolean atEnd = endNanos - last.returnedNanos() < OutageRules.PAUSE_NANOS
                    && recoveryNanos(last, misses.series().part) >= endNanos;
            return new Interval(fromNanos, Math.max(answerNanos, atEnd ? endNanos : 0));
        } else if (answerNanos != SimTime.NEVER) {
            return new Interval(fromNanos, answerNanos);
        }
        Operation latest = requests.getLast();
        int end = Deadline.isMissed(latest, run) ? requests.size() - 1 : indexOf(last);
        boolean neverServed = indexOf(misses.first()) == 0 && workload.contains(fromNanos);
        return new Interval(
                neverServed ? workload.fromNanos() : fromNanos,
                Math.max(workload.toNanos(), timeOf(end).toNanos()));
    }

    /**
     * The outage as it is reported: it begins only at the first missed request if any client had
     * been served before that.
     */
    private Interval shownPart(Misses misses, Interval time) {
        long callNanos = misses.first().invokedNanos();
        return misses.series().part.answer(TIMELY_ANSWER_NANOS).getMin() < callNanos
                ? new Interval(callNanos, time.toNanos())
                : time;
    }

    /** Whether the outage may have gone on after the client stopped asking. */
    private boolean mayContinue(Misses misses, Interval time) {
        Dossier part = misses.series().part;
        return time.toNanos() >= workload.toNanos()
                && time.nanos() >= ClientDeadline.nanos(misses.last(), run.load())
                && !(misses.last().ok() && misses.last().equals(misses.first()))
                && part.answer(TIMELY_ANSWER_NANOS).getMax() <= time.toNanos()
                && !OutageRules.isDown(part, time.toNanos());
    }

    /**
     * The unavailable time of a client that asks rarely. Each moment between two of its requests
     * counts like the nearer request.
     */
    private List<Interval> estimate(Misses misses, Interval outage, long answerNanos) {
        Operation last = misses.last();
        if (last.ok() && last.returnedNanos() <= run.load().measuring().window().fromNanos()) {
            return List.of();
        }
        long callNanos = misses.first().invokedNanos();
        long endedNanos = Math.min(last.returnedNanos(), outage.toNanos());
        int first = indexOf(misses.first());
        long fromNanos = first == 0 ? 0 : (timeOf(first - 1).toNanos() + callNanos) >>> 1;
        long nextNanos = last.ok() ? nextAnswerNanos(last, outage) : outage.toNanos();
        long toNanos =
                answerNanos == SimTime.NEVER ? outage.toNanos() : (endedNanos + nextNanos) >>> 1;
        // A time without a running node is known, and needs no estimate.
        Dossier part = misses.series().part;
        return List.of(
                new Interval(callNanos, endedNanos),
                new Interval(
                                OutageRules.isDown(part, callNanos) ? callNanos : fromNanos,
                                OutageRules.isDown(part, last.invokedNanos())
                                        ? endedNanos
                                        : toNanos)
                        .within(workload));
    }

    /**
     * The client's next answer on time of any kind after a late one, but not before the end of the
     * outage.
     */
    private long nextAnswerNanos(Operation late, Interval outage) {
        return allSeries.stream()
                .mapToLong(series -> series.answerAfter(late))
                .filter(nanos -> nanos != SimTime.NEVER)
                .map(nanos -> Math.max(nanos, outage.toNanos()))
                .min()
                .orElse(outage.toNanos());
    }

    /** Whether the mean pause between the client's requests outlasts their deadline. */
    private boolean asksRarely() {
        if (requests.isEmpty()) {
            return false;
        }
        Interval asking = new Interval(0, requests.getLast().invokedNanos()).within(workload);
        double busyNanos = IntStream.range(0, requests.size())
                .mapToDouble(i -> (double) timeOf(i).within(asking).nanos()
                        + ClientDeadline.nanos(requests.get(i), run.load()))
                .sum();
        return asking.nanos() >= busyNanos;
    }

    private int indexOf(Operation request) {
        return BinarySearch.firstIndex(requests, operation -> operation.id() >= request.id());
    }

    /**
     * The time from a request's call to its return, or to the next call if that comes first, as it
     * can for an open client.
     */
    private Interval timeOf(int index) {
        Operation request = requests.get(index);
        long nextNanos = index + 1 < requests.size()
                ? requests.get(index + 1).invokedNanos()
                : run.endNanos();
        return new Interval(request.invokedNanos(), Math.min(request.returnedNanos(), nextNanos));
    }

    @Override
    List<Interval> outages(RequestSeries series) {
        return outages.getOrDefault(series, List.of());
    }
}
