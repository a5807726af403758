package dev.anachron.picture.view.chart.latency;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.client.ClientSettings;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.picture.view.chart.Quantiles;
import dev.anachron.picture.view.chart.Quantiles.Sample;
import dev.anachron.picture.view.chart.SharedData;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Setup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How long the operations of one kind took, including those without an answer.
 *
 * @param answered the operations that succeeded
 * @param timedOut those that their client gave up after its {@code timeout}
 * @param abandoned the others without an answer: given up earlier, or long open when the run ended
 * @param failed those that were refused or aborted, which have no latency
 * @param sent the latencies of all but the failed ones
 * @param due the same with the requests that waiting clients never sent
 */
public record Latencies(
        OperationKind kind,
        List<Operation> answered,
        List<Operation> timedOut,
        List<Operation> abandoned,
        List<Operation> failed,
        Quantiles sent,
        Quantiles due) {

    /** One for each kind of operation in the run. */
    public static List<Latencies> of(Judged judged) {
        return new SharedData<>(Latencies.class, () -> find(judged)).in(judged);
    }

    private static List<Latencies> find(Judged judged) {
        Map<NodeId, ClientSettings> clients = new TreeMap<>();
        for (Setup.ClientPlan client : judged.variant().setup().clients()) {
            clients.put(client.settings().id(), client.settings());
        }
        Run run = judged.run();
        List<Operation> operations = counted(run);
        List<Latencies> all = new ArrayList<>();
        for (OperationKind kind : OperationKind.values()) {
            if (operations.stream().anyMatch(one -> OperationKind.of(one.command()) == kind)) {
                all.add(of(kind, operations, clients, run));
            }
        }
        return List.copyOf(all);
    }

    /** Those of the reads; empty if there were none. */
    public static Optional<Latencies> ofReads(Judged judged) {
        return of(judged).stream().filter(one -> one.kind == OperationKind.READ).findFirst();
    }

    /** An operation that was open at the end only counts if it had already waited longer than any other. */
    private static List<Operation> counted(Run run) {
        long longestNanos = run.history().operations().stream()
                .filter(one -> one.returnedNanos() != SimTime.NEVER)
                .mapToLong(Operation::latencyNanos)
                .max()
                .orElse(0);
        return run.history().operations().stream()
                .filter(one -> one.process() != Operation.BEFORE_ALL)
                .filter(one ->
                        one.returnedNanos() != SimTime.NEVER || waitNanos(one, run) > longestNanos)
                .toList();
    }

    private static Latencies of(
            OperationKind kind,
            List<Operation> operations,
            Map<NodeId, ClientSettings> clients,
            Run run) {
        List<Operation> answered = new ArrayList<>();
        List<Operation> timedOut = new ArrayList<>();
        List<Operation> abandoned = new ArrayList<>();
        List<Operation> failed = new ArrayList<>();
        List<Sample> samples = new ArrayList<>();
        SkippedRequests skipped = new SkippedRequests();
        for (Operation operation : operations) {
            ClientSettings client = clients.get(operation.client());
            long nanos = waitNanos(operation, run);
            if (OperationKind.of(operation.command()) != kind) {
                skipped.addOther(client, nanos);
                continue;
            }
            if (operation.ok()) {
                answered.add(operation);
            } else if (client != null && nanos >= client.timeoutNanos()) {
                timedOut.add(operation);
            } else if (operation.outcome() == Outcome.INFO) {
                abandoned.add(operation);
            } else {
                failed.add(operation);
                skipped.addOther(client, nanos);
                continue;
            }
            Sample sample = new Sample(nanos, !operation.ok(), 1);
            samples.add(sample);
            skipped.add(client, sample);
        }
        Quantiles sent = new Quantiles(samples);
        samples.addAll(skipped.samples());
        Quantiles due = new Quantiles(samples);
        return new Latencies(kind, answered, timedOut, abandoned, failed, sent, due);
    }

    /** How long its client waited for it. */
    static long waitNanos(Operation operation, Run run) {
        return operation.returnedNanos() == SimTime.NEVER
                ? run.simulatedNanos() - operation.invokedNanos()
                : operation.latencyNanos();
    }

    /** Whether there are percentiles, which needs an operation that did not fail. */
    public boolean measured() {
        return sent.count() > 0;
    }

    public List<Operation> unanswered() {
        return Stream.concat(timedOut.stream(), abandoned.stream()).toList();
    }

    /** The words for what happened to those without an answer. */
    public String fate() {
        return fate(Stream.of(this));
    }

    /** The words for the unanswered operations of several kinds or variants together. */
    static String fate(Stream<Latencies> all) {
        return all.allMatch(one -> one.abandoned.isEmpty()) ? "timed out" : "got no answer";
    }

    /** The estimated number of requests that waiting clients never sent. */
    public long neverSent() {
        return due.count() - sent.count();
    }

    /** Whether the requests that were never sent change the picture. */
    boolean omissionMatters() {
        return omissionHidesOutage() || omissionHidesTail();
    }

    boolean omissionHidesOutage() {
        return due.percentOver() > 1.5 * sent.percentOver();
    }

    boolean omissionHidesTail() {
        return measured() && due.p99().nanos() > 2 * sent.p99().nanos();
    }

    /** Tests whether an operation was sent before the first of several answers, while the cluster was starting. */
    Predicate<Operation> startUp() {
        long firstNanos = answered.size() < LatencyFindings.FEWEST
                ? 0
                : answered.stream().mapToLong(Operation::returnedNanos).min().orElse(0);
        return operation -> operation.invokedNanos() < firstNanos;
    }

    /** Whether only operations of the {@link #startUp} waited this long. */
    boolean isOfStartUp(Sample sample) {
        return (sample.over()
                        ? unanswered().stream()
                        : answered.stream().filter(one -> one.latencyNanos() >= sample.nanos()))
                .allMatch(startUp());
    }
}
