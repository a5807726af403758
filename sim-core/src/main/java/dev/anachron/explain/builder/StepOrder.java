package dev.anachron.explain.builder;

import dev.anachron.explain.Claim;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.ConsensusClaim.Decision;
import dev.anachron.explain.ConsensusClaim.Miscounted;
import dev.anachron.explain.ConsensusClaim.Reported;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.Step;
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

/** Puts steps in the order of time. Within an instant, a cause comes before its effects. */
final class StepOrder {
    private StepOrder() {}

    static void sort(List<Claim> steps, Events events) {
        steps.sort(Comparator.comparingLong(Claim::atNanos).thenComparingInt(StepOrder::rank));
        // The steps whose events are known take each other's places in the order of the trace.
        Map<Claim, Long> places = places(steps, events);
        List<Claim> known = steps.stream()
                .filter(places::containsKey)
                .sorted(Comparator.comparingLong(step -> places.getOrDefault(step, 0L)))
                .toList();
        int next = 0;
        for (int i = 0; i < steps.size(); i++) {
            if (places.containsKey(steps.get(i))) {
                steps.set(i, known.get(next++));
            }
        }
    }

    /** For steps that share their instant, the number of facts and deliveries up to their events. */
    private static Map<Claim, Long> places(List<Claim> steps, Events events) {
        SortedMap<Long, List<Claim>> tied = steps.stream()
                .filter(step -> event(step) != null)
                .collect(Collectors.groupingBy(Claim::atNanos, TreeMap::new, Collectors.toList()));
        tied.values().removeIf(some -> some.size() < 2);
        boolean messages = tied.values().stream()
                .flatMap(List::stream)
                .anyMatch(step -> event(step) instanceof Delivered);
        Iterable<? extends TraceEvent> needed = messages ? events : events.insights();
        Map<Claim, Long> places = new LinkedHashMap<>();
        long place = 0;
        for (TraceEvent event : needed) {
            if (tied.isEmpty() || event.atNanos() > tied.lastKey()) {
                break;
            }
            // A fault and the changes of processes that it makes share a place, so that their ranks
            // decide.
            boolean counts = event instanceof Noted || event instanceof Delivered;
            place += counts ? 2 : 0;
            for (Claim step : tied.getOrDefault(event.atNanos(), List.of())) {
                if (is(event, event(step))) {
                    places.putIfAbsent(step, counts ? place : place + 1);
                }
            }
        }
        return places;
    }

    private static boolean is(TraceEvent event, @Nullable TraceEvent told) {
        return (event instanceof ProcessChanged one && told instanceof ProcessChanged other)
                ? one.node().equals(other.node())
                        && one.change() == other.change()
                        && one.fault() == other.fault()
                : event.equals(told);
    }

    private static int rank(Claim claim) {
        if (claim instanceof Step.Fault || claim instanceof Step.Clock) {
            return 0;
        } else if (claim instanceof Step.Processes some) {
            return some.change() == ProcessChanged.Change.REFUSED ? 2 : 1;
        } else if (claim instanceof Step.Disturbed || claim instanceof Step.Outdated) {
            return 2;
        }
        return claim instanceof ConsensusClaim ? 3 : 4;
    }

    private static @Nullable TraceEvent event(Claim step) {
        if (step instanceof Miscounted wrong) {
            return wrong.reply();
        } else if (step instanceof Reported reported) {
            return reported.reply();
        } else if (step instanceof Decision decision) {
            return decision.noted();
        } else if (step instanceof Step.Disturbed disturbed) {
            return disturbed.message();
        } else if (step instanceof Step.Fault fault) {
            return fault.event();
        } else if (step instanceof Step.Processes some) {
            return new ProcessChanged(
                    some.atNanos(), some.nodes().getFirst(), some.change(), null, some.fault());
        } else if (step instanceof ReplicationClaim.Made made) {
            return made.noted();
        }
        return step instanceof Step.Stated stated ? stated.noted() : null;
    }
}
