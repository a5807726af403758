package dev.anachron.scenario;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Filter;
import dev.anachron.fault.Targets;
import dev.anachron.fault.link.Delay;
import dev.anachron.fault.link.LinkFault;
import dev.anachron.network.Topology.Link;
import dev.anachron.scenario.Setup.PlannedFault;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The {@code delay} faults that last the whole run. They describe the network, so they count as
 * distance. A role or a random target can be any node, so it counts for all of them.
 */
public final class LastingDelays {
    /** The type of a message that no fault names. */
    public static final String ANY_TYPE = "";

    private record Delayed(Set<NodeId> from, Set<NodeId> to, List<String> types, long nanos) {}

    private final Setup setup;
    private final List<Delayed> delays = new ArrayList<>();

    public LastingDelays(Setup setup) {
        this.setup = setup;
        for (PlannedFault planned : setup.faults()) {
            if (planned.isLastingDelay()
                    && planned.fault() instanceof LinkFault(Filter filter, Delay delay)
                    && filter.key() == null
                    && filter.term() == null
                    && filter.number() == null) {
                delays.add(new Delayed(
                        parties(filter.from(), filter.to()),
                        parties(filter.to(), filter.from()),
                        filter.types(),
                        delay.by().typicalNanos()));
            }
        }
    }

    public boolean isEmpty() {
        return delays.isEmpty();
    }

    /** The typical time that the delays add to a message of this type. */
    public long nanos(Link link, String type) {
        long nanos = 0;
        for (Delayed delay : delays) {
            if (delay.from.contains(link.from())
                    && delay.to.contains(link.to())
                    && (delay.types.isEmpty() || delay.types.contains(type))) {
                nanos = SimTime.plus(nanos, delay.nanos);
            }
        }
        return nanos;
    }

    /** The types of messages that a delay names. */
    public Stream<String> types() {
        return delays.stream().flatMap(delay -> delay.types.stream());
    }

    /** A value that is equal for parties whose messages the delays treat alike. */
    public List<Boolean> treatmentOf(NodeId party) {
        return delays.stream()
                .flatMap(delay -> Stream.of(delay.from.contains(party), delay.to.contains(party)))
                .toList();
    }

    private Set<NodeId> parties(List<String> words, List<String> opposite) {
        Set<NodeId> parties = new LinkedHashSet<>();
        for (String word : words) {
            if (word.equals(Targets.CLIENTS)) {
                setup.clients().forEach(plan -> parties.add(plan.settings().id()));
            } else if (word.equals(Targets.OTHERS)) {
                setup.cluster().nodes().stream()
                        .filter(node -> !opposite.contains(node.name()))
                        .forEach(parties::add);
            } else if (Targets.ROLES.contains(Targets.role(word)) && !isName(word)) {
                String shard = Targets.shard(word);
                parties.addAll(
                        shard.isEmpty()
                                ? setup.cluster().nodes()
                                : setup.cluster().shards().named(shard).nodes());
            } else {
                parties.add(new NodeId(word));
            }
        }
        return parties;
    }

    /**
     * Whether a word for a role is the name of a party here, which only {@code follower} can be.
     */
    private boolean isName(String word) {
        return Stream.concat(
                        setup.cluster().nodes().stream(),
                        setup.clients().stream().map(plan -> plan.settings().id()))
                .anyMatch(party -> party.name().equals(word));
    }
}
