package dev.anachron.explain.consensus;

import dev.anachron.base.Version;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.ConsensusClaim.Committed;
import dev.anachron.explain.ConsensusClaim.Elected;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.spi.Fact;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the story steps that explain why a cluster lost a log entry: one node lost it, an election
 * was wrong, or the commit was wrong.
 */
public record LostEntrySteps(NodeFacts facts) {
    /**
     * Why an entry did not last, followed by its commit and the election of a leader without it;
     * empty if no decision stands out.
     *
     * @param holdersTold whether the story says already how few nodes had the entry, so that the
     *     commit and the election may add nothing
     */
    public List<Claim> of(Fact.Append entry, long untilNanos, boolean holdersTold) {
        EntryHistory history = new EntryHistory(entry, facts.part(), untilNanos);
        Optional<Noted> successor = history.successor();
        EntryLosses losses = new EntryLosses(facts);
        List<Claim> loss = losses.beforeElection(entry, history, successor)
                .map(List::of)
                .orElseGet(() -> losses.ofReusedNumber(entry, untilNanos));
        if (holdersTold && !loss.isEmpty()) {
            return loss;
        }
        Optional<Elected> elected =
                successor.map(election -> new VoteSteps(facts).elected(election, entry));
        List<Claim> causes =
                loss.isEmpty() ? wrongDecisions(entry, history, successor, elected) : loss;
        if (holdersTold
                && causes.isEmpty()
                && !minorityOverruledMajority(history.commit, elected)) {
            return List.of();
        }
        List<Claim> steps = new ArrayList<>(causes);
        Stream.ofNullable(history.commit).forEach(steps::add);
        elected.ifPresent(steps::add);
        return Collections.unmodifiableList(steps);
    }

    /** What was wrong with the election of the next leader, or with the commit of the entry. */
    private List<Claim> wrongDecisions(
            Fact.Append entry,
            EntryHistory history,
            Optional<Noted> successor,
            Optional<Elected> elected) {
        Committed commit = history.commit;
        List<Claim> steps = new ArrayList<>();
        successor
                .flatMap(election -> wrongChoice(election, history)
                        .or(() -> new LogSteps(facts)
                                .misplaced(election, entry.entry().position())))
                .ifPresent(steps::add);
        elected.flatMap(new VoteSteps(facts)::shortfall).ifPresent(steps::add);
        Optional.ofNullable(commit).flatMap(this::whyWithoutMajority).ifPresent(steps::add);
        if (new Claims(steps).has(ConsensusClaim.Members.class)) {
            // If the election or the commit used a list of members, tell the lists of both.
            Stream.concat(successor.stream(), Stream.ofNullable(commit).map(Committed::noted))
                    .forEach(noted -> facts.members(noted).ifPresent(steps::add));
        }
        if (steps.isEmpty() && commit != null && commit.old()) {
            successor.flatMap(election -> newerEntry(election, entry)).ifPresent(steps::add);
        }
        return steps;
    }

    /**
     * Whether a majority had committed the entry, and a minority with known voters then elected a
     * leader without it.
     */
    private static boolean minorityOverruledMajority(
            @Nullable Committed commit, Optional<Elected> elected) {
        return commit != null
                && !commit.byMinority()
                && elected.filter(election ->
                                election.byMinority() && !election.voters().isEmpty())
                        .isPresent();
    }

    /**
     * The claim that a node with the entry voted for an older log, or else that the leader was
     * appointed although a voter had a newer log.
     */
    private Optional<Claim> wrongChoice(Noted election, EntryHistory history) {
        VoteSteps voting = new VoteSteps(facts);
        return voting.votes(election).stream()
                .filter(history.votes::contains)
                .<Claim>flatMap(vote -> voting.forOlderLog(vote).stream())
                .findFirst()
                .or(() -> voting.passedOver(election));
    }

    /** Why a node committed without a majority of all nodes. */
    private Optional<? extends Claim> whyWithoutMajority(Committed commit) {
        Noted noted = commit.noted();
        RoleSpan role = facts.part().timeline().role(noted.node(), noted.atNanos());
        if (!commit.byMinority() || role == null) {
            return Optional.empty();
        } else if (!role.leads()) {
            return new LogSteps(facts).keptConflicting(noted, commit.entry());
        }
        return new Replies(noted.node(), noted, facts.part())
                .askedBefore(role.fromNanos(), noted, node -> !commit.holders().contains(node))
                .map(Claim.class::cast)
                .or(() -> facts.members(noted));
    }

    /** The entry of a later epoch that let a leader win against the logs with the lost entry. */
    private Optional<Claim> newerEntry(Noted election, Fact.Append entry) {
        Version last = facts.before(election, election.node()).lastEntry();
        return facts.upTo(election)
                .filter(noted -> last.epoch() > entry.entry().epoch()
                        && noted.node().equals(election.node())
                        && noted.fact() instanceof Fact.Append append
                        && append.entry().epoch() == last.epoch())
                .findFirst()
                .map(EventClaim.Stated::of);
    }
}
