package dev.anachron.check.measure;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.measure.Outage.Kind;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Indexes the requests of one kind to a shard, or to some of its keys, for finding outages: which
 * were missed in a row, and when the next answer came on time. A request is missed if it failed or
 * exceeded its deadline.
 */
final class RequestSeries {
    final Dossier part;
    final Kind kind;

    /** The nodes that keep the keys of the series; empty if it has all keys of the shard. */
    final List<NodeId> replicas;

    private final List<Operation> requests;

    /** For each index, the first answer on time to this request or a later one. */
    private final long[] answerNanos;

    /** For each index, the number of missed requests before it. */
    private final int[] missedBefore;

    /** Missed requests in a row. */
    record Misses(RequestSeries series, Operation first, Operation last, int count) {}

    /** @param all requests of both kinds, without those that are merely under way at the end */
    RequestSeries(Dossier part, Kind kind, List<NodeId> replicas, List<Operation> all) {
        this.part = part;
        this.kind = kind;
        this.replicas = replicas;
        this.requests = all.stream().filter(kind::has).toList();
        this.missedBefore = new int[requests.size() + 1];
        for (int i = 0; i < requests.size(); i++) {
            missedBefore[i + 1] =
                    missedBefore[i] + (Deadline.isMissed(requests.get(i), part) ? 1 : 0);
        }
        this.answerNanos = new long[requests.size() + 1];
        answerNanos[requests.size()] = SimTime.NEVER;
        for (int i = requests.size() - 1; i >= 0; i--) {
            answerNanos[i] = Math.min(
                    answerNanos[i + 1],
                    isMissed(i) ? SimTime.NEVER : requests.get(i).returnedNanos());
        }
    }

    /**
     * A client's series in a shard: reads, writes and both, of all keys and of the keys of each set
     * of replicas.
     */
    static List<RequestSeries> of(Dossier part, List<Operation> requests) {
        Map<List<NodeId>, List<Operation>> byReplicas = new LinkedHashMap<>();
        byReplicas.put(List.of(), requests);
        for (Operation request : requests) {
            List<NodeId> replicas = part.load().replicas().get(request.command().key());
            if (replicas != null) {
                byReplicas.computeIfAbsent(replicas, _ -> new ArrayList<>()).add(request);
            }
        }
        List<RequestSeries> all = new ArrayList<>();
        byReplicas.forEach((replicas, ofReplicas) -> Stream.of(Kind.READS, Kind.WRITES, Kind.ALL)
                .forEach(kind -> all.add(new RequestSeries(part, kind, replicas, ofReplicas))));
        return all;
    }

    private boolean isMissed(int index) {
        return index < requests.size() && missedBefore[index + 1] > missedBefore[index];
    }

    /**
     * @param sameOutage whether a missed request and the next one, which was missed too, belong
     *     together
     */
    List<Misses> misses(BiPredicate<Operation, Operation> sameOutage) {
        List<Misses> found = new ArrayList<>();
        int first = 0;
        for (int i = 0; i < requests.size(); i++) {
            if (!isMissed(i)) {
                first = i + 1;
            } else if (!isMissed(i + 1) || !sameOutage.test(requests.get(i), requests.get(i + 1))) {
                found.add(new Misses(this, requests.get(first), requests.get(i), i + 1 - first));
                first = i + 1;
            }
        }
        return found;
    }

    /**
     * The first answer on time to a request after this one; {@link SimTime#NEVER} if there is none.
     */
    long answerAfter(Operation request) {
        return answerNanos[indexAfter(request)];
    }

    /** The first answer on time to a request that was sent from this moment on. */
    long answerFrom(long nanos) {
        return answerNanos[indexFrom(nanos)];
    }

    /** Whether a request was both sent and answered on time within this time. */
    boolean workedIn(Interval time) {
        return answerFrom(time.fromNanos()) < time.toNanos();
    }

    /** Whether a request that was sent within this time was missed. */
    boolean missedIn(Interval time) {
        return missedBefore[indexFrom(time.toNanos())] > missedBefore[indexFrom(time.fromNanos())];
    }

    private int indexAfter(Operation request) {
        return BinarySearch.firstIndex(requests, operation -> operation.id() > request.id());
    }

    private int indexFrom(long nanos) {
        return BinarySearch.firstIndex(requests, operation -> operation.invokedNanos() >= nanos);
    }
}
