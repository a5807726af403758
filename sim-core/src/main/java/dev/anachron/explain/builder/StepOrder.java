package dev.anachron.explain.builder;

import dev.anachron.explain.Claim;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.ConsensusClaim.Decision;
import dev.anachron.explain.ConsensusClaim.Miscounted;
import dev.anachron.explain.ConsensusClaim.Reported;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.trace.Events;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the steps of a story by time. Steps of the same instant follow the order of the trace, so
 * that a cause comes before its effects.
 */
final class StepOrder {
    private StepOrder() {}

    static void sort(List<Claim> steps, Events events) {
        steps.sort(Comparator.comparingLong(Claim::atNanos).thenComparingInt(StepOrder::rank));
        // Steps with a place in the trace are reordered among themselves; the others stay.
        Map<Claim, Long> places = places(steps, events);
        List<Claim> placed = steps.stream()
                .filter(places::containsKey)
                .sorted(Comparator.comparingLong(step -> places.getOrDefault(step, 0L)))
                .toList();
        int next = 0;
        for (int i = 0; i < steps.size(); i++) {
            if (places.containsKey(steps.get(i))) {
                steps.set(i, placed.get(next++));
            }
        }
    }

    /**
     * For steps that share an instant, their places in the trace. Facts and deliveries get even
     * places, other events the odd ones between.
     */
    private static Map<Claim, Long> places(List<Claim> steps, Events events) {
        SortedMap<Long, List<Claim>> tied = steps.stream()
                .filter(step -> event(step) != null)
                .collect(Collectors.groupingBy(Claim::atNanos, TreeMap::new, Collectors.toList()));
        tied.values().removeIf(tie -> tie.size() < 2);
        boolean needsMessages = tied.values().stream()
                .flatMap(List::stream)
                .anyMatch(step -> event(step) instanceof Delivered);
        Iterable<? extends TraceEvent> needed = needsMessages ? events : events.insights();
        Map<Claim, Long> places = new LinkedHashMap<>();
        long place = 0;
        for (TraceEvent event : needed) {
            if (tied.isEmpty() || event.atNanos() > tied.lastKey()) {
                break;
            }
            // A fault and the changes of processes that it makes share a place, so that their ranks
            // decide.
            boolean hasOwnPlace = event instanceof Noted || event instanceof Delivered;
            place += hasOwnPlace ? 2 : 0;
            for (Claim step : tied.getOrDefault(event.atNanos(), List.of())) {
                if (isSame(event, event(step))) {
                    places.putIfAbsent(step, hasOwnPlace ? place : place + 1);
                }
            }
        }
        return places;
    }

    private static boolean isSame(TraceEvent event, @Nullable TraceEvent ofStep) {
        return (event instanceof ProcessChanged change
                        && ofStep instanceof ProcessChanged stepChange)
                ? change.node().equals(stepChange.node())
                        && change.change() == stepChange.change()
                        && change.fault() == stepChange.fault()
                : event.equals(ofStep);
    }

    /**
     * The order within an instant: faults, changes of processes, disturbed messages, decisions, and
     * the rest.
     */
    private static int rank(Claim claim) {
        return switch (claim) {
            case EventClaim.Fault _, EventClaim.Clock _ -> 0;
            case EventClaim.Processes processes ->
                processes.change() == ProcessChanged.Change.REFUSED ? 2 : 1;
            case EventClaim.Disturbed _, EventClaim.Outdated _ -> 2;
            case ConsensusClaim _ -> 3;
            default -> 4;
        };
    }

    private static @Nullable TraceEvent event(Claim step) {
        return switch (step) {
            case Miscounted wrong -> wrong.reply();
            case Reported reported -> reported.reply();
            case Decision decision -> decision.noted();
            case EventClaim.Disturbed disturbed -> disturbed.message();
            case EventClaim.Fault fault -> fault.event();
            case EventClaim.Processes processes ->
                new ProcessChanged(
                        processes.atNanos(),
                        processes.nodes().getFirst(),
                        processes.change(),
                        null,
                        processes.fault());
            case ReplicationClaim.Made made -> made.noted();
            case EventClaim.Stated stated -> stated.noted();
            default -> null;
        };
    }
}
