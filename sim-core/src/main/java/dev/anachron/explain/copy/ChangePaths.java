package dev.anachron.explain.copy;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.check.Change;
import dev.anachron.check.lost.Losses;
import dev.anachron.explain.Claims;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.Tally;
import dev.anachron.explain.builder.FactStory;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.consensus.VoteSteps;
import dev.anachron.explain.evidence.Copies;
import dev.anachron.explain.evidence.VersionPresence;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.CausalGraph;
import dev.anachron.trace.ReplicaState;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Adds the life of one change (a write, addition or deletion) to a story: who made it, which nodes
 * had it, why it did not reach the others, and how nodes lost it. Each {@code tell} method adds one
 * such part; the stories of lost writes and stale reads choose among them.
 *
 * <p>A part that can explain the loss returns a {@link LossCause}. A part that depends on what is
 * already explained takes one.
 */
final class ChangePaths {
    /** The nodes that lacked the change, and the cause of its loss as far as it is told. */
    record Absence(List<NodeId> nodes, LossCause cause) {}

    private static final int LOSSES_AT_MOST = 5;

    private final StoryBuilder story;
    private final Change change;
    private final long untilNanos;

    /** Whether a write can be the one that won against the change. */
    private final Predicate<Operation> survived;

    /** The copies of the change up to {@code untilNanos}. */
    final Copies copies;

    ChangePaths(StoryBuilder story, Change change, long untilNanos) {
        this(story, change, untilNanos, write -> true);
    }

    ChangePaths(StoryBuilder story, Change change, long untilNanos, Predicate<Operation> survived) {
        this.survived = survived;
        this.story = story;
        this.change = change;
        this.untilNanos = untilNanos;
        this.copies = new Copies(change, story.part, untilNanos);
    }

    /** When the first node had the change; {@code otherwiseNanos} if none did. */
    long madeNanos(long otherwiseNanos) {
        return copies.gains.values().stream()
                .mapToLong(Noted::atNanos)
                .min()
                .orElse(otherwiseNanos);
    }

    /** Tells who led when the change was made, who made it, and when its client was told. */
    void tellMade() {
        Noted made = copies.presence().made();
        List<Noted> leaders = story.timeline().leaderships().stream()
                .filter(led ->
                        led.epoch() > 0 && led.epoch() == change.version().epoch())
                .map(Span::began)
                .filter(noted -> noted.atNanos() <= untilNanos)
                .toList();
        if (leaders.stream().map(Noted::node).distinct().count() > 1) {
            FactStory.tellRivals(leaders, story);
        } else {
            leaders.stream()
                    .filter(noted -> made == null || noted.atNanos() <= made.atNanos())
                    .reduce((_, later) -> later)
                    .ifPresent(story::state);
        }
        if (made != null) {
            story.add(new ReplicationClaim.Made(made.atNanos(), change, made));
        }
        Operation operation = change.operation();
        if (operation != null && operation.returnedNanos() <= untilNanos) {
            story.add(EventClaim.Acknowledged.of(operation));
        }
    }

    /**
     * Tells by which rule a node acknowledged the change, unless the change lost against another
     * write.
     */
    void tellRuleOfWriter(LossCause cause) {
        Operation operation = change.operation();
        if (operation != null && operation.returnedNanos() <= untilNanos) {
            NodeRules rules = new NodeRules(story);
            rules.tellLoweredGuarantee(operation);
            if ((!cause.isKnown()
                            || copies.losses.values().stream()
                                    .anyMatch(ReplicationClaim.Gone.class::isInstance))
                    && !isForgottenDespiteCopies(operation)) {
                rules.servingRule(operation).ifPresent(rules::tell);
            }
        }
    }

    /**
     * Whether the writer lost the change in a crash although another node had a copy. Then a wait
     * for other nodes would not have helped.
     */
    private boolean isForgottenDespiteCopies(Operation operation) {
        return story.trace().aftermath().crashesLoseWrites()
                && copies.losses.keySet().stream()
                        .anyMatch(loss -> loss instanceof ProcessChanged restart
                                && restart.node().equals(operation.servedBy()))
                && copies.gains.keySet().stream()
                        .anyMatch(node -> !node.equals(operation.servedBy()) && copies.got(node));
    }

    /**
     * Tells which nodes had the change at a moment, or which version they had instead. Returns the
     * other nodes, with the cause that this part has found or else the given one.
     */
    Absence tellHolders(long atNanos, LossCause cause) {
        Copies copiesThen = new Copies(
                change, story.part, Math.min(atNanos, story.trace().events().endNanos()));
        List<NodeId> holders = copiesThen.holders();
        List<NodeId> lacking = story.part.shard().nodes().stream()
                .filter(node -> !holders.contains(node))
                .toList();
        if (copiesThen.presence() instanceof VersionPresence versions) {
            return new Absence(lacking, tellVersions(copiesThen, versions, atNanos, cause));
        }
        // A node with an empty log only watches, unless the change is the first entry.
        List<NodeId> without = copiesThen.states.values().stream()
                .filter(state ->
                        !holders.contains(state.node()) && !state.lastEntry().equals(Version.NONE))
                .map(ReplicaState::node)
                .toList();
        if (!holders.isEmpty()) {
            story.add(new ReplicationClaim.Holders(atNanos, change, holders, without));
        }
        return new Absence(without.isEmpty() ? lacking : without, cause);
    }

    private LossCause tellVersions(
            Copies copiesThen, VersionPresence versions, long atNanos, LossCause cause) {
        Noted made = versions.made();
        if (made == null) {
            return cause;
        }
        LossCause winner =
                new VersionConflicts(story, change).tellKept(copiesThen, versions, atNanos);
        if (!winner.isKnown() && !cause.isKnown() && untilNanos == SimTime.NEVER) {
            winner = tellEarlierWinner();
        }
        if (winner.isKnown()) {
            return winner;
        }
        QuorumSets quorums = new QuorumSets(story, change);
        if (!quorums.tellConfirmed(made, atNanos)
                && copiesThen.keepers().equals(copiesThen.holders())
                && !(cause.isKnown() && copiesThen.holders().isEmpty())) {
            story.add(
                    new ReplicationClaim.Holders(atNanos, change, copiesThen.holders(), List.of()));
        }
        if (copies.gains.isEmpty()) {
            quorums.tellDiscardedHints(made, untilNanos);
        }
        return cause;
    }

    /** Tells of an earlier write with a greater number, if there is one. */
    LossCause tellEarlierWinner() {
        return new VersionConflicts(story, change).tellEarlierWinner(survived);
    }

    /**
     * Tells how nodes that record no versions lost the change. A loss is certain only at the
     * change's server, or for a lost write.
     */
    private LossCause tellUnnoted(Operation operation, Predicate<NodeId> concerned) {
        UnnotedLosses losses = new UnnotedLosses(story);
        NodeId server = operation.servedBy();
        if (server == null || !losses.nodesNoteNothing()) {
            return LossCause.UNKNOWN;
        }
        boolean certain = concerned.test(server) || Losses.writes(story.part).contains(operation);
        if ((certain && losses.tellUnsaved(operation, untilNanos))
                || losses.tellMerge(
                        operation.command().key(),
                        operation.invokedNanos(),
                        untilNanos,
                        reason -> concerned.test(reason.node()))) {
            return LossCause.DROPPED;
        }
        if (!certain) {
            return LossCause.UNKNOWN;
        }
        LossCause winner = tellEarlierWinner();
        if (winner.isKnown()) {
            return winner;
        }
        return losses.tellForgottenBefore(operation) ? LossCause.DROPPED : LossCause.UNKNOWN;
    }

    /** Tells how the concerned nodes lost the change, if any did. */
    LossCause tellLosses(Predicate<NodeId> concerned) {
        Map<List<Object>, ReplicationClaim> lossGroups = new LinkedHashMap<>();
        copies.losses.forEach((event, loss) -> {
            if (concerned.test(new NodeId(event.place()))
                    && (lossGroups.size() < LOSSES_AT_MOST
                            || lossGroups.containsKey(groupKey(loss)))) {
                lossGroups.merge(groupKey(loss), loss, ChangePaths::mergeLosses);
                story.goBackFrom(event);
            }
        });
        Claims losses = new Claims(List.copyOf(lossGroups.values()));
        losses.list().forEach(story::add);
        if (copies.presence() instanceof VersionPresence) {
            losses.all(ReplicationClaim.Gone.class).forEach(gone -> {
                PowerLosses.tell(gone, copies, story);
                if (gone.event() instanceof Noted dropped
                        && change.command() instanceof Command.Delete) {
                    new NodeRules(story).tellRuleOf(dropped, dropped.node());
                }
            });
        }
        losses.first(ReplicationClaim.Replaced.class)
                .ifPresent(new VersionConflicts(story, change)::tellStamps);
        if (!lossGroups.isEmpty()) {
            return LossCause.DROPPED;
        }
        Operation operation = change.operation();
        return operation != null && copies.gains.isEmpty()
                ? tellUnnoted(operation, concerned)
                : LossCause.UNKNOWN;
    }

    /**
     * The key by which losses are grouped: losses of one kind within a millisecond are told
     * together.
     */
    private static List<Object> groupKey(ReplicationClaim loss) {
        Object cause = loss instanceof ReplicationClaim.Replaced replaced
                ? List.of(replaced.held(), replaced.by())
                : ((ReplicationClaim.Gone) loss).event() instanceof Noted noted
                        ? noted.fact()
                        : ((ReplicationClaim.Gone) loss).down();
        return List.of(cause, (loss.atNanos() + SimTime.MILLI / 2) / SimTime.MILLI);
    }

    private static ReplicationClaim mergeLosses(ReplicationClaim first, ReplicationClaim other) {
        if (first instanceof ReplicationClaim.Gone gone) {
            return new ReplicationClaim.Gone(
                    gone.atNanos(),
                    gone.change(),
                    Tally.union(gone.nodes(), ((ReplicationClaim.Gone) other).nodes()),
                    gone.event(),
                    gone.down());
        }
        ReplicationClaim.Replaced replaced = (ReplicationClaim.Replaced) first;
        return new ReplicationClaim.Replaced(
                replaced.atNanos(),
                replaced.change(),
                Tally.union(replaced.nodes(), ((ReplicationClaim.Replaced) other).nodes()),
                replaced.held(),
                replaced.by());
    }

    /**
     * Tells of the first leader without the change, and of the nodes that had it and voted for that
     * leader.
     */
    void tellUsurper() {
        Noted election = copies.election;
        ReplicationClaim.ElectedWithout without = copies.usurper;
        if (election == null || without == null) {
            return;
        }
        new NodeRules(story).tellChoice(election);
        story.state(election);
        VoteSteps.votes(election, story.trace())
                .filter(vote -> copies.gains.containsKey(vote.node()))
                .forEach(story::state);
        if (madeNanos(SimTime.NEVER) <= election.atNanos()
                && !without.last().equals(change.version())) {
            story.add(without);
        }
    }

    /**
     * Tells where some nodes got an older version after a moment. A sender that had itself just
     * received that version is not named as the source.
     */
    void tellOlder(long sinceNanos, BiPredicate<NodeId, Version> concerned) {
        if (!(copies.presence() instanceof VersionPresence versions)
                || copies.gains.keySet().stream().noneMatch(copies::got)) {
            return;
        }
        List<Noted> facts = versions.older.keySet().stream()
                .filter(noted -> noted.atNanos() > sinceNanos
                        && !copies.losses.containsKey(noted)
                        && concerned.test(noted.node(), ((Fact.Stored) noted.fact()).version()))
                .limit(LOSSES_AT_MOST)
                .toList();
        CausalGraph.causes(story.trace().events(), facts).forEach((event, links) -> {
            Noted noted = (Noted) event;
            Fact.Written older = versions.write(((Fact.Stored) noted.fact()).version());
            NodeId from = !links.isEmpty() && links.getFirst().input() instanceof Delivered message
                    ? message.from()
                    : null;
            var hints = versions.older.getOrDefault(noted, Collections.emptySortedSet());
            boolean hint = from != null && hints.contains(from);
            var received = facts.stream().filter(fact -> fact.cause() != TraceEvent.NO_INPUT);
            boolean isOriginal =
                    hint || received.noneMatch(receipt -> receipt.node().equals(from));
            boolean sourceKnown = from == null ? noted.cause() == TraceEvent.NO_INPUT : isOriginal;
            if (older != null
                    && sourceKnown
                    && noted.atNanos() <= story.trace().events().endNanos()) {
                story.add(new ReplicationClaim.Older(
                        noted.atNanos(), noted.node(), older, from, hint));
            }
        });
    }

    /** Tells of the first hints that were kept for nodes which lacked the change. */
    void tellHints(List<NodeId> lacking, long neededNanos) {
        for (Fact.Stored.Holding holding :
                List.of(Fact.Stored.Holding.HINTED, Fact.Stored.Holding.DISCARDED)) {
            story.facts
                    .upTo(neededNanos)
                    .filter(noted -> noted.fact() instanceof Fact.Stored stored
                            && stored.holding() == holding
                            && stored.version().equals(change.version()))
                    .limit(1)
                    .forEach(hinted ->
                            lacking.forEach(node -> new NodeRules(story).tellRuleOf(hinted, node)));
        }
    }

    /**
     * Tells what became of the messages with the change for the nodes that lacked it.
     *
     * @param ignoredToo whether to tell of messages that had no effect, if the cause is unknown
     */
    void tellMessages(Absence absence, long neededNanos, boolean ignoredToo) {
        Operation operation = change.operation();
        // A coordinator without a copy sends it before any replica has it.
        Noted made = copies.presence().made();
        long sinceNanos = Math.min(
                made == null ? SimTime.NEVER : made.atNanos(),
                madeNanos(
                        operation == null || absence.cause().isKnown()
                                ? neededNanos
                                : operation.invokedNanos()));
        new ChangeMessages(story, change, copies, absence.cause(), ignoredToo)
                .tell(absence.nodes(), sinceNanos, neededNanos);
    }
}
