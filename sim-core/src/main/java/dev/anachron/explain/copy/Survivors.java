package dev.anachron.explain.copy;

import dev.anachron.base.Command;
import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import dev.anachron.check.Change;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Copies;
import dev.anachron.explain.evidence.Exchange;
import dev.anachron.explain.evidence.VersionPresence;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Explains why a read still returned a deleted value or removed item, although its replicas had the
 * removal: a concurrent change survived it. For example, one node removes an item while another
 * adds it again.
 */
final class Survivors {
    /** Limits the search, since each candidate costs several passes through the trace. */
    private static final int CANDIDATES_AT_MOST = 8;

    private final StoryBuilder story;
    private final Operation read;
    private final Exchange exchange;
    private final Copies copies;
    private final VersionPresence removal;
    private final Noted removalFact;

    private Survivors(
            StoryBuilder story,
            Operation read,
            Exchange exchange,
            Copies copies,
            Noted removalFact) {
        this.story = story;
        this.read = read;
        this.exchange = exchange;
        this.copies = copies;
        this.removal = (VersionPresence) copies.presence();
        this.removalFact = removalFact;
    }

    /**
     * Tells of a change that survived a deletion or removal, and that a read returned; returns
     * whether there is one.
     */
    static boolean tell(Change change, Operation read, StoryBuilder story) {
        if (!read.isRead()
                || read.servedBy() == null
                || !(change.command() instanceof Command.Delete
                        || change.command() instanceof Command.Remove)) {
            return false;
        }
        Exchange exchange = Exchange.of(read, story.trace());
        Copies copies = new Copies(change, story.part, exchange.answeredNanos());
        Noted removalFact = copies.presence().made();
        if (removalFact == null
                || !(copies.presence() instanceof VersionPresence versions)
                || !versions.key().equals(read.command().key())) {
            return false;
        }
        Survivors search = new Survivors(story, read, exchange, copies, removalFact);
        Optional<Noted> survivor = search.find(change);
        survivor.ifPresent(noted -> story.add(new ReplicationClaim.Survived(
                Math.max(removalFact.atNanos(), noted.atNanos()), read, removalFact, noted)));
        return survivor.isPresent();
    }

    private Optional<Noted> find(Change change) {
        if (askedNodes().noneMatch(copies.holders()::contains)) {
            return Optional.empty();
        } else if (removal.merges()) {
            return latestChanges()
                    .filter(noted -> written(removalFact).command() instanceof Command.Remove remove
                            && written(noted).command() instanceof Command.Insert insert
                            && insert.item().equals(remove.item())
                            && Value.items(read.value()).contains(remove.item())
                            && noted.atNanos() <= removalFact.atNanos()
                            && !noted.node().equals(removalFact.node()))
                    .limit(CANDIDATES_AT_MOST)
                    .filter(this::isUnseenInsertion)
                    .findFirst();
        }
        // Only a store with siblings sends a vector, which names all versions behind the answer.
        VersionVector context = exchange.context(story.trace());
        Operation operation = change.operation();
        long doneNanos = operation == null ? removalFact.atNanos() : operation.returnedNanos();
        return !context.covers(change.version())
                ? Optional.empty()
                : latestChanges()
                        .filter(noted ->
                                isInAnswer(noted) && isHeld(written(noted).version()))
                        .limit(CANDIDATES_AT_MOST)
                        .map(this::beforeMerge)
                        .filter(noted ->
                                isConcurrent(noted, doneNanos) && !isSourceOfRemoval(noted))
                        .findFirst();
    }

    /**
     * A later change of a set merges the siblings into one version, so this goes back to the
     * sibling.
     */
    private Noted beforeMerge(Noted held) {
        Noted sibling = held;
        for (Noted earlier : latestChanges().toList()) {
            Fact.Written merged = written(sibling);
            List<Version> sources = merged.madeOf();
            if (earlier.atNanos() < sibling.atNanos()
                    && removal.covers(merged.version())
                    && !VersionConflicts.overwrites(merged.command())
                    && sources != null
                    && sources.contains(written(earlier).version())
                    && isInAnswer(earlier)) {
                sibling = earlier;
            }
        }
        return sibling;
    }

    /**
     * Whether a change cannot have built on the removal. A write that follows its acknowledgement
     * needs no explanation.
     */
    private boolean isConcurrent(Noted change, long doneNanos) {
        Fact.Written other = written(change);
        if (change.atNanos() <= removalFact.atNanos()) {
            return true;
        } else if (written(removalFact).command() instanceof Command.Remove
                && !VersionConflicts.overwrites(other.command())) {
            return !removal.covers(other.version());
        }
        // A change that had seen the removal would have replaced it.
        return isHeld(written(removalFact).version())
                && (change.atNanos() <= doneNanos || !VersionConflicts.overwrites(other.command()));
    }

    /** The nodes from which the read had its answer. */
    private Stream<NodeId> askedNodes() {
        return exchange.heard().isEmpty()
                ? Stream.ofNullable(read.servedBy())
                : exchange.heard().stream().map(Fact.Served.Heard::replica);
    }

    /** The changes of the object before the answer, the latest first. */
    private Stream<Noted> latestChanges() {
        return story
                .facts
                .upTo(exchange.answeredNanos())
                .filter(noted -> noted.fact() instanceof Fact.Written write
                        && write.command().key().equals(removal.key()))
                .toList()
                .reversed()
                .stream();
    }

    /**
     * Whether the read returned a value or item that this change wrote and that the removal should
     * have taken away.
     */
    private boolean isInAnswer(Noted change) {
        Value value = written(change).value();
        List<Value> items = Value.items(read.value());
        if (written(removalFact).command() instanceof Command.Remove remove) {
            return items.contains(remove.item()) && Value.items(value).contains(remove.item());
        }
        return !Value.isEmpty(value)
                && (value instanceof Value.Items set
                        ? Value.Items.of(read.value()).union(set).equals(read.value())
                        : Value.siblings(read.value()).contains(value));
    }

    private boolean isHeld(Version version) {
        return askedNodes()
                .map(node -> copies.states.get(node))
                .filter(Objects::nonNull)
                .anyMatch(state -> state.versions(removal.key()).contains(version));
    }

    /**
     * Whether the removal was made from the version of a change. A replica that lags may still hold
     * the set from which the item was removed.
     */
    private boolean isSourceOfRemoval(Noted change) {
        return !VersionConflicts.overwrites(written(removalFact).command())
                && ((VersionPresence) copies(change, removalFact.atNanos()).presence())
                        .covers(written(removalFact).version());
    }

    /**
     * Whether the removal missed an insertion that the read saw. In a set that merges, a removal
     * takes away only the insertions that its node has.
     */
    private boolean isUnseenInsertion(Noted insertion) {
        return !has(removalFact.node(), insertion, removalFact.atNanos())
                && askedNodes().anyMatch(node -> has(node, insertion, exchange.answeredNanos()));
    }

    /**
     * Whether a node had a change. A node that merges whole states notes only the newest version,
     * so its messages count, too.
     */
    private boolean has(NodeId node, Noted change, long untilNanos) {
        Version version = written(change).version();
        return copies(change, untilNanos).holders().contains(node)
                || story.facts
                        .upTo(Delivered.class, untilNanos)
                        .anyMatch(got -> got.to().equals(node)
                                && DescriptionSearch.saysVersion(
                                        got.message(),
                                        said -> said.epoch() == version.epoch()
                                                && said.position() >= version.position()));
    }

    private Copies copies(Noted change, long untilNanos) {
        return new Copies(change(change), story.part, untilNanos);
    }

    private static Change change(Noted noted) {
        return new Change(written(noted).version(), written(noted).command(), null);
    }

    private static Fact.Written written(Noted noted) {
        return (Fact.Written) noted.fact();
    }
}
