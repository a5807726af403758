package dev.anachron.search.explore;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.load.yaml.Quantities;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Records when each message was sent and arrived, and writes these latencies as YAML, so that a
 * scenario can replay a counterexample.
 */
final class Flights {
    private static final String NEVER = "never";

    /** A message, with its latency as far as it is known. */
    private record Flight(int envelope, long sentNanos, long latencyNanos) {}

    private final SortedMap<String, List<Flight>> links = new TreeMap<>();

    /** A copy to which other events can be added. */
    Flights copy() {
        Flights copy = new Flights();
        links.forEach((link, flights) -> copy.links.put(link, new ArrayList<>(flights)));
        return copy;
    }

    void sent(NodeId from, NodeId to, int envelope, long atNanos) {
        links.computeIfAbsent(from + "->" + to, _ -> new ArrayList<>())
                .add(new Flight(envelope, atNanos, SimTime.NEVER));
    }

    /** The first of these messages that has not arrived arrives now. */
    void arrived(NodeId from, NodeId to, int envelope, long atNanos) {
        List<Flight> flights = links.getOrDefault(from + "->" + to, List.of());
        for (int i = 0; i < flights.size(); i++) {
            Flight flight = flights.get(i);
            if (flight.envelope == envelope && flight.latencyNanos == SimTime.NEVER) {
                flights.set(i, new Flight(envelope, flight.sentNanos, atNanos - flight.sentNanos));
                return;
            }
        }
        throw new IllegalStateException("nothing arrives from " + from + " at " + to);
    }

    /** The YAML for {@code links}. Messages without a latency never arrive. */
    String yaml() {
        return links.entrySet().stream()
                .filter(link -> link.getValue().stream()
                        .anyMatch(flight -> flight.latencyNanos != SimTime.NEVER))
                .map(link -> link.getKey() + ": { in-turn: " + turns(link.getValue()) + " }")
                .collect(Collectors.joining(", ", "{ ", " }"));
    }

    private static String turns(List<Flight> flights) {
        List<String> turns = flights.stream()
                .map(flight -> flight.latencyNanos == SimTime.NEVER
                        ? NEVER
                        : Quantities.durationText(flight.latencyNanos))
                .collect(Collectors.toCollection(ArrayList::new));
        while (turns.getLast().equals(NEVER)) {
            turns.removeLast();
        }
        turns.add(NEVER);
        return turns.toString();
    }
}
