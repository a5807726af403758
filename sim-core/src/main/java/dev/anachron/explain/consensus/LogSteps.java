package dev.anachron.explain.consensus;

import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.ConsensusClaim.Committed;
import dev.anachron.explain.ConsensusClaim.Elected;
import dev.anachron.explain.ConsensusClaim.KeptConflictingEntry;
import dev.anachron.explain.ConsensusClaim.Misplaced;
import dev.anachron.explain.ConsensusClaim.OutOfOrder;
import dev.anachron.explain.ConsensusClaim.Removed;
import dev.anachron.explain.ConsensusClaim.Restored;
import dev.anachron.explain.ConsensusClaim.Unready;
import dev.anachron.explain.Step;
import dev.anachron.explain.evidence.Contents;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.spi.Fact;
import dev.anachron.trace.LogState;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the decision by which a log lost an entry that it had to keep, or kept one that it had to remove. */
public record LogSteps(NodeFacts facts) {
    /** Each candidate costs passes over the trace. */
    private static final int LOSSES_AT_MOST = 5;

    /**
     * Why an entry did not last; empty if no decision stands out.
     *
     * @param holdersTold whether the story says already how few nodes had it
     */
    public List<Claim> ofLost(Fact.Append entry, long untilNanos, boolean holdersTold) {
        EntryHistory history = new EntryHistory(entry, facts.part(), untilNanos);
        List<Claim> steps = new ArrayList<>();
        Optional<Noted> successor = history.successor();
        steps.addAll(wrongLoss(entry, history, successor)
                .map(List::of)
                .orElseGet(() -> lostNamesake(entry, untilNanos)));
        if (!steps.isEmpty() && holdersTold) {
            return Collections.unmodifiableList(steps);
        }
        VoteSteps voting = new VoteSteps(facts);
        Optional<Elected> elected = successor.map(election -> voting.elected(election, entry));
        Committed commit = history.commit;
        if (steps.isEmpty()) {
            successor
                    .flatMap(election -> wrongChoice(election, history)
                            .or(() -> misplaced(election, entry.entry().position())))
                    .ifPresent(steps::add);
            elected.flatMap(voting::shortfall).ifPresent(steps::add);
            Optional.ofNullable(commit).flatMap(this::shortfall).ifPresent(steps::add);
            if (new Claims(steps).has(ConsensusClaim.Members.class)) {
                Stream.concat(successor.stream(), Stream.ofNullable(commit).map(Committed::noted))
                        .forEach(noted -> facts.members(noted).ifPresent(steps::add));
            }
        }
        if (steps.isEmpty() && commit != null && commit.old()) {
            successor.flatMap(election -> newerEntry(election, entry)).ifPresent(steps::add);
        }
        if (steps.isEmpty()
                && holdersTold
                && (commit == null
                        || commit.byMinority()
                        || elected.filter(
                                        one -> one.byMinority() && !one.voters().isEmpty())
                                .isEmpty())) {
            return List.of();
        }
        Stream.ofNullable(commit).forEach(steps::add);
        elected.ifPresent(steps::add);
        return Collections.unmodifiableList(steps);
    }

    /** A loss before the next leader; a crash matters only on that leader or its voters. */
    private Optional<Claim> wrongLoss(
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
                .flatMap(loss -> claim(entry, loss).stream())
                .findFirst();
    }

    /** A leader that has lost an entry gives its number to another one, which followers take for the same. */
    private List<Claim> lostNamesake(Fact.Append entry, long untilNanos) {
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
                                .map(noted -> new Step.Stated(noted.atNanos(), noted))))
                .toList();
    }

    /** Why a node that stays behind no longer has the entry that others executed at an index. */
    Optional<Claim> ofLag(NodeId node, long index, long untilNanos) {
        return facts.upTo(untilNanos)
                .filter(noted -> noted.fact() instanceof Fact.Apply apply
                        && apply.entry().position() == index)
                .findFirst()
                .flatMap(noted -> lastingLoss(node, Contents.entry(noted), untilNanos));
    }

    private Optional<Claim> lastingLoss(NodeId node, Fact.Append entry, long untilNanos) {
        EntryHistory history = new EntryHistory(entry, facts.part(), untilNanos);
        return history.losses.stream()
                .filter(loss ->
                        loss.stored().node().equals(node) && !history.holders().contains(node))
                .reduce((one, later) -> later)
                .flatMap(loss -> claim(entry, loss));
    }

    private Optional<Claim> claim(Fact.Append entry, EntryHistory.Loss loss) {
        Noted by = loss.by();
        if (by == null) {
            return new DiskSteps(facts)
                    .forgot(loss.stored(), loss.atNanos())
                    .map(Claim.class::cast);
        }
        Fact.Role role = facts.before(by, by.node()).role();
        return facts.trigger(by).flatMap(message -> {
            boolean outdated = role != null
                    && DescriptionSearch.number(message.message(), role.era()).orElse(role.epoch())
                            < role.epoch();
            boolean returns = facts.upTo(by)
                    .anyMatch(
                            noted -> noted.cause() == by.cause() && noted.fact().equals(entry));
            boolean compacted = facts.upTo(by)
                    .anyMatch(noted -> noted.cause() == by.cause()
                            && noted.fact() instanceof Fact.Snapshot snapshot
                            && !snapshot.installed()
                            && by.fact()
                                    .equals(new Fact.Truncate(snapshot.last().position() + 1)));
            return !returns && (outdated || compacted || loss.holders().contains(message.from()))
                    ? Optional.of(
                            new Removed(by.atNanos(), by, entry, message, outdated, compacted))
                    : Optional.empty();
        });
    }

    /** The removal of a node's last entry, if the message behind it did not justify it. */
    public Optional<Claim> removal(Noted truncation) {
        LogState log = facts.before(truncation, truncation.node());
        return Optional.ofNullable(log.entry(log.lastIndex()))
                .flatMap(entry -> new EntryHistory(entry, facts.part(), truncation.atNanos())
                        .losses.stream()
                                .filter(loss -> truncation.equals(loss.by()))
                                .findFirst()
                                .flatMap(loss -> claim(entry, loss)));
    }

    /** Why a node committed without a majority of all nodes. */
    Optional<? extends Claim> shortfall(Committed commit) {
        Noted noted = commit.noted();
        RoleSpan role = facts.part().timeline().role(noted.node(), noted.atNanos());
        if (!commit.byMinority() || role == null) {
            return Optional.empty();
        } else if (!role.leads()) {
            return kept(noted, commit.entry());
        }
        return new Replies(noted.node(), noted, facts.part())
                .askedBefore(role.fromNanos(), noted, node -> !commit.holders().contains(node))
                .map(Claim.class::cast)
                .or(() -> facts.members(noted));
    }

    /** The entry of a later epoch that let a leader win against logs with this one. */
    private Optional<Claim> newerEntry(Noted election, Fact.Append entry) {
        Version last = facts.before(election, election.node()).lastEntry();
        return facts.upTo(election)
                .filter(noted -> last.epoch() > entry.entry().epoch()
                        && noted.node().equals(election.node())
                        && noted.fact() instanceof Fact.Append append
                        && append.entry().epoch() == last.epoch())
                .findFirst()
                .map(noted -> new Step.Stated(noted.atNanos(), noted));
    }

    /** Whether a follower relied on an entry that the sender of its message did not have. */
    public Optional<KeptConflictingEntry> kept(Noted noted, Fact.Append entry) {
        LogState own = facts.before(noted, noted.node());
        long index = entry.entry().position();
        return facts.trigger(noted)
                .filter(message -> !own.leads()
                        && entry.equals(own.entry(index))
                        && own.term() > entry.entry().epoch())
                .filter(message -> {
                    LogState sender = facts.before(noted, message.from());
                    return sender.base().position() < index && !entry.equals(sender.entry(index));
                })
                .map(message -> new KeptConflictingEntry(noted.atNanos(), noted, entry, message));
    }

    /** Whether the entry that a node had at an index by the time of a fact belonged elsewhere. */
    public Optional<Misplaced> misplaced(Noted until, long index) {
        return facts.upTo(until)
                .filter(noted -> noted.node().equals(until.node())
                        && noted.fact() instanceof Fact.Append append
                        && append.entry().position() == index)
                .reduce((one, later) -> later)
                .flatMap(noted -> facts.trigger(noted).flatMap(message -> {
                    Contents sent = new Contents(message.message());
                    Fact.Append entry = Contents.entry(noted);
                    return sent.version(entry.content())
                            .filter(version -> !sent.has(entry)
                                    && version.epoch() == entry.entry().epoch())
                            .map(version -> new Misplaced(
                                    noted.atNanos(), noted, message, version.position()));
                }));
    }

    private Optional<Claim> wrongChoice(Noted election, EntryHistory history) {
        VoteSteps voting = new VoteSteps(facts);
        return voting.votes(election).stream()
                .filter(history.votes::contains)
                .<Claim>flatMap(vote -> voting.forOlderLog(vote).stream())
                .findFirst()
                .or(() -> voting.passedOver(election));
    }

    public Optional<OutOfOrder> outOfOrder(Noted noted) {
        long applied = facts.before(noted, noted.node()).lastInState();
        boolean wrong = noted.fact() instanceof Fact.Apply apply
                ? apply.entry().position() - noted.omitted() != applied + 1
                : noted.fact() instanceof Fact.Snapshot snapshot
                        && snapshot.last().position() < applied;
        return wrong && noted.cause() != TraceEvent.NO_INPUT
                ? Optional.of(new OutOfOrder(noted.atNanos(), noted, applied))
                : Optional.empty();
    }

    /** Whether a snapshot lay between two executions of a request. */
    public Optional<Restored> restored(Noted again) {
        if (!(again.fact() instanceof Fact.Apply apply)
                || !apply.effective()
                || new Contents(apply.content()).client().isEmpty()) {
            return Optional.empty();
        }
        Version first = facts.upTo(again)
                .filter(noted -> noted.fact() instanceof Fact.Apply other
                        && other.content().equals(apply.content()))
                .findFirst()
                .map(noted -> Contents.entry(noted).entry())
                .orElse(apply.entry());
        return facts.upTo(again)
                .filter(noted -> noted.node().equals(again.node())
                        && noted.fact() instanceof Fact.Snapshot snapshot
                        && snapshot.installed()
                        && snapshot.last().position() >= first.position()
                        && snapshot.last().position() < apply.entry().position())
                .reduce((one, later) -> later)
                .map(snapshot -> new Restored(again.atNanos(), again, snapshot, first));
    }

    /** Why a leader answered a read too soon. */
    public Optional<? extends Claim> ofRead(Noted served, long askedNanos) {
        LogState log = facts.before(served, served.node());
        if (!log.leads()) {
            return Optional.empty();
        } else if (facts.upTo(served)
                .anyMatch(noted ->
                        Roles.leads(noted.fact()) && NodeFacts.epoch(noted) > log.term())) {
            return new Replies(served.node(), served, facts.part())
                    .askedBefore(askedNanos, served, node -> true)
                    .filter(ConsensusClaim.Miscounted::decided);
        }
        return log.lastEntry().epoch() > 0
                        && log.applied().epoch() < log.term()
                        && log.lastInState() < log.lastIndex()
                ? Optional.of(new Unready(served.atNanos(), served, log.term()))
                : Optional.empty();
    }
}
