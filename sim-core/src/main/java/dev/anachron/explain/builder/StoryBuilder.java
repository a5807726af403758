package dev.anachron.explain.builder;

import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.RollCall;
import dev.anachron.explain.Step;
import dev.anachron.explain.consensus.WrongDecisions;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.trace.CausalGraph;
import dev.anachron.trace.CausalGraph.Link;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Span;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.ClockChanged;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the steps of a story, and ends every story in the same way: it goes back from the decisive events along their
 * causes, adds the faults of that time, and puts all in the order of time.
 */
public final class StoryBuilder {
    /** Of the faults that no step names, only the latest strikes are told. */
    private static final int STRIKES_AT_MOST = 6;

    private static final int CHANGES_AT_MOST = 6;
    private static final int DISTURBED_AT_MOST = 3;
    private static final int FACTS_AT_MOST = 3;

    /** The request, its answer, and one exchange between nodes. */
    private static final int NEAR_CAUSES = 4;

    public final Dossier part;

    private final Set<Claim> steps = new LinkedHashSet<>();
    private final List<TraceEvent> decisive = new ArrayList<>();
    private final Map<Integer, FaultChanged> strikes = new TreeMap<>();

    public StoryBuilder(Dossier part) {
        this.part = part;

        timeline()
                .faults()
                .forEach(strike -> strikes.putIfAbsent(strike.began().fault(), strike.began()));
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
    public Claims told() {
        return new Claims(List.copyOf(steps));
    }

    public void state(Noted noted) {
        add(new Step.Stated(noted.atNanos(), noted));
    }

    /** States the last few facts of a node up to a moment, and returns them. */
    public List<Noted> stateLastFacts(NodeId node, long untilNanos) {
        List<Noted> all = trace().of(Noted.class)
                .filter(noted -> noted.node().equals(node) && noted.atNanos() <= untilNanos)
                .toList();
        List<Noted> facts = last(all, FACTS_AT_MOST);
        facts.forEach(this::state);
        return facts;
    }

    /** The story will say what was unusual about the messages that led to this event. */
    public void goBackFrom(TraceEvent event) {
        decisive.add(event);
    }

    /** The latest moment of the story so far, or a later one. */
    public long latestNanos(long atLeastNanos) {
        return steps.stream().mapToLong(Claim::atNanos).reduce(atLeastNanos, Math::max);
    }

    /** The nodes that the story is about. One about transactions covers all shards. */
    public List<NodeId> nodes() {
        return trace().shards().all().stream()
                .flatMap(shard -> shard.nodes().stream())
                .toList();
    }

    /** The last inputs that led to an event, the nearest first. */
    public List<TraceEvent.Input> inputsBefore(TraceEvent event) {
        return CausalGraph.causes(trace().events(), List.of(event)).values().stream()
                .flatMap(List::stream)
                .map(Link::input)
                .toList();
    }

    /** The strike with this number; null for none. */
    public @Nullable FaultChanged strike(int fault) {
        return strikes.get(fault);
    }

    /**
     * The steps and then the conclusion, if there is one.
     *
     * @param sinceNanos faults that had ended before are left out, unless a step names them
     * @param untilNanos later faults are left out
     */
    public List<Claim> end(long sinceNanos, long untilNanos, @Nullable Claim conclusion) {
        decisions()
                .steps(latestNanos(untilNanos), conclusion instanceof Conclusion.Lost)
                .forEach(this::add);
        told().all(ConsensusClaim.Decision.class).forEach(decision -> goBackFrom(decision.noted()));
        decisions().rule().ifPresent(this::add);
        addDisturbedCauses();
        addFaults(sinceNanos, untilNanos);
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
        return new WrongDecisions(new NodeFacts(part), told());
    }

    private void addDisturbedCauses() {
        Set<Claim> found = new LinkedHashSet<>();
        for (List<Link> links : CausalGraph.causes(trace().events(), decisive).values()) {
            Optional<Claim> outdated = links.stream()
                    .limit(1)
                    .flatMap(link -> outdated(link).stream())
                    .findFirst();
            outdated.or(() -> links.stream()
                            .limit(NEAR_CAUSES)
                            .flatMap(link -> disturbed(link).stream())
                            .findFirst())
                    .ifPresent(found::add);
        }
        Claims kept = new Claims(found.stream().limit(DISTURBED_AT_MOST).toList());
        kept.list().forEach(this::add);
        kept.all(Step.Disturbed.class)
                .flatMap(late -> WakeOrder.of(late.message(), this).overtaker().stream())
                .filter(order -> kept.all(Step.Disturbed.class)
                        .noneMatch(disturbed -> disturbed.message().equals(order.message())))
                .forEach(this::add);
    }

    /** A message names its epoch with the word that the protocol uses in its roles. */
    private Optional<Claim> outdated(Link link) {
        if (link.input() instanceof Delivered message) {
            RoleSpan own = timeline().role(message.to(), message.atNanos() - 1);
            if (own != null) {
                long epoch = DescriptionSearch.number(
                                message.message(), own.role().era())
                        .orElse(own.epoch());
                if (epoch < own.epoch()) {
                    return Optional.of(
                            new Step.Outdated(message.atNanos(), message, own.role(), epoch));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Claim> disturbed(Link link) {
        Sent sent = link.sent();
        if (sent == null || !(link.input() instanceof Delivered message)) {
            return Optional.empty();
        }
        Disturbance disturbance = message.disturbance();
        Span<ProcessChanged> stop = timeline().stop(message.to(), message.arrivedNanos());
        FaultChanged fault = strike(
                disturbance != null
                        ? disturbance.fault()
                        : stop != null ? stop.began().fault() : TraceEvent.NO_FAULT);
        Delivered next = WakeOrder.of(message, this).next().orElse(null);
        return fault != null || next != null
                ? Optional.of(new Step.Disturbed(message.atNanos(), message, sent.atNanos(), next))
                : Optional.empty();
    }

    /** If no fault lasted into the time of the story, the last one before it is told. */
    private void addFaults(long sinceNanos, long untilNanos) {
        List<Span<FaultChanged>> lasting = strikes(sinceNanos, untilNanos);
        Stream.concat(
                        (lasting.isEmpty()
                                        ? last(strikes(0, untilNanos), 1)
                                        : last(lasting, STRIKES_AT_MOST))
                                .stream(),
                        timeline().faults().stream()
                                .filter(strike -> steps.stream()
                                        .anyMatch(step -> names(step, strike.began()))))
                .distinct()
                .toList()
                .forEach(strike -> addFault(strike, untilNanos));
    }

    private static boolean names(Claim step, FaultChanged strike) {
        return (step instanceof Path.Messages some && strike.equals(some.fault()))
                || (step instanceof RollCall call
                        && call.peers().stream().anyMatch(peer -> strike.equals(peer.fault())))
                || (step instanceof ReplicationClaim.Gone gone
                        && gone.event() instanceof ProcessChanged restart
                        && restart.fault() == strike.fault());
    }

    /** The strikes that lasted into this time. Damaged data and a clock that was moved outlast their faults. */
    public List<Span<FaultChanged>> strikes(long sinceNanos, long untilNanos) {
        return timeline().faults().stream()
                .filter(strike -> strike.fromNanos() <= untilNanos
                        && (strike.toNanos() >= sinceNanos
                                || strike.began().description().lies()
                                || strike.began().description().type() == FaultType.CLOCK))
                .toList();
    }

    /** Tells of the clocks whose timers ran at a wrong speed from the start. */
    public void tellDriftingClocks() {
        trace().of(ClockChanged.class)
                .filter(clock -> clock.atNanos() == 0 && clock.monotonic().driftPpb() != 0)
                .limit(FACTS_AT_MOST)
                .forEach(clock -> add(new Step.Clock(0, clock)));
    }

    /** A fault without sentences of its own is told by what it did to processes. */
    private void addFault(Span<FaultChanged> strike, long untilNanos) {
        boolean began = addSentence(strike.began());
        if (strike.toNanos() <= untilNanos
                && strike.ended() instanceof FaultChanged end
                && addSentence(end)
                && end.description().type() != FaultType.DISK) {
            return;
        }
        Map<List<Object>, List<ProcessChanged>> together = trace().of(ProcessChanged.class)
                .filter(change ->
                        change.fault() == strike.began().fault() && change.atNanos() <= untilNanos)
                .filter(change -> !began
                        || change.change() != ProcessChanged.Change.CRASHED
                        || change.atNanos() > strike.fromNanos())
                .collect(Collectors.groupingBy(
                        change -> List.of(change.atNanos(), change.change()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        for (List<ProcessChanged> changes : last(List.copyOf(together.values()), CHANGES_AT_MOST)) {
            ProcessChanged first = changes.getFirst();
            add(new Step.Processes(
                    first.atNanos(),
                    first.change(),
                    changes.stream().map(ProcessChanged::node).toList(),
                    first.fault()));
        }
    }

    private boolean addSentence(FaultChanged event) {
        boolean hasOne = !event.description().sentence().isEmpty();
        if (hasOne) {
            add(new Step.Fault(event.atNanos(), event));
        }
        return hasOne;
    }

    public static <T> List<T> last(List<T> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }
}
