package dev.anachron.scenario;

import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.network.Topology;
import dev.anachron.network.Topology.Link;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The typical round trips between the parties of a set-up, with its {@link LastingDelays}. Each way
 * takes as long as its slowest type of message. A link that never delivers has no distance, since
 * no timeout can fit it.
 */
public final class Distances {
    private final Topology topology;
    private final LastingDelays delays;

    /** The types of messages that may take longer than others. */
    private final Set<String> types = new TreeSet<>();

    /** The parties that have a link with a latency of its own. */
    private final Set<NodeId> linked = new LinkedHashSet<>();

    private final Map<String, Long> typicalNanos = new TreeMap<>();

    /** @param counts whether the own latency of a type of message counts */
    public Distances(Setup setup, Predicate<String> counts) {
        this.topology = setup.network().topology();
        this.delays = new LastingDelays(setup);
        types.addAll(topology.types().keySet());
        topology.linkTypes().values().forEach(own -> types.addAll(own.keySet()));
        delays.types().forEach(types::add);
        types.removeIf(counts.negate());
        types.add(LastingDelays.ANY_TYPE);
        Stream.concat(topology.links().keySet().stream(), topology.linkTypes().keySet().stream())
                .forEach(link -> {
                    linked.add(link.from());
                    linked.add(link.to());
                });
    }

    /** The longest round trip from a party of the first list to one of the second. */
    public long farthestNanos(List<NodeId> from, List<NodeId> to) {
        return toNearestNanos(from, to.size(), to);
    }

    /**
     * The longest time that any of these parties needs to hear from its nearest {@code count} among
     * the others. A party that is one of them hears itself at once.
     */
    public long toNearestNanos(List<NodeId> from, int count, List<NodeId> others) {
        if (typicalNanos(topology.standard()) == SimTime.NEVER) {
            return 0; // such a network has a script for each message, as in a finding of explore
        }
        Set<NodeId> targets = new LinkedHashSet<>(others);
        // Parties without links of their own are alike, and there may be many thousands.
        Set<List<Object>> kinds = new LinkedHashSet<>();
        return from.stream()
                .filter(party -> linked.contains(party)
                        || kinds.add(List.of(targets.contains(party), delays.treatmentOf(party))))
                .flatMapToLong(party -> roundTrips(party, others).sorted().limit(count))
                .filter(nanos -> nanos != SimTime.NEVER)
                .reduce(0, Math::max);
    }

    private LongStream roundTrips(NodeId party, List<NodeId> others) {
        return others.stream()
                .mapToLong(other -> other.equals(party)
                        ? 0
                        : SimTime.plus(
                                oneWayNanos(new Link(party, other)),
                                oneWayNanos(new Link(other, party))));
    }

    private long oneWayNanos(Link link) {
        long slowest = 0;
        for (String type : types) {
            Latency latency = topology.types(link).getOrDefault(type, topology.latency(link));
            slowest = Math.max(
                    slowest, SimTime.plus(typicalNanos(latency), delays.nanos(link, type)));
        }
        return slowest;
    }

    private long typicalNanos(Latency latency) {
        return typicalNanos.computeIfAbsent(latency.text(), _ -> latency.typicalNanos());
    }
}
