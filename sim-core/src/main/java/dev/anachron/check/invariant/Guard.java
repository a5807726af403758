package dev.anachron.check.invariant;

import dev.anachron.base.NodeId;
import dev.anachron.check.Verdict;
import dev.anachron.check.invariant.Invariant.Watch;
import dev.anachron.spi.Fact;
import dev.anachron.trace.ByFact;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks all safety properties of a replicated log at once, event by event, for programs that run a
 * simulation step by step.
 */
public final class Guard {
    /** The names of the properties. */
    public static final List<String> PROMISES =
            Invariants.TOGETHER.stream().map(Invariant::name).toList();

    private final Map<Invariant, Watch> watches = new LinkedHashMap<>();
    private final SortedMap<NodeId, Replica> replicas = new TreeMap<>();

    /** A property that was broken, with the verdict. */
    public record Breach(String promise, Verdict verdict) {}

    /** Follows from the watches, so it is no part of the state that a search compares. */
    private final transient ByFact<List<Map.Entry<Invariant, Watch>>> watching = new ByFact<>();

    private final transient Set<String> tested = new LinkedHashSet<>();

    /** A guard of all properties. */
    public Guard() {
        this(PROMISES);
    }

    /** A guard of those properties that are among these promises. */
    public Guard(Collection<String> promises) {
        Invariants.TOGETHER.stream()
                .filter(one -> promises.contains(one.name()))
                .forEach(one -> watches.put(one, one.watch()));
    }

    /** Whether the event matters to any of the properties. */
    public static boolean concerns(Insight event) {
        return event instanceof Noted noted
                && Invariants.TOGETHER.stream()
                        .filter(one -> one.watched().contains(noted.fact().getClass()))
                        .anyMatch(one -> one.concerns(noted.fact()));
    }

    /** Checks the next event. Returns the first property that it breaks, or null. */
    public @Nullable Breach see(Insight event) {
        if (event instanceof Noted noted) {
            Replica replica = replica(noted.node());
            Breach breach = see(noted, replica);
            replica.take(noted);
            return breach;
        }
        if (event instanceof ProcessChanged changed) {
            replica(changed.node()).take(changed);
        }
        return null;
    }

    private @Nullable Breach see(Noted noted, Replica replica) {
        Breach first = null;
        for (Map.Entry<Invariant, Watch> watch : watching.of(noted.fact(), this::watchers)) {
            if (tested.size() < watches.size() && watch.getKey().concerns(noted.fact())) {
                tested.add(watch.getKey().name());
            }
            Verdict verdict = watch.getValue().see(noted, replica);
            if (verdict != null && first == null) {
                first = new Breach(watch.getKey().name(), verdict);
            }
        }
        return first;
    }

    private List<Map.Entry<Invariant, Watch>> watchers(Fact fact) {
        return watches.entrySet().stream()
                .filter(watch -> watch.getKey().watched().contains(fact.getClass()))
                .toList();
    }

    /** Whether it has seen a fact that could have broken this property. */
    public boolean hasTested(String promise) {
        return tested.contains(promise);
    }

    private Replica replica(NodeId node) {
        return replicas.computeIfAbsent(node, unused -> new Replica());
    }
}
