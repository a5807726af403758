package dev.anachron.check.invariant;

import dev.anachron.base.Counts;
import dev.anachron.base.NodeId;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.invariant.Invariant.Watch;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.trace.BrokenRule;
import dev.anachron.trace.ByFact;
import dev.anachron.trace.FactContradictions;
import dev.anachron.trace.LogState;
import dev.anachron.trace.LogStates;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks all safety properties of a replicated log at once, event by event, during a run or after
 * it.
 */
public final class Guard {
    /** The properties that are checked together; all others are checked alone. */
    static final List<Invariant> INVARIANTS = List.of(
            new Agreement(),
            new ElectionSafety(),
            new Integrity(),
            new LeaderAppendOnly(),
            new LeaderCompleteness(),
            new LogMatching(),
            new StateMachineSafety());

    public static final List<Promise> PROMISES =
            INVARIANTS.stream().map(invariant -> invariant.promise).toList();

    private final List<Property> properties;
    private final LogStates states;

    /** A property that was broken, with the verdict. */
    public record Breach(Promise promise, Verdict verdict) {}

    /**
     * By kind of fact, the properties that watch it. Transient fields are ignored when an
     * exhaustive search compares two states.
     */
    private final transient ByFact<Property[]> watching = new ByFact<>();

    private final transient Function<Fact, Property[]> findWatchers = this::watchers;

    private final transient FactContradictions contradictions = new FactContradictions();

    /** A guard of all properties. */
    public Guard() {
        this(PROMISES);
    }

    /** A guard of those properties that are among these promises. */
    public Guard(Collection<? extends Subject> promises) {
        this(
                INVARIANTS.stream()
                        .filter(invariant -> promises.contains(invariant.promise))
                        .toList(),
                new LogStates(true));
    }

    Guard(List<Invariant> invariants, LogStates states) {
        this.properties = invariants.stream().map(Property::new).toList();
        this.states = states;
    }

    /** Whether the event matters to any of the properties. */
    public static boolean concerns(Insight event) {
        return event instanceof Noted noted
                && INVARIANTS.stream()
                        .filter(invariant ->
                                invariant.watched.contains(noted.fact().getClass()))
                        .anyMatch(invariant -> invariant.concerns(noted.fact()));
    }

    /**
     * Checks the next event. Returns the first property that it breaks, or null. A broken one is
     * not checked again.
     */
    public @Nullable Breach see(Insight event) {
        Breach first = null;
        if (event instanceof Noted noted) {
            LogState before = states.of(noted.node());
            contradictions.see(noted, before);
            for (Property property : watching.of(noted.fact(), findWatchers)) {
                if (property.broken == null && property.isBrokenBy(noted, before)) {
                    Breach breach = breach(property);
                    first = first == null ? breach : first;
                }
            }
        }
        states.take(event);
        return first;
    }

    /** Treats the nodes as Byzantine from now on. */
    public void turnedByzantine(List<NodeId> nodes) {
        properties.forEach(property -> nodes.forEach(property.watch::turnedByzantine));
    }

    /**
     * A property is undecided if it only seems broken in a log whose facts contradict each other.
     */
    private Breach breach(Property property) {
        Verdict verdict = property.verdict();
        BrokenRule contradiction = contradictions.of(verdict.evidence().stream()
                .flatMap(piece -> piece.parties().stream())
                .toList());
        // A gap in a log both contradicts the facts and breaks the property, so its verdict stays.
        boolean isSameFact = contradiction != null
                && verdict.evidence().stream()
                        .map(Evidence::noted)
                        .toList()
                        .equals(contradiction.facts());
        if (contradiction == null || !(isSameFact || property.invariant.readsLogs())) {
            return new Breach(property.invariant.promise, verdict);
        }
        property.broken = isSameFact ? verdict : StepRuleChecker.undecided(contradiction);
        return new Breach(Promise.CONSISTENT_FACTS, StepRuleChecker.verdict(contradiction));
    }

    private Property[] watchers(Fact fact) {
        List<Property> watchers = new ArrayList<>(properties);
        watchers.removeIf(property -> !property.invariant.watched.contains(fact.getClass()));
        return watchers.toArray(new Property[0]);
    }

    /** Whether the guard has seen a fact that could have broken this property. */
    public boolean hasTested(Subject promise) {
        return properties.stream()
                .anyMatch(property -> property.facts > 0 && property.invariant.promise == promise);
    }

    boolean areAllBroken() {
        return properties.stream().allMatch(property -> property.broken != null);
    }

    /** The verdicts so far. */
    Map<Promise, Verdict> verdicts() {
        Map<Promise, Verdict> verdicts = new LinkedHashMap<>();
        properties.forEach(
                property -> verdicts.put(property.invariant.promise, property.verdict()));
        return verdicts;
    }

    /** A property and its state, until it is broken. */
    private static final class Property {
        private final Invariant invariant;
        private final Watch watch;
        private @Nullable Verdict broken;

        /**
         * The number of facts that tested the property. It decides no breach, so a search does not
         * compare it.
         */
        private transient long facts;

        Property(Invariant invariant) {
            this.invariant = invariant;
            this.watch = invariant.watch();
        }

        boolean isBrokenBy(Noted noted, LogState before) {
            if (invariant.concerns(noted.fact())) {
                facts += 1 + noted.omitted();
            }
            broken = watch.see(noted, before);
            return broken != null;
        }

        Verdict verdict() {
            if (broken != null) {
                return broken;
            }
            return facts == 0
                    ? Verdict.untested("Nothing to judge: " + invariant.nothingToSee + ".")
                    : Verdict.valid("Held throughout; " + Counts.of(facts, "node report")
                            + (facts == 1 ? " was" : " were") + " checked.");
        }
    }
}
