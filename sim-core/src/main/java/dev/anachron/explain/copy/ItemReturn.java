package dev.anachron.explain.copy;

import dev.anachron.base.Command;
import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.explain.ReplicationClaim.Merged;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Exchange;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Reason;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains how a removed item came back into a set: finds the message from another replica that
 * restored it on the node that had removed it.
 */
final class ItemReturn {
    private final StoryBuilder story;
    private final Operation removal;
    private final Command.Remove remove;
    private final @Nullable NodeId node;
    private final long untilNanos;

    ItemReturn(Operation removal, long untilNanos, StoryBuilder story) {
        this.story = story;
        this.removal = removal;
        this.remove = (Command.Remove) removal.command();
        this.node = removal.servedBy();
        this.untilNanos = untilNanos;
    }

    /** The merge that gave the item back; empty if the trace does not show it. */
    Optional<Merged> find() {
        List<Noted> stores = new ArrayList<>();
        boolean withValues = false;
        for (Noted noted : story.trace().events().noted(Fact.Stored.class)) {
            Fact.Stored.Content content = ((Fact.Stored) noted.fact()).content();
            withValues |= content != null;
            if (content != null
                    && content.key().equals(remove.key())
                    && noted.node().equals(node)
                    && noted.atNanos() <= untilNanos) {
                stores.add(noted);
            }
        }
        return withValues ? byStoredValues(stores) : byMessages();
    }

    /**
     * Finds the merge from the values that the node stored: the first step after the removal in
     * which it held the item again.
     */
    private Optional<Merged> byStoredValues(List<Noted> stores) {
        Map<Version, Value> held = new TreeMap<>();
        boolean hadItem = false;
        boolean removed = false;
        for (int i = 0; i < stores.size(); i++) {
            Noted noted = stores.get(i);
            Fact.Stored stored = (Fact.Stored) noted.fact();
            take(stored, held);
            // Within one step, a node drops versions before it keeps their successors.
            if (i + 1 < stores.size() && stores.get(i + 1).cause() == noted.cause()) {
                continue;
            }
            boolean hasItem = held.values().stream()
                    .anyMatch(value -> Value.items(value).contains(remove.item()));
            if (hasItem && removed) {
                return fromOtherNodes()
                        .filter(copy -> copy.number() == noted.cause()
                                && (holdsItem(copy)
                                        || DescriptionSearch.saysVersion(
                                                copy.message(), stored.version())))
                        .findFirst()
                        .map(copy -> new Merged(
                                noted.atNanos(),
                                copy,
                                remove,
                                stored.holding() == Fact.Stored.Holding.TAKEN));
            }
            removed |= hadItem && !hasItem && noted.atNanos() >= removal.invokedNanos();
            hadItem = hasItem;
        }
        return Optional.empty();
    }

    /** Updates the values that the node holds, by version. */
    private static void take(Fact.Stored stored, Map<Version, Value> held) {
        Fact.Stored.Holding holding = stored.holding();
        Fact.Stored.Content content = stored.content();
        if (holding == Fact.Stored.Holding.TAKEN) {
            held.clear();
        }
        if (holding == Fact.Stored.Holding.DROPPED) {
            held.remove(stored.version());
        } else if (content != null
                && (holding == Fact.Stored.Holding.TAKEN
                        || holding == Fact.Stored.Holding.BESIDE)) {
            held.put(stored.version(), content.value());
        }
    }

    /**
     * Finds the merge for a node that records no values. The item is back once the node sends it
     * again. The cause is the first copy with the item that arrived before then, provided that it
     * is the only one or that the node reported a wrong merge.
     */
    private Optional<Merged> byMessages() {
        long removedNanos = Exchange.of(removal, story.trace()).answeredNanos();
        long resentNanos = story.facts
                .upTo(Sent.class, untilNanos)
                .filter(sent -> sent.atNanos() > removedNanos
                        && sent.from().equals(node)
                        && DescriptionSearch.holdsItem(sent.message(), remove.item()))
                .mapToLong(Sent::atNanos)
                .findFirst()
                .orElse(removedNanos);
        List<Delivered> candidates = copiesWithItem()
                .takeWhile(copy -> copy.atNanos() <= resentNanos)
                .filter(copy -> copy.atNanos() > removedNanos)
                .toList();
        return candidates.stream()
                .findFirst()
                .filter(first -> candidates.size() == 1 || wrongMerge(first).isPresent())
                .filter(first -> hadItem(removedNanos))
                .map(first -> new Merged(first.atNanos(), first, remove, false));
    }

    /**
     * Whether the node had the item before it removed it. A node may acknowledge the removal of an
     * item that it has not heard of.
     */
    private boolean hadItem(long removedNanos) {
        return copiesWithItem()
                        .findFirst()
                        .filter(copy -> copy.atNanos() < removedNanos)
                        .isPresent()
                || story.acknowledgedChanges(remove.key())
                        .anyMatch(operation -> operation.command() instanceof Command.Insert insert
                                && insert.item().equals(remove.item())
                                && operation.precedes(removal)
                                && node != null
                                && node.equals(operation.servedBy()));
    }

    /** The node's own report that merging this copy dropped something; empty if it gave none. */
    Optional<Reason> wrongMerge(Delivered copy) {
        return story.facts
                .refusals(copy.atNanos(), untilNanos)
                .filter(reason -> reason.cause() == copy.number())
                .findFirst();
    }

    private Stream<Delivered> copiesWithItem() {
        return fromOtherNodes().filter(this::holdsItem);
    }

    private boolean holdsItem(Delivered message) {
        return DescriptionSearch.holdsItem(message.message(), remove.item());
    }

    private Stream<Delivered> fromOtherNodes() {

        return story.facts
                .upTo(Delivered.class, untilNanos)
                .filter(message -> message.to().equals(node)
                        && !message.from().equals(node)
                        && story.facts.isNode(message.from()));
    }
}
