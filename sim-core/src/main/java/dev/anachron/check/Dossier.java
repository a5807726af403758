package dev.anachron.check;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards.Shard;
import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.requests.ClientDeadline;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.LoadCounts;
import dev.anachron.trace.Trace;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The input of checkers: the history that the clients saw, and the trace of the run. Results that
 * several checkers need are a {@link Question}, which is answered only once.
 *
 * <p>A cluster can have several shards. Each has its own log, order of writes and epochs. So
 * versions, positions and epochs may only be compared within one part: the dossier of one shard.
 *
 * <p>Each checker has its own loop, since one pass for all would turn them into state machines,
 * which are harder to read. A sweep keeps fewer events and skips implied promises, since it can
 * repeat a run.
 */
public final class Dossier {
    private static final Question<Collection<History>> BY_OBJECT =
            run -> run.history().byKey().values();

    private static final Retained<ClusterTimeline> TIMELINE =
            run -> new ClusterTimeline(run.trace());

    private static final Retained<Map<NodeId, List<Operation>>> BY_CLIENT =
            run -> run.history().byClient();
    private static final Retained<Map<String, ObjectKind>> KINDS = Dossier::findKinds;
    private static final Retained<Long> END = Dossier::lastNanos;

    private final Shard shard;
    private final History history;
    private final Trace trace;
    private final boolean clientsOnly;
    private final @Nullable Dossier whole;
    private final Map<Question<?>, Object> answers = new LinkedHashMap<>();
    private @Nullable List<Dossier> parts;

    /**
     * The operations that a file recorded at other times than the history has, by their numbers.
     */
    private Map<Integer, Operation> recorded = new LinkedHashMap<>();

    /**
     * A question to the history and the trace. It should be a constant of the class that answers
     * it.
     *
     * @param <T> the type of the answer, which must not be modified
     */
    @FunctionalInterface
    public interface Question<T> {
        T answer(Dossier run);
    }

    /**
     * A question that reports ask again after the checkers. Its answer must not refer to the
     * dossier.
     */
    @FunctionalInterface
    public interface Retained<T> extends Question<T> {}

    /** The input for a run. */
    public Dossier(History history, Trace trace) {
        this(trace.shards().all().getFirst(), history, trace, false, null);
    }

    private Dossier(
            Shard shard,
            History history,
            Trace trace,
            boolean clientsOnly,
            @Nullable Dossier whole) {
        this.whole = whole;
        this.clientsOnly = clientsOnly;
        this.shard = shard;
        this.history = history;
        this.trace = trace;
    }

    /** The input for a history without a trace. */
    public static Dossier of(History history) {
        return new Dossier(history, Trace.NONE);
    }

    /** The input for measures that may use only the values and times that clients saw. */
    public static Dossier ofClients(History history) {
        return new Dossier(Trace.NONE.shards().all().getFirst(), history, Trace.NONE, true, null);
    }

    /**
     * As {@link #ofClients(History)}, for a history whose times were moved to fit its order.
     *
     * @param recorded the moved operations at their recorded times, by their numbers
     */
    public static Dossier ofClients(History history, Map<Integer, Operation> recorded) {
        Dossier dossier = ofClients(history);
        dossier.recorded = recorded;
        return dossier;
    }

    /**
     * An operation at its recorded times. They give its latency, but not its order among others.
     */
    public Operation asRecorded(Operation operation) {
        return recorded.isEmpty() ? operation : recorded.getOrDefault(operation.id(), operation);
    }

    /** Whether nothing is known about the inside of the nodes. */
    public boolean clientsOnly() {
        return clientsOnly;
    }

    /**
     * The shard to which the operations and events belong. In a cluster without shards it has all
     * of them.
     */
    public Shard shard() {
        return shard;
    }

    /** The operations, each with its number in the whole run. */
    public History history() {
        return history;
    }

    /** The operations on each object, in order of name. */
    public Collection<History> byObject() {
        return answer(BY_OBJECT);
    }

    /** The data type of an object. */
    public ObjectKind kind(String key) {
        return answer(KINDS).getOrDefault(key, new ObjectKind.Register());
    }

    /** The data type of the object of an operation. */
    public ObjectKind kind(Operation operation) {
        return kind(operation.command().key());
    }

    /** The data type of one of {@link #byObject}. */
    public ObjectKind kind(History object) {
        return kind(object.operations().getFirst());
    }

    private Map<String, ObjectKind> findKinds() {
        Map<String, ObjectKind> kinds = new LinkedHashMap<>();
        for (History object : byObject()) {
            kinds.put(
                    object.operations().getFirst().command().key(),
                    ObjectKind.of(object.operations()));
        }
        return kinds;
    }

    /** The operations of each client, with those of its further connections. */
    public Map<NodeId, List<Operation>> byClient() {
        return answer(BY_CLIENT);
    }

    /** The end of the run: the last moment in its history and trace. */
    public long endNanos() {
        return answer(END);
    }

    private long lastNanos() {
        long last = trace.endNanos();
        for (Operation operation : history.operations()) {
            last = Math.max(
                    last,
                    operation.returnedNanos() == SimTime.NEVER
                            ? operation.invokedNanos()
                            : operation.returnedNanos());
        }
        return Math.max(0, last);
    }

    /** The load of the run, and how it is to be measured. */
    public LoadCounts load() {
        return trace.aftermath().load();
    }

    /**
     * Whether this history has only the first trials of a probe (a workload that repeats one test),
     * so that its numbers do not cover the run.
     */
    public boolean isExcerpt() {
        return trace.visibility().endNanos() > Math.max(0, trace.aftermath().endNanos());
    }

    /** Whether a request counts in tables, stories and pictures. */
    public boolean counts(Operation request) {
        return !isExcerpt()
                && load().measuring().givenWindow().contains(Math.max(0, request.invokedNanos()))
                && !isWarmUp(request);
    }

    /**
     * Whether a request was slow or refused only because there was no leader yet. One without an
     * answer never counts as such. Nor does a script's step, since it may be the only request.
     */
    public boolean isWarmUp(Operation request) {
        return waitedForFirstLeader(request) && (request.ok() || isRefused(request));
    }

    /** Whether a request waited only during the first election, whatever became of it. */
    public boolean waitedForFirstLeader(Operation request) {
        return load().warmUp().isEarly(request.command(), request.invokedNanos())
                && request.returnedNanos() - ClientDeadline.nanos(request, load())
                        <= load().warmUp().untilNanos()
                && load().client(request.client()).workload().nanos() > 0;
    }

    /** Whether the store answered that a request had failed, before its client gave up. */
    private boolean isRefused(Operation request) {
        return request.outcome() == Outcome.FAIL
                && request.latencyNanos() < load().client(request.client()).timeoutNanos();
    }

    /** The trace of the run. */
    public Trace trace() {
        return trace;
    }

    /** The roles, stops, logs and versions of the nodes over time. */
    public ClusterTimeline timeline() {
        return answer(TIMELINE);
    }

    /** A copy with only the {@link Retained} answers, since the others take much memory. */
    public Dossier retained() {
        return retainedIn(whole);
    }

    private Dossier retainedIn(@Nullable Dossier newWhole) {
        Dossier copy = new Dossier(shard, history, trace, clientsOnly, newWhole);
        copy.recorded = recorded;
        copy.answers.putAll(answers);
        copy.answers.keySet().removeIf(question -> !(question instanceof Retained));
        if (parts != null && trace.shards().divided()) {
            copy.parts = parts.stream().map(part -> part.retainedIn(copy)).toList();
        }
        return copy;
    }

    /** The answer to a question, which is computed once. */
    public <T> T answer(Question<T> question) {
        @SuppressWarnings("unchecked") // what a question is mapped to is its answer
        T known = (T) answers.get(question);
        if (known == null) {
            known = question.answer(this);
            answers.put(question, known);
        }
        return known;
    }

    /**
     * One part for each shard, in the scenario's order; this dossier alone if the cluster has no
     * shards.
     */
    public List<Dossier> parts() {
        if (parts == null) {
            parts = trace.shards().divided() ? splitByShard() : List.of(this);
        }
        return parts;
    }

    private List<Dossier> splitByShard() {
        Map<String, List<Operation>> operations = new LinkedHashMap<>();
        trace.shards().all().forEach(shard -> operations.put(shard.name(), new ArrayList<>()));
        for (Operation operation : history.operations()) {
            String home = trace.shards().of(operation.command().key()).name();
            operations.getOrDefault(home, new ArrayList<>()).add(operation);
        }
        return trace.shards().all().stream()
                .map(shard -> new Dossier(
                        shard,
                        history.with(operations.getOrDefault(shard.name(), List.of())),
                        trace.of(shard),
                        clientsOnly,
                        this))
                .toList();
    }

    /** The run of which this is one shard; empty if it is a whole run. */
    public Optional<Dossier> whole() {
        return Optional.ofNullable(whole);
    }

    /** The part to which a verdict's evidence belongs: that of an operation or of a node. */
    public Dossier part(Verdict verdict) {
        return parts().stream()
                .filter(part -> verdict.evidence().stream().anyMatch(part::concerns))
                .findFirst()
                .orElse(parts().getFirst());
    }

    /** The part with the object of an operation. */
    public Dossier part(Operation operation) {
        return trace.shards().divided()
                ? parts().get(trace.shards()
                        .all()
                        .indexOf(trace.shards().of(operation.command().key())))
                : this;
    }

    private boolean concerns(Evidence evidence) {
        return evidence.operation() >= 0
                ? history.operations().stream()
                        .anyMatch(operation -> operation.id() == evidence.operation())
                : evidence.parties().stream().anyMatch(shard.nodes()::contains);
    }
}
