package dev.anachron.explain.consensus;

import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Claim;
import dev.anachron.explain.ConsensusClaim.Removed;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.evidence.Contents;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.spi.Fact;
import dev.anachron.trace.LogState;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds how one node lost an entry that it had to keep: it forgot the entry in a crash, or removed
 * it without a good reason.
 */
public record EntryLosses(NodeFacts facts) {
    /** How many losses of one entry are examined. Each costs passes over the trace. */
    private static final int LOSSES_AT_MOST = 5;

    /**
     * The first unjustified loss before the next leader's election. If the voters are known, only
     * crashes of that leader or its voters count.
     */
    Optional<Claim> beforeElection(
            Fact.Append entry, EntryHistory history, Optional<Noted> successor) {
        long untilNanos = successor.map(Noted::atNanos).orElse(SimTime.NEVER);
        List<NodeId> voters = successor.stream()
                .flatMap(election -> Stream.concat(
                        Stream.of(election), new VoteSteps(facts).votes(election).stream()))
                .map(Noted::node)
                .toList();
        return history.losses.stream()
                .filter(loss -> loss.atNanos() <= untilNanos)
                .filter(loss -> voters.size() < 2
                        || loss.by() != null
                        || voters.contains(loss.stored().node()))
                .limit(LOSSES_AT_MOST)
                .flatMap(loss -> claimIfWrong(entry, loss).stream())
                .findFirst();
    }

    /**
     * The loss of an earlier entry with the same index and epoch, and then the storing of this
     * entry. For example, a leader forgets entry 7 in a crash and gives that number to a new entry,
     * and followers take the two for the same.
     */
    List<Claim> ofReusedNumber(Fact.Append entry, long untilNanos) {
        return facts
                .upTo(untilNanos)
                .filter(noted -> noted.fact() instanceof Fact.Append other
                        && other.entry().equals(entry.entry()))
                .findFirst()
                .filter(first -> !first.fact().equals(entry))
                .flatMap(first -> lastingLoss(first.node(), Contents.entry(first), untilNanos))
                .stream()
                .flatMap(loss -> Stream.concat(
                        Stream.of(loss),
                        facts.upTo(untilNanos)
                                .filter(noted -> noted.fact().equals(entry))
                                .limit(1)
                                .map(EventClaim.Stated::of)))
                .toList();
    }

    /** Why a lagging node no longer has the entry that others executed at an index. */
    Optional<Claim> ofLaggingNode(NodeId node, long index, long untilNanos) {
        return facts.upTo(untilNanos)
                .filter(noted -> noted.fact() instanceof Fact.Apply apply
                        && apply.entry().position() == index)
                .findFirst()
                .flatMap(noted -> lastingLoss(node, Contents.entry(noted), untilNanos));
    }

    /**
     * The claim that a node removed its last entry without a good reason; empty if the removal was
     * justified.
     */
    public Optional<Claim> ofRemoval(Noted truncation) {
        LogState log = facts.before(truncation, truncation.node());
        return Optional.ofNullable(log.entry(log.lastIndex()))
                .flatMap(entry -> new EntryHistory(entry, facts.part(), truncation.atNanos())
                        .losses.stream()
                                .filter(loss -> truncation.equals(loss.by()))
                                .findFirst()
                                .flatMap(loss -> claimIfWrong(entry, loss)));
    }

    /**
     * A node's last loss of an entry, if the node never got the entry back and the loss was wrong.
     */
    private Optional<Claim> lastingLoss(NodeId node, Fact.Append entry, long untilNanos) {
        EntryHistory history = new EntryHistory(entry, facts.part(), untilNanos);
        return history.losses.stream()
                .filter(loss ->
                        loss.stored().node().equals(node) && !history.holders().contains(node))
                .reduce((_, later) -> later)
                .flatMap(loss -> claimIfWrong(entry, loss));
    }

    /**
     * The claim that a loss was wrong; empty if it was justified. A removal is wrong if an outdated
     * message or the node's own snapshot caused it, or if the sender had the entry too, unless the
     * same handler stored the entry again.
     */
    private Optional<Claim> claimIfWrong(Fact.Append entry, EntryHistory.Loss loss) {
        Noted removal = loss.by();
        if (removal == null) {
            return new DiskSteps(facts)
                    .forgot(loss.stored(), loss.atNanos())
                    .map(Claim.class::cast);
        }
        Fact.Role role = facts.before(removal, removal.node()).role();
        return facts.trigger(removal).flatMap(message -> {
            boolean outdated = role != null
                    && DescriptionSearch.number(message.message(), role.era()).orElse(role.epoch())
                            < role.epoch();
            boolean storedAgain = facts.upTo(removal)
                    .anyMatch(noted ->
                            noted.cause() == removal.cause() && noted.fact().equals(entry));
            boolean compacted = facts.upTo(removal)
                    .anyMatch(noted -> noted.cause() == removal.cause()
                            && noted.fact() instanceof Fact.Snapshot snapshot
                            && !snapshot.installed()
                            && removal.fact()
                                    .equals(new Fact.Truncate(snapshot.last().position() + 1)));
            return !storedAgain
                            && (outdated || compacted || loss.holders().contains(message.from()))
                    ? Optional.of(new Removed(
                            removal.atNanos(), removal, entry, message, outdated, compacted))
                    : Optional.empty();
        });
    }
}
