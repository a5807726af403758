package dev.anachron.report.summary;

import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measures;
import dev.anachron.check.Violation;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.measure.Outage;
import dev.anachron.check.measure.Outages;
import dev.anachron.history.Operation;
import dev.anachron.history.Overlaps;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.harm.Harm;
import dev.anachron.report.measure.LongestOutage;
import dev.anachron.report.measure.OfferedLoad;
import dev.anachron.report.violation.Focus;
import dev.anachron.report.violation.Proof;
import dev.anachron.subject.Family;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Trait;
import dev.anachron.trace.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the request to draw if nothing went wrong: a typical one, the one that waited longest, or
 * the counterpart of another variant's wrong one.
 */
public final class ShownRequests {
    private static final int READS_AT_MOST = 2;
    /** A typical request's latency is within a tenth of the wanted latency. */
    private static final int TOLERANCE_DIVISOR = 10;

    /** The subjects that concern the final state of a run, and so are shown by its last read. */
    static final List<Subject> OF_END = List.of(
            Promise.NOTHING_LOST,
            Promise.CONVERGENCE,
            Promise.DURABILITY,
            Measures.LOST_WRITES,
            Measures.LOST_ADDITIONS,
            Measures.SURPLUS_ADDITIONS,
            Measures.LOST_ITEMS,
            Measures.RETURNED_ITEMS);

    private ShownRequests() {}

    /**
     * The counterparts of the operation that went wrong in another variant; or else the first
     * change since the first fault.
     */
    public static List<Operation> counterparts(Judged judged, @Nullable Focus broken) {
        List<Operation> all = judged.operations();
        Operation wrong = broken == null ? null : broken.wrong();
        long faultNanos = judged.timeline().faults().stream()
                .mapToLong(Span::fromNanos)
                .findFirst()
                .orElse(0);
        boolean workload = OfferedLoad.hasWorkload(judged);
        List<Operation> found = wrong == null
                ? List.of()
                : resembling(wrong, judged.dossier()).stream()
                        .sorted(Comparator.comparing(
                                operation -> workload && looksAlike(operation, wrong)))
                        .limit(wrong.isRead() ? READS_AT_MOST : 1)
                        .toList();
        if (found.size() > 1 && found.stream().noneMatch(Operation::ok)) {
            // One unanswered read is enough, and the last one met the fault from its start.
            return List.of(found.getLast());
        }
        return !found.isEmpty()
                ? found
                : all.stream()
                        .min(Comparator.comparing((Operation operation) ->
                                        !judged.dossier().counts(operation))
                                .thenComparing(Operation::isRead)
                                .thenComparing(operation -> operation.returnedNanos() < faultNanos))
                        .stream()
                        .toList();
    }

    /**
     * The requests that resemble a wrong one: the same change of the same client, or its reads from
     * then on, one at a time and without a backlog.
     */
    private static List<Operation> resembling(Operation wrong, Dossier run) {
        List<Operation> ofClient =
                run.byClient().getOrDefault(wrong.client().owner(), List.of()).stream()
                        .filter(run::counts)
                        .filter(operation -> wrong.isRead()
                                ? operation.isRead()
                                        && operation.returnedNanos() >= wrong.invokedNanos()
                                : operation.command().equals(wrong.command()))
                        .toList();
        Operation latest = ofClient.stream()
                .filter(operation -> operation.invokedNanos() <= wrong.invokedNanos())
                .reduce((earlier, later) -> later)
                .orElse(null);
        return Overlaps.apart(ofClient.stream()
                .filter(operation -> latest == null
                        || operation.id() >= latest.id()
                        || !Overlaps.between(operation, latest))
                .toList());
    }

    /**
     * Whether a correct read would seem to repeat the other variant's error, since it returned
     * nothing or the same value.
     */
    private static boolean looksAlike(Operation operation, Operation wrong) {
        return operation.isRead()
                && operation.ok()
                && (operation.value().equals(wrong.value()) || Value.isEmpty(operation.value()));
    }

    /**
     * The last read if the question is about the end; the request that took as long as the measure
     * says; or else one of median latency among those under the most faults.
     */
    public static Optional<Operation> typical(Judged judged, Subject subject) {
        boolean latency = subject.isIn(Family.LATENCY);
        // Scripts and locks have no typical request, and no single one shows availability or
        // elections.
        if (subject.has(Trait.OF_WHOLE_RUN)
                || (!latency && LongestOutage.queuesForLocks(judged))
                || !(latency
                        || subject.is(Measures.MESSAGES_PER_OPERATION)
                        || OfferedLoad.hasWorkload(judged))) {
            return Optional.empty();
        }
        Dossier run = judged.dossier();
        Optional<Operation> lastRead = OF_END.contains(subject) ? lastRead(run) : Optional.empty();
        if (lastRead.isPresent()) {
            return lastRead;
        }
        List<Operation> answered = run.history().operations().stream()
                .filter(operation -> operation.ok() && run.counts(operation))
                .toList();
        List<Operation> candidates =
                latency ? answered : ofClientWithOutage(underMostFaults(answered, run), run);
        boolean reads = OperationLatency.of(subject)
                .map(OperationLatency::reads)
                .orElse(
                        isAboutReads(judged, subject)
                                ? candidates.stream().anyMatch(Operation::isRead)
                                : candidates.stream().allMatch(Operation::isRead));
        List<Operation> sorted = candidates.stream()
                .filter(candidate -> candidate.isRead() == reads)
                .sorted(Comparator.comparingLong(Operation::latencyNanos))
                .toList();
        if (sorted.isEmpty()) {
            return Optional.empty();
        }
        double nanos = latency
                ? Findings.number(judged, subject) * SimTime.MILLI
                : sorted.get(sorted.size() / 2).latencyNanos();
        List<? extends Span<?>> faults = run.timeline().faults();
        ToLongFunction<Operation> stopsAround =
                faultsThroughout(sorted, run.timeline().stops());
        ToLongFunction<Operation> faultsAround = faultsThroughout(sorted, faults);
        Set<Integer> overlapping = Overlaps.among(run.history().operations());
        return sorted.stream()
                .filter(operation ->
                        Math.abs(operation.latencyNanos() - nanos) <= nanos / TOLERANCE_DIVISOR)
                .min(Comparator.comparing(
                                (Operation operation) -> stopsAround.applyAsLong(operation) == 0)
                        .thenComparing(operation -> faultsAround.applyAsLong(operation) == 0)
                        // A read of nothing does not show that reads were fresh.
                        .thenComparing(
                                operation -> reads && !latency && Value.isEmpty(operation.value()))
                        .thenComparing(operation -> overlapping.contains(operation.id()))
                        .thenComparingLong(operation -> distanceToFirstFault(operation, faults))
                        .thenComparingInt(Operation::id));
    }

    /**
     * The request that waited longest during the outage or slow answer of a finding; empty for
     * other findings.
     */
    public static Optional<Operation> waiting(Judged judged, Finding finding) {
        if (!(new Proof(judged, finding).violation() instanceof Violation.Outage wait)) {
            return Optional.empty();
        }
        ToLongFunction<Operation> waited = operation ->
                wait.time().overlapNanos(operation.invokedNanos(), operation.returnedNanos());
        return judged.operations().stream()
                .filter(operation ->
                        operation.client().owner().equals(wait.client().owner())
                                && wait.kind().has(operation)
                                && waited.applyAsLong(operation) > 0)
                .max(Comparator.comparingLong(waited)
                        .thenComparingLong(operation -> -operation.latencyNanos()));
    }

    /** The first final read; or else the last read, if it began after every fault had begun. */
    private static Optional<Operation> lastRead(Dossier run) {
        List<Operation> reads = run.history().operations().stream()
                .filter(operation -> operation.ok() && operation.isRead())
                .toList();
        return reads.stream()
                .filter(run.history()::isFinal)
                .findFirst()
                .or(() -> reads.stream()
                        .max(Comparator.comparingLong(Operation::invokedNanos))
                        .filter(last -> run.timeline().faults().stream()
                                .allMatch(fault -> fault.fromNanos() <= last.invokedNanos())));
    }

    /**
     * Reads show whether a consistency model held. Writes show what would be lost, or what a rule
     * of the nodes protects.
     */
    private static boolean isAboutReads(Judged judged, Subject subject) {
        return subject.isIn(Family.STALENESS)
                || (Findings.named(judged, subject).isPresent() && !new Harm(subject).isGrave());
    }

    /**
     * Without faults, the earliest request is best: the page of a long run may have only its
     * beginning.
     */
    private static long distanceToFirstFault(Operation request, List<? extends Span<?>> faults) {
        return Math.abs(request.invokedNanos()
                - (faults.isEmpty() ? 0 : faults.getFirst().fromNanos()));
    }

    /**
     * The requests during which the most faults were active. The picture names the faults, so its
     * request should be one that they could have harmed.
     */
    private static List<Operation> underMostFaults(List<Operation> requests, Dossier run) {
        ToLongFunction<Operation> around =
                faultsThroughout(requests, run.timeline().faults());
        long most = requests.stream().mapToLong(around).max().orElse(0);
        return requests.stream()
                .filter(request -> around.applyAsLong(request) == most)
                .toList();
    }

    /**
     * The requests of the client with the longest outage. The strip shows the answers of one
     * client, which must not hide the outage that the text names.
     */
    private static List<Operation> ofClientWithOutage(List<Operation> answered, Dossier run) {
        List<Operation> ofClient = Outages.longest(run)
                .map(Outage::client)
                .map(client -> answered.stream()
                        .filter(operation -> operation.client().owner().equals(client.owner()))
                        .toList())
                .orElse(List.of());
        return ofClient.isEmpty() ? answered : ofClient;
    }

    /** For each of the requests, how many faults lasted all through it. */
    private static ToLongFunction<Operation> faultsThroughout(
            List<Operation> requests, List<? extends Span<?>> faults) {
        List<Span<?>> byStart = new ArrayList<>(faults);
        byStart.sort(Comparator.comparingLong(Span::fromNanos));
        List<Operation> inOrder = new ArrayList<>(faults.isEmpty() ? List.of() : requests);
        inOrder.sort(Comparator.comparingLong(Operation::invokedNanos));
        Map<Integer, Long> counts = new HashMap<>();
        List<Span<?>> lasting = new ArrayList<>();
        int next = 0;
        for (Operation request : inOrder) {
            while (next < byStart.size()
                    && byStart.get(next).fromNanos() <= request.invokedNanos()) {
                lasting.add(byStart.get(next++));
            }
            lasting.removeIf(span -> !span.contains(request.invokedNanos()));
            counts.put(
                    request.id(),
                    lasting.stream()
                            .filter(span -> span.contains(request.returnedNanos()))
                            .count());
        }
        return request -> counts.getOrDefault(request.id(), 0L);
    }
}
