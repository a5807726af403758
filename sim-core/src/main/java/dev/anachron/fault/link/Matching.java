package dev.anachron.fault.link;

import dev.anachron.base.Counts;
import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.Enumerations;
import dev.anachron.base.NodeId;
import dev.anachron.fault.FaultWords;
import dev.anachron.fault.Filter;
import dev.anachron.fault.Targets;
import dev.anachron.fault.World;
import dev.anachron.network.Envelope;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A {@link Filter} whose targets are resolved to parties. It tests whether a link fault affects a
 * message, and describes the selection in words.
 *
 * @param senders {@code from} as a set, since every message is compared with it
 * @param receivers {@code to} as a set
 */
record Matching(
        Filter filter,
        List<NodeId> from,
        List<NodeId> to,
        Set<NodeId> senders,
        Set<NodeId> receivers) {
    /** Resolves both sides together, since {@code others} on one side depends on the other. */
    static Matching of(Filter filter, World world) {
        List<List<NodeId>> sides =
                Targets.resolveGroups(world, List.of(filter.from(), filter.to()));
        List<NodeId> from = sides.get(0);
        List<NodeId> to = sides.get(1);
        return new Matching(filter, from, to, new LinkedHashSet<>(from), new LinkedHashSet<>(to));
    }

    /** Whether this filter may match messages from one party to another. */
    boolean matches(NodeId sender, NodeId receiver) {
        return senders.contains(sender.owner()) && receivers.contains(receiver.owner());
    }

    /** Whether this filter matches every message from one party to another. */
    boolean matchesAll(NodeId sender, NodeId receiver) {
        return matches(sender, receiver)
                && filter.number() == null
                && filter.types().isEmpty()
                && filter.term() == null
                && filter.key() == null;
    }

    boolean matches(Envelope envelope) {
        return matches(envelope.from(), envelope.to())
                && (filter.number() == null || filter.number() == envelope.id())
                && !filter.except().contains(envelope.id())
                && (filter.types().isEmpty()
                        || filter.types().contains(envelope.message().type()))
                && (filter.term() == null
                        || DescriptionSearch.saysNumber(envelope.message(), "term", filter.term()))
                && (filter.key() == null
                        || DescriptionSearch.saysKey(envelope.message(), filter.key()));
    }

    List<NodeId> parties() {
        return Stream.concat(from.stream(), to.stream()).distinct().toList();
    }

    /** {@code of AppendEntries with term=3 from n1 to n2}. */
    String text(World world) {
        String types = String.join(" and ", filter.types());
        String number = filter.number() == null ? "" : "of number " + filter.number() + " ";
        return number
                + (types.isEmpty() ? "" : "of " + types + " ")
                + withConditions(linksText(world));
    }

    /**
     * The filter within a sentence: {@code of type AppendEntries with term=3 from n1 to n2 and n3}.
     * A side that includes all parties is left out.
     */
    String inWords(World world) {
        String types = String.join(" and ", filter.types());
        String number = filter.number() == null ? "" : "with number " + filter.number() + " ";
        return (types.isEmpty() ? "" : "of type " + types + " ")
                + number
                + withConditions(linksInWords(world, Matching::listed));
    }

    /** {@code messages of type Append in term 3 to n2}. */
    String label(World world) {
        return (filter.number() == null ? "messages" : "message " + filter.number())
                + (filter.types().isEmpty() ? "" : " of type " + Enumerations.all(filter.types()))
                + (filter.term() == null ? "" : " in term " + filter.term())
                + (filter.key() == null ? "" : " about " + filter.key())
                + (isEverywhere(world) ? "" : " " + linksInWords(world, FaultWords::parties))
                + (filter.except().isEmpty()
                        ? ""
                        : " (with " + Counts.of(filter.except().size(), "exception") + ")");
    }

    private boolean isEverywhere(World world) {
        return from.size() == world.parties().size() && to.size() == from.size();
    }

    /** The filter's term and key, then the links, and then the exceptions. */
    private String withConditions(String links) {
        String exceptions =
                filter.except().stream().map(String::valueOf).collect(Collectors.joining(", "));
        return (filter.term() == null ? "" : "with term=" + filter.term() + " ")
                + (filter.key() == null ? "" : "about " + filter.key() + " ")
                + links
                + (exceptions.isEmpty() ? "" : " except number " + exceptions);
    }

    private String linksText(World world) {
        if (isEverywhere(world)) {
            return "on every link";
        }
        return from.equals(to)
                ? "among " + Targets.text(from)
                : "from " + Targets.text(from) + " to " + Targets.text(to);
    }

    private String linksInWords(World world, Function<List<NodeId>, String> names) {
        boolean fromAll = from.size() == world.parties().size();
        boolean toAll = to.size() == world.parties().size();
        if (isEverywhere(world)) {
            return "on every link";
        } else if (from.equals(to)) {
            return (from.size() == 2 ? "between " : "among ") + names.apply(from);
        } else if (toAll) {
            return "from " + names.apply(from);
        }
        return (fromAll ? "" : "from " + names.apply(from) + " ") + "to " + names.apply(to);
    }

    private static String listed(List<NodeId> parties) {
        return parties.isEmpty() ? Targets.text(parties) : FaultWords.parties(parties);
    }
}
