package dev.anachron.check.requests;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.requests.Quantiles.Sample;
import dev.anachron.history.Operation;
import dev.anachron.trace.LoadCounts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the latencies of the requests that clients with a {@code rate} skipped. Without them an
 * outage counts as a few slow operations (Gil Tene's "coordinated omission").
 *
 * <p>A skipped request fares like the next one of its kind that the client did send. If it was due
 * during an operation of that kind, or during one that missed its deadline, it does not end before
 * that operation. The queues that it would have caused are unknown.
 */
final class SkippedRequests {
    private SkippedRequests() {}

    static List<Sample> estimates(
            Dossier run, Predicate<Command> commands, Predicate<NodeId> clients) {
        Map<NodeId, List<Operation>> sent = new LinkedHashMap<>();
        Map<NodeId, Long> warmNanos = new LinkedHashMap<>();
        List<Sample> samples = new ArrayList<>();
        for (LoadCounts.Skipped request : run.load().skipped()) {
            if (!commands.test(request.command())
                    || !run.load().measuring().window().contains(request.atNanos())
                    || !clients.test(request.client())) {
                continue;
            }
            if (request.atNanos()
                    >= warmNanos.computeIfAbsent(
                            request.client(), client -> warmNanos(client, run))) {
                Operation busy = busyWith(request, run);
                Sample similar = estimate(
                        request.atNanos(),
                        sent.computeIfAbsent(
                                request.client(), client -> examples(client, commands, run)),
                        run);
                long lateNanos =
                        busy == null ? 0 : restOfMissedWaitNanos(busy, request.atNanos(), run);
                samples.add(new Sample(Math.max(similar.nanos(), lateNanos), similar.over()));
            }
        }
        return samples;
    }

    /** Until when the client only waited for the first leader, on any of its connections. */
    private static long warmNanos(NodeId client, Dossier run) {
        return run.byClient().getOrDefault(client, List.of()).stream()
                .filter(run::waitedForFirstLeader)
                .mapToLong(Operation::returnedNanos)
                .max()
                .orElse(0);
    }

    /** The last request that its client had sent. */
    private static @Nullable Operation busyWith(LoadCounts.Skipped skipped, Dossier run) {
        List<Operation> all = run.byClient().getOrDefault(skipped.client(), List.of());
        int next = BinarySearch.firstIndex(
                all, operation -> operation.invokedNanos() > skipped.atNanos());
        return next == 0 ? null : all.get(next - 1);
    }

    /**
     * How long the busy request still took after {@code dueNanos}; 0 if it met its deadline, since
     * local reads stay quick beside distant writes.
     */
    private static long restOfMissedWaitNanos(Operation busy, long dueNanos, Dossier run) {
        long waitNanos = RequestWaits.waitNanos(busy, run.endNanos());
        return waitNanos < ClientDeadline.nanos(busy, run.load())
                ? 0
                : busy.invokedNanos() + waitNanos - dueNanos;
    }

    /**
     * The client's requests of the same kind as a skipped one; requests of any kind, if the client
     * never got to send one.
     */
    private static List<Operation> examples(
            NodeId client, Predicate<Command> commands, Dossier run) {
        List<Operation> all = run.byClient().getOrDefault(client, List.of());
        List<Operation> alike = new ArrayList<>();
        for (Operation request : all) {
            if (commands.test(request.command()) && !RequestWaits.isPending(request, run)) {
                alike.add(request);
            }
        }
        return alike.isEmpty() ? all : alike;
    }

    private static Sample estimate(long dueNanos, List<Operation> sent, Dossier run) {
        int next = BinarySearch.firstIndex(sent, operation -> operation.invokedNanos() > dueNanos);
        long remainingNanos = next == 0
                ? 0
                : Math.min(sent.get(next - 1).returnedNanos(), run.endNanos()) - dueNanos;
        Sample similar = sent.isEmpty()
                ? new Sample(0, true)
                : RequestWaits.sample(sent.get(Math.min(next, sent.size() - 1)), run);
        return new Sample(Math.max(remainingNanos, similar.nanos()), similar.over());
    }
}
