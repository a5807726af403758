package dev.anachron.explain.copy;

import dev.anachron.base.Command;
import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Change;
import dev.anachron.check.Dossier;
import dev.anachron.explain.Claim;
import dev.anachron.explain.HeldVersion;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.Tally;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Copies;
import dev.anachron.explain.evidence.Exchange;
import dev.anachron.explain.evidence.VersionPresence;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.ReplicaState;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reconstructs the quorums of a leaderless store from the trace: the replicas that confirmed a
 * write, those that answered a read, and their versions.
 */
public record QuorumSets(StoryBuilder story, Change change) {

    /** The versions of more nodes would not fit into a picture. */
    private static final int NODES_AT_MOST = 9;

    /**
     * The steps that show why a read was fresh: its quorum overlapped that of the write. Prefers
     * the first read since the last fault began.
     */
    public static List<Claim> overlap(Dossier run) {
        long faultNanos = run.timeline().faults().stream()
                .mapToLong(Span::fromNanos)
                .max()
                .orElse(0);
        Operation read = run.history()
                .reads()
                .filter(operation -> run.history().circumstances().leaderless()
                        && operation.servedBy() != null
                        && !operation.version().equals(Version.NONE))
                .min(Comparator.comparing(operation -> operation.invokedNanos() < faultNanos))
                .orElse(null);
        if (read == null) {
            return List.of();
        }
        StoryBuilder story = new StoryBuilder(run.part(read));
        story.part.history().operations().stream()
                .filter(operation -> operation.ok()
                        && !operation.isRead()
                        && operation.version().equals(read.version())
                        && operation.precedes(read))
                .limit(1)
                .map(Change::of)
                .forEach(change -> {
                    Noted made = new VersionPresence(change, story.part).made();
                    QuorumSets sets = new QuorumSets(story, change);
                    if (made != null && sets.tellConfirmed(made, read.invokedNanos())) {
                        sets.tellHeard(read, Exchange.of(read, story.trace()));
                    }
                });
        return story.steps().has(ReplicationClaim.Overlap.class) ? story.steps().list() : List.of();
    }

    /**
     * The replicas that counted for an answered operation; empty if the trace does not show them.
     */
    public static List<NodeId> of(Operation operation, Dossier run) {
        StoryBuilder story = new StoryBuilder(run.part(operation));
        if (operation.isRead()) {
            return Exchange.of(operation, story.trace()).heard().stream()
                    .map(Fact.Served.Heard::replica)
                    .toList();
        }
        Change change = Change.of(operation);
        Noted made = new VersionPresence(change, story.part).made();
        if (made != null) {
            new QuorumSets(story, change).tellConfirmed(made, operation.returnedNanos());
        }
        return story.steps()
                .all(ReplicationClaim.Confirmed.class)
                .flatMap(confirmed -> confirmed.replicas().stream())
                .toList();
    }

    /**
     * Tells who had confirmed the change when its coordinator acknowledged it; returns whether the
     * trace shows that.
     */
    boolean tellConfirmed(Noted made, long untilNanos) {
        Fact.Written write = (Fact.Written) made.fact();
        Noted acknowledged = acknowledgement(made);
        if (acknowledged == null
                || acknowledged.atNanos() > untilNanos
                || write.command().conditional()) {
            return false;
        }
        Copies copies = new Copies(change, story.part, acknowledged.atNanos());
        List<NodeId> holders = copies.holders();
        List<NodeId> hinted = copies.states.values().stream()
                .filter(state ->
                        state.keepsHint(write.version()) && !holders.contains(state.node()))
                .map(ReplicaState::node)
                .toList();
        List<NodeId> withChange = Tally.union(holders, hinted);
        Set<NodeId> replicas = acknowledged.cause() == made.cause()
                ? new TreeSet<>()
                : replied(made, acknowledged);
        boolean repliesKnown = acknowledged.cause() == made.cause()
                || !replicas.isEmpty()
                || hinted.contains(made.node());
        if (withChange.contains(made.node())) {
            replicas.add(made.node());
        }
        // A coordinator with a rival version may have counted itself, so the quorum is not known.
        ReplicaState coordinatorState = copies.states.get(made.node());
        boolean unsure = !withChange.contains(made.node())
                && coordinatorState != null
                && coordinatorState.versions(write.command().key()).stream()
                        .anyMatch(held -> held.position() >= write.version().position());
        if (unsure
                || (copies.gains.containsKey(made.node()) && !withChange.contains(made.node()))
                || !repliesKnown
                || replicas.isEmpty()
                || !withChange.containsAll(replicas)) {
            return false;
        }
        story.add(new ReplicationClaim.Confirmed(
                acknowledged.atNanos(),
                write,
                made.node(),
                List.copyOf(replicas),
                hinted.stream().filter(replicas::contains).toList(),
                otherVersions(copies, acknowledged.atNanos(), replicas)));
        return true;
    }

    private @Nullable Noted acknowledgement(Noted made) {
        for (Noted noted : story.trace().events().noted(Fact.Acknowledged.class)) {
            if (noted.atNanos() >= made.atNanos()
                    && noted.node().equals(made.node())
                    && ((Fact.Acknowledged) noted.fact()).version().equals(change.version())) {
                return noted;
            }
        }
        return null;
    }

    /**
     * The replicas whose confirmation the coordinator had handled. It follows the write's messages,
     * their retries on timers, and the replies.
     */
    private Set<NodeId> replied(Noted made, Noted acknowledged) {
        NodeId coordinator = made.node();
        Set<Integer> timers = new TreeSet<>();
        Set<Integer> receipts = new TreeSet<>();
        Set<Long> messageIds = new TreeSet<>();
        Set<NodeId> replied = new TreeSet<>();
        story.trace().events().stream()
                .dropWhile(event -> event.atNanos() < made.atNanos())
                .takeWhile(event -> !event.equals(acknowledged))
                .forEach(event -> {
                    switch (event) {
                        case TimerFired timer
                        when timer.node().equals(coordinator) -> timers.add(timer.number());
                        case Sent sent
                        when (sent.cause() == made.cause()
                                || (timers.contains(sent.cause())
                                        && DescriptionSearch.saysVersion(
                                                sent.message(), change.version()))
                                || (receipts.contains(sent.cause())
                                        && sent.to().equals(coordinator))) ->
                            messageIds.add(sent.id());
                        case Delivered got
                        when messageIds.contains(got.id()) -> {
                            if (got.to().equals(coordinator)) {
                                replied.add(got.from());
                            } else {
                                receipts.add(got.number());
                            }
                        }
                        default -> {}
                    }
                });
        return replied;
    }

    /** Tells of the hints that were discarded, for a change that no replica ever stored. */
    void tellDiscardedHints(Noted made, long untilNanos) {
        Set<NodeId> discarders = new TreeSet<>();
        for (Noted noted : story.trace().events().noted(Fact.Stored.class)) {
            Fact.Stored stored = (Fact.Stored) noted.fact();
            if (noted.atNanos() <= untilNanos
                    && stored.holding() == Fact.Stored.Holding.DISCARDED
                    && stored.version().equals(change.version())
                    && discarders.add(noted.node())) {
                story.add(new ReplicationClaim.HintDiscarded(
                        noted.atNanos(), (Fact.Written) made.fact(), noted.node()));
            }
        }
    }

    /** Tells the answers from which a node answered a read, if it asked replicas. */
    void tellHeard(Operation read, Exchange exchange) {
        Noted served = exchange.served();
        if (served == null || exchange.heard().isEmpty()) {
            return;
        }
        Copies copies = new Copies(change, story.part, served.atNanos());
        if (copies.presence() instanceof VersionPresence versions
                && versions.key().equals(read.command().key())) {
            List<HeldVersion> replicas = exchange.heard().stream()
                    .map(heard -> heldVersion(heard.replica(), heard.version(), versions))
                    .toList();
            if ((mayBeOnlyAccepted() && HeldVersion.currentNodes(replicas).isEmpty())
                    || replicas.stream().anyMatch(held -> hasAsSibling(held, copies, versions))) {
                return;
            }
            ReplicationClaim.Heard heard = new ReplicationClaim.Heard(
                    served.atNanos(),
                    read,
                    change,
                    served.node(),
                    replicas,
                    otherVersions(copies, served.atNanos(), HeldVersion.nodes(replicas)));
            story.add(heard);
            story.steps()
                    .all(ReplicationClaim.Confirmed.class)
                    .filter(write -> write.write().version().equals(change.version())
                            && write.atNanos() <= read.invokedNanos())
                    .forEach(write ->
                            story.add(new ReplicationClaim.Overlap(heard.atNanos(), write, heard)));
        }
    }

    /**
     * Whether a replica has the change as a sibling. Its answer does not show that, since only its
     * greatest version is noted.
     */
    private static boolean hasAsSibling(HeldVersion held, Copies copies, VersionPresence versions) {
        ReplicaState state = copies.states.get(held.node());
        return !held.current()
                && state != null
                && state.versions(versions.key()).contains(held.version())
                && versions.has(state);
    }

    /**
     * Whether replicas may hold the change as an accepted proposal, which their versions do not
     * show.
     */
    boolean mayBeOnlyAccepted() {
        Operation operation = change.operation();
        return (operation == null || !operation.ok())
                && (change.command() instanceof Command.PutIfAbsent
                        || change.command() instanceof Command.CompareAndSet);
    }

    /**
     * The versions of the nodes that did not count for a quorum. A node that has crashed is left
     * out, since it notes nothing if its disk is empty.
     */
    private List<HeldVersion> otherVersions(
            Copies copies, long atNanos, Collection<NodeId> counted) {
        VersionPresence versions = (VersionPresence) copies.presence();
        List<NodeId> nodes = story.part.shard().nodes();
        List<HeldVersion> others = new ArrayList<>();
        if (nodes.size() > NODES_AT_MOST || versions.merges()) {
            return List.of();
        }
        for (NodeId node : nodes) {
            ReplicaState state = copies.states.get(node);
            List<Version> ofNode =
                    state == null ? List.of() : List.copyOf(state.versions(versions.key()));
            if (!counted.contains(node)
                    && story.timeline()
                            .crashes(node, 0)
                            .noneMatch(crash -> crash.fromNanos() <= atNanos)
                    && (state == null || !state.keepsHint(change.version()))) {
                others.add(heldVersion(
                        node, ofNode.isEmpty() ? Version.NONE : ofNode.getLast(), versions));
            }
        }
        return List.copyOf(others);
    }

    private static HeldVersion heldVersion(NodeId node, Version version, VersionPresence versions) {
        Fact.Written write = versions.write(version);
        return new HeldVersion(
                node, version, write == null ? Value.NIL : write.value(), versions.covers(version));
    }
}
