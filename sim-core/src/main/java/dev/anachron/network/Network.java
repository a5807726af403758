package dev.anachron.network;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Shards;
import dev.anachron.base.SimTime;

import java.util.ArrayList;
import java.util.List;

/**
 * Creates the links, and passes each message through the installed {@link LinkRule}s. It only
 * decides: a {@link Carrier} in the engine acts on that.
 */
public final class Network {
    private final Topology topology;
    private final RandomStream random;
    private final List<Installed> rules = new ArrayList<>();

    private record Installed(LinkRule rule, int owner, boolean normal, long sinceNanos) {}

    /** Executes the effects of rules on messages. */
    public interface Carrier {
        /**
         * A rule affected a message. The message continues, unless it was dropped or held.
         *
         * @param owner the number that was given with the rule
         */
        void onDecision(Flight flight, DeliveryDecision decision, LinkRule by, int owner);

        /** The message has passed all rules. */
        void onPassed(Flight flight);
    }

    public Network(Topology topology, RandomStream random) {
        this.topology = topology;
        this.random = random;
    }

    /**
     * Installs a rule after the present ones, unless it comes first.
     *
     * @param owner the number of the fault that installs it, which the carrier gets with each of
     *     its decisions
     */
    public void install(LinkRule rule, int owner) {
        install(rule, owner, false, 0);
    }

    /** @param normal whether its delays are part of the time that the network normally needs */
    public void install(LinkRule rule, int owner, boolean normal, long nowNanos) {
        rules.add(
                rule.comesFirst() ? 0 : rules.size(), new Installed(rule, owner, normal, nowNanos));
    }

    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    public void remove(LinkRule rule) {
        rules.removeIf(installed -> installed.rule == rule);
    }

    /**
     * Creates a new link from one party to another. Callers must keep it, since a FIFO link
     * remembers its last arrival.
     */
    public Link link(NodeId from, NodeId to) {
        Topology.Link name = new Topology.Link(from.owner(), to.owner());
        return new Link(
                topology.latency(name),
                topology.types(name),
                random.child(name.toString()),
                topology.fifo());
    }

    /** Whether there is any rule. */
    public boolean hasRules() {
        return !rules.isEmpty();
    }

    /** Since when no message gets from one party to another; never if some can. */
    public long cutNanos(NodeId from, NodeId to) {
        long nanos = SimTime.NEVER;
        for (Installed installed : rules) {
            if (installed.sinceNanos < nanos && installed.rule.cuts(from, to)) {
                nanos = installed.sinceNanos;
            }
        }
        return nanos;
    }

    /** The pairs of nodes in one shard whose link is now cut in at least one direction. */
    public List<List<NodeId>> cutLinks(Shards shards) {
        List<List<NodeId>> cut = new ArrayList<>();
        for (Installed installed : rules) {
            for (Shards.Shard shard : shards.all()) {
                List<NodeId> nodes = shard.nodes();
                for (int i = 0; i < nodes.size(); i++) {
                    NodeId node = nodes.get(i);
                    for (NodeId later : nodes.subList(i + 1, nodes.size())) {
                        if (installed.rule.cuts(node, later) || installed.rule.cuts(later, node)) {
                            cut.add(List.of(node, later));
                        }
                    }
                }
            }
        }
        return cut;
    }

    /** The owners of the rules that cut the link between two parties in either direction. */
    public List<Integer> cutters(NodeId one, NodeId other) {
        return rules.stream()
                .filter(installed ->
                        installed.rule.cuts(one, other) || installed.rule.cuts(other, one))
                .map(Installed::owner)
                .toList();
    }

    /** Sends a message through all rules. */
    public void pass(Flight flight, Carrier carrier) {
        pass(flight, 0, carrier);
    }

    /** Sends a message that this rule had held through those that come after it. */
    public void resume(Flight flight, LinkRule heldBy, Carrier carrier) {
        pass(flight, placeOf(heldBy) + 1, carrier);
    }

    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    private int placeOf(LinkRule rule) {
        for (int i = 0; i < rules.size(); i++) {
            if (rules.get(i).rule == rule) {
                return i;
            }
        }
        throw new IllegalStateException("this rule is not installed");
    }

    /** Passes a message through the rules from this index on. A copy follows its original. */
    private void pass(Flight sent, int place, Carrier carrier) {
        Flight flight = sent;
        boolean spared = false;
        for (int i = place; i < rules.size(); i++) {
            Installed installed = rules.get(i);
            // A rule is asked even about a spared message, so that sparing does not shift the
            // rule's random numbers.
            DeliveryDecision decision = installed.rule.decide(flight.envelope().betweenOwners());
            if (decision == null || spared) {
                continue;
            }
            carrier.onDecision(flight, decision, installed.rule, installed.owner);
            switch (decision) {
                case DeliveryDecision.Drop _, DeliveryDecision.Hold _ -> {
                    return;
                }
                case DeliveryDecision.Delay delay ->
                    flight = flight.delayed(delay, installed.normal);
                case DeliveryDecision.Spare spare -> {
                    flight = flight.spared(spare);
                    spared = true;
                }
                case DeliveryDecision.Alter alter -> flight = flight.altered(alter);
                case DeliveryDecision.Duplicate duplicate -> {
                    if (!duplicate.isHeld()) {
                        pass(flight, i + 1, carrier);
                        flight = flight.copied(duplicate.laterNanos());
                    }
                }
            }
        }
        carrier.onPassed(flight);
    }
}
