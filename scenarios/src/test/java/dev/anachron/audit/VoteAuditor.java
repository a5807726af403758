package dev.anachron.audit;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.explain.ConsensusClaim.BrokePromise;
import dev.anachron.explain.ConsensusClaim.Elected;
import dev.anachron.explain.ConsensusClaim.Miscounted;
import dev.anachron.explain.ConsensusClaim.PassedOver;
import dev.anachron.explain.ConsensusClaim.Proposed;
import dev.anachron.explain.ConsensusClaim.Quorum;
import dev.anachron.explain.ConsensusClaim.Reported;
import dev.anachron.explain.ConsensusClaim.SameBallot;
import dev.anachron.explain.ConsensusClaim.VotedForOlderLog;
import dev.anachron.explain.ConsensusClaim.VotedTwice;
import dev.anachron.spi.Fact;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.Reason;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the claims about votes, promises and proposals. */
record VoteAuditor(ConsensusAuditor trace) {
    boolean isTrue(Elected claim) {
        Noted noted = claim.noted();
        Fact.Append lacked = claim.lacked();
        return noted.fact() instanceof Fact.Role role
                && role.leads()
                && claim.nodes() == trace.nodes().size()
                && claim.voters()
                        .equals(trace.before(noted, Noted.class)
                                .filter(one -> one.fact() instanceof Fact.Voted vote
                                        && vote.epoch() == role.epoch()
                                        && vote.candidate().equals(noted.node())
                                        && arrived(one, noted))
                                .map(Noted::node)
                                .filter(node -> !node.equals(noted.node()))
                                .distinct()
                                .sorted()
                                .toList())
                && (lacked == null
                        || (trace.wasStored(lacked)
                                && !ConsensusAuditor.has(trace.book(noted, noted.node()), lacked)));
    }

    /**
     * The voter's next message to the candidate, or a repetition of it, was handled before the
     * election.
     */
    private boolean arrived(Noted vote, Noted election) {
        List<Sent> replies = trace.before(election, Sent.class)
                .filter(sent -> sent.from().equals(vote.node())
                        && sent.to().equals(election.node())
                        && sent.cause() >= vote.cause())
                .toList();
        return trace.before(election, Delivered.class)
                .anyMatch(got -> replies.stream().anyMatch(sent -> sent.id() == got.id())
                        && got.message().type().equals(replies.get(0).message().type()));
    }

    boolean isTrue(VotedTwice claim) {
        Fact.Voted first = vote(claim.first());
        Fact.Voted second = vote(claim.noted());
        return first != null
                && second != null
                && first.epoch() == second.epoch()
                && !first.candidate().equals(second.candidate())
                && claim.first().node().equals(claim.noted().node())
                && follows(claim.first(), claim.noted(), claim.restarted());
    }

    private boolean follows(Noted first, Noted second, boolean restarted) {
        return trace.before(second, Noted.class).anyMatch(first::equals)
                && restarted == trace.crashed(second.node(), first.atNanos(), second.atNanos());
    }

    private static Fact.@Nullable Voted vote(Noted noted) {
        return noted.fact() instanceof Fact.Role role && (role.stands() || role.leads())
                ? new Fact.Voted(noted.node(), role.era(), role.epoch())
                : noted.fact() instanceof Fact.Voted vote ? vote : null;
    }

    boolean isTrue(SameBallot claim) {
        Fact.Voted first = vote(claim.first());
        Fact.Voted second = vote(claim.noted());
        return first != null
                && second != null
                && first.epoch() == second.epoch()
                && follows(claim.first(), claim.noted(), claim.restarted());
    }

    boolean isTrue(VotedForOlderLog claim) {
        Version own = claim.own();
        Version theirs = claim.candidates();
        return claim.noted().fact() instanceof Fact.Voted vote
                && endsWith(trace.book(claim.noted(), claim.noted().node()), own)
                && endsWith(trace.book(claim.noted(), vote.candidate()), theirs)
                && isBehind(theirs, own);
    }

    private static boolean isBehind(Version one, Version other) {
        return one.epoch() == other.epoch()
                ? one.position() < other.position()
                : one.epoch() < other.epoch();
    }

    boolean isTrue(PassedOver claim) {
        Noted noted = claim.noted();

        return noted.fact() instanceof Fact.Role role
                && role.leads()
                && (input(noted)
                                .filter(message -> message.from().equals(claim.voter()))
                                .isPresent()
                        || trace.before(noted, Noted.class)
                                .anyMatch(one -> one.node().equals(claim.voter())
                                        && one.fact() instanceof Fact.Voted vote
                                        && vote.epoch() == role.epoch()))
                && isBehind(claim.own(), claim.voters())
                && endsWith(trace.book(noted, noted.node()), claim.own())
                && endsWith(trace.book(noted, claim.voter()), claim.voters());
    }

    private static boolean endsWith(Ledger.Book book, Version last) {
        TreeMap<Long, Fact.Append> log = ConsensusAuditor.log(book);
        return log.isEmpty()
                ? last.position() <= book.hidden
                : log.lastEntry().getValue().entry().equals(last);
    }

    private Optional<Sent> sent(Delivered message) {
        return trace.all(Sent.class).filter(sent -> sent.id() == message.id()).findFirst();
    }

    private Optional<Delivered> input(TraceEvent event) {
        return trace.all(Delivered.class)
                .filter(message -> message.number() == event.cause())
                .findFirst();
    }

    boolean isTrue(Miscounted claim) {
        Delivered reply = claim.reply();
        Delivered request = sent(reply).flatMap(this::input).orElse(null);
        if (request == null
                || claim.atNanos() != reply.atNanos()
                || !reply.to().equals(claim.noted().node())
                || !request.from().equals(reply.to())
                || trace.before(claim.noted(), Delivered.class).noneMatch(reply::equals)
                || sent(request).orElseThrow().atNanos() != claim.askedNanos()) {
            return false;
        }
        return switch (claim.flaw()) {
            case OLD ->
                trace.before(reply, Sent.class)
                        .filter(sent -> sent.atNanos() > claim.askedNanos())
                        .anyMatch(sent -> claim.noted().fact() instanceof Fact.Served served
                                ? sent.from().equals(served.client())
                                : sent.from().equals(reply.to())
                                        && sent.message()
                                                .type()
                                                .equals(request.message().type()));
            case REPEATED ->
                trace.before(reply, Delivered.class)
                        .anyMatch(one -> one.from().equals(reply.from())
                                && one.to().equals(reply.to())
                                && one.message().equals(reply.message()));
            case REFUSAL ->
                trace.auditor().trace.reasons().stream()
                        .anyMatch(reason -> reason.cause() == request.number()
                                && reason.kind() == Reason.Kind.REFUSES);
        };
    }

    boolean isTrue(Quorum claim) {
        Fact.Append entry = claim.noted().fact() instanceof Fact.Chosen chosen
                ? new Fact.Append(chosen.proposal(), chosen.value())
                : Ledger.entry(claim.noted().fact());
        Map<Long, Set<NodeId>> ballots = new TreeMap<>();

        for (Noted noted : Stream.concat(
                        trace.before(claim.noted(), Noted.class), Stream.of(claim.noted()))
                .toList()) {
            if (entry != null
                    && noted.fact() instanceof Fact.Accepted one
                    && one.proposal().position() == entry.entry().position()
                    && one.value().equals(entry.content())) {
                ballots.computeIfAbsent(one.proposal().epoch(), _ -> new TreeSet<>())
                        .add(noted.node());
            }
        }

        return claim.nodes() == trace.nodes().size()
                && List.copyOf(ballots.getOrDefault(claim.ballot(), Set.of()))
                        .equals(claim.acceptors())
                && Set.copyOf(claim.liars()).equals(liars(claim))
                && (2 * claim.acceptors().size() > claim.nodes()
                        || ballots.values().stream()
                                .allMatch(
                                        some -> some.size() <= claim.acceptors().size()));
    }

    private Set<NodeId> liars(Quorum claim) {
        Map<Integer, FaultChanged> latest = new TreeMap<>();
        trace.before(claim.noted(), FaultChanged.class)
                .forEach(one -> latest.put(one.fault(), one));
        return latest.values().stream()
                .filter(FaultChanged::began)
                .map(FaultChanged::description)
                .filter(fault -> fault.type() == FaultType.BYZANTINE && fault.lies())
                .flatMap(fault -> fault.parties().stream())
                .filter(node ->
                        trace.nodes().contains(node) && !claim.acceptors().contains(node))
                .collect(Collectors.toSet());
    }

    boolean isTrue(Proposed claim) {
        long id = input(claim.noted()).map(Delivered::id).orElse(-1L);
        return claim.noted().fact() instanceof Fact.Accepted accepted
                && trace.all(Sent.class)
                        .anyMatch(sent -> sent.atNanos() == claim.atNanos()
                                && sent.from().equals(claim.proposer())
                                && (sent.id() == id
                                        || sent.cause() == claim.noted().cause())
                                && ConsensusAuditor.says(
                                        sent.message(), accepted.value().text()))
                && claim.heard().stream()
                        .allMatch(node -> trace.before(claim.noted(), Delivered.class)
                                .anyMatch(one -> one.from().equals(node)
                                        && one.to().equals(claim.proposer())));
    }

    boolean isTrue(Reported claim) {
        Delivered reply = claim.reply();
        return claim.accepted().fact() instanceof Fact.Accepted accepted
                && trace.auditor().isInTrace(reply)
                && claim.atNanos() == reply.atNanos()
                && reply.from().equals(claim.accepted().node())
                && trace.before(sent(reply).orElseThrow(), Noted.class)
                        .anyMatch(claim.accepted()::equals)
                && claim.listed()
                        == ConsensusAuditor.says(
                                reply.message(),
                                (reply.message().text().contains("@")
                                                ? accepted.proposal() + " "
                                                : "")
                                        + accepted.value().text());
    }

    boolean isTrue(BrokePromise claim) {
        NodeId node = claim.noted().node();
        String ballot = Long.toString(claim.ballot());
        return claim.noted().fact() instanceof Fact.Accepted accepted
                && accepted.proposal().epoch() < claim.ballot()
                && claim.restarted() == trace.crashed(node, claim.promisedNanos(), claim.atNanos())
                && trace.before(claim.noted(), Sent.class)
                        .anyMatch(sent -> sent.from().equals(node)
                                && sent.atNanos() == claim.promisedNanos()
                                && (ConsensusAuditor.says(sent.message(), ballot)
                                        || input(sent)
                                                .filter(asked -> ConsensusAuditor.says(
                                                        asked.message(), ballot))
                                                .isPresent()));
    }
}
