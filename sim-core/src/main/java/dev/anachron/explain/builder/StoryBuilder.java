package dev.anachron.explain.builder;

import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.consensus.WrongDecisions;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.history.Operation;
import dev.anachron.trace.CausalGraph;
import dev.anachron.trace.CausalGraph.Link;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the steps of a story, and ends every story in the same way: it adds what
 * {@link WrongDecisions}, {@link DisturbedCauses} and {@link StoryFaults} find, and puts all steps
 * in the order of time.
 */
public final class StoryBuilder {
    private static final int FACTS_AT_MOST = 3;

    /** The run, or the shard of it, that the story is about. */
    public final Dossier part;

    public final NodeFacts facts;

    private final Set<Claim> steps = new LinkedHashSet<>();
    private final List<TraceEvent> decisive = new ArrayList<>();
    private final StoryFaults faults;

    public StoryBuilder(Dossier part) {
        this.part = part;
        this.facts = new NodeFacts(part);
        this.faults = new StoryFaults(part);
    }

    public StoryFaults faults() {
        return faults;
    }

    public Trace trace() {
        return part.trace();
    }

    public ClusterTimeline timeline() {
        return part.timeline();
    }

    public void add(Claim step) {
        steps.add(step);
    }

    /** The steps so far. */
    public Claims steps() {
        return new Claims(List.copyOf(steps));
    }

    /** Adds the step that a node noted this fact. */
    public void state(Noted noted) {
        add(EventClaim.Stated.of(noted));
    }

    /** Adds the last few facts of a node up to a moment as steps, and returns them. */
    public List<Noted> stateLastFacts(NodeId node, long untilNanos) {
        List<Noted> ofNode = facts.upTo(untilNanos)
                .filter(noted -> noted.node().equals(node))
                .toList();
        List<Noted> latest = last(ofNode, FACTS_AT_MOST);
        latest.forEach(this::state);
        return latest;
    }

    /**
     * Marks an event as decisive, so that {@link #end} adds the unusual messages that led to it.
     */
    public void goBackFrom(TraceEvent event) {
        decisive.add(event);
    }

    /** The moment of the latest step so far, or {@code atLeastNanos} if that is later. */
    public long latestNanos(long atLeastNanos) {
        return steps.stream().mapToLong(Claim::atNanos).reduce(atLeastNanos, Math::max);
    }

    /** The nodes that the story is about. A story about transactions covers all shards. */
    public List<NodeId> nodes() {
        return trace().shards().all().stream()
                .flatMap(shard -> shard.nodes().stream())
                .toList();
    }

    /** The operations that changed an object and succeeded, in the order of the history. */
    public Stream<Operation> acknowledgedChanges(String key) {
        return part.history().operations().stream()
                .filter(operation -> operation.ok()
                        && !operation.isRead()
                        && operation.command().key().equals(key));
    }

    /** The last inputs that led to an event, the nearest first. */
    public List<TraceEvent.Input> inputsBefore(TraceEvent event) {
        return CausalGraph.causes(trace().events(), List.of(event)).values().stream()
                .flatMap(List::stream)
                .map(Link::input)
                .toList();
    }

    /**
     * Completes the story with decisions and faults, and returns its steps in the order of time,
     * followed by the conclusion if there is one.
     *
     * @param sinceNanos faults that had ended before are left out, unless a step names them
     * @param untilNanos later faults are left out
     */
    public List<Claim> end(long sinceNanos, long untilNanos, @Nullable Claim conclusion) {
        decisions()
                .steps(latestNanos(untilNanos), conclusion instanceof Conclusion.Lost)
                .forEach(this::add);
        steps().all(ConsensusClaim.Decision.class)
                .forEach(decision -> goBackFrom(decision.noted()));
        decisions().rule().ifPresent(this::add);
        new DisturbedCauses(this).tell(decisive);
        steps.addAll(faults.steps(sinceNanos, untilNanos, steps()));
        List<Claim> all = new ArrayList<>(steps);
        all.removeIf(decisions()::covers);
        all.removeAll(MinorFaults.of(new Claims(all)));
        StepOrder.sort(all, trace().events());
        if (conclusion != null) {
            all.add(conclusion);
        }
        return all;
    }

    private WrongDecisions decisions() {
        return new WrongDecisions(facts, steps());
    }

    /** The last {@code count} elements, or all if there are fewer. */
    public static <T> List<T> last(List<T> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }
}
