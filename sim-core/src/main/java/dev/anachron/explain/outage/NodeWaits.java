package dev.anachron.explain.outage;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.explain.RollCall;
import dev.anachron.explain.RollCall.Peer;
import dev.anachron.explain.RollCall.ReplyStatus;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Reasons;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Response;
import dev.anachron.spi.RoleKind;
import dev.anachron.trace.Reason;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains a part of an outage by what nodes recorded that they were waiting for. For each of the
 * longest waits it builds a {@link RollCall}: the peers that the node asked, and what became of
 * each request.
 */
record NodeWaits(StoryBuilder story) {
    private static final int WAITS_AT_MOST = 3;

    /** A wait lasts until its node gives the party another reason, changes its role, or stops. */
    private record Wait(Reason reason, Interval time) {}

    /**
     * The roll calls of the longest waits in a stretch, one for each reason. Only waits that began
     * at or after {@code sinceNanos} count.
     */
    List<RollCall> longest(long sinceNanos, Interval stretch, Predicate<Reason> wanted) {
        List<Wait> waits = new ArrayList<>();
        Map<List<NodeId>, Reason> ongoing = new LinkedHashMap<>();
        List<Reason> reasons = Reasons.between(story.trace(), sinceNanos, stretch.toNanos());
        for (Reason reason : reasons) {
            List<NodeId> key = List.of(reason.node(), reason.party());
            Reason before = ongoing.get(key);
            // A client's retry goes on with the same wait, but a node that waits again has begun a
            // new round.
            boolean goesOn = before != null
                    && before.why().equals(reason.why())
                    && !reason.party().equals(reason.node())
                    && before.atNanos() >= stretch.fromNanos();
            if (wanted.test(reason) && !goesOn) {
                ongoing.put(key, reason);
                addWait(before, reason.atNanos(), stretch, waits);
            }
        }
        ongoing.values().forEach(reason -> addWait(reason, stretch.toNanos(), stretch, waits));
        Set<String> reasonsTold = new TreeSet<>();
        waits.sort(Comparator.comparingLong(wait -> -wait.time.nanos()));
        List<RollCall> calls = waits.stream()
                .filter(wait -> reasonsTold.add(wait.reason.why()))
                .limit(WAITS_AT_MOST)
                .flatMap(wait -> rollCallUpToAnswer(wait, reasons).stream())
                .flatMap(call ->
                        Stream.concat(Stream.of(call), otherSide(call, waits, reasons).stream()))
                .toList();
        // Of a node's shorter waits, only those matter in which something went wrong.
        Set<NodeId> callers = new TreeSet<>();
        List<RollCall> relevant = new ArrayList<>();
        for (RollCall call : calls) {
            if (callers.add(call.caller()) || call.hasObstacle()) {
                relevant.add(call);
            }
        }
        return relevant;
    }

    /**
     * If two nodes wait for each other and refuse for different reasons, the roll call of the other
     * node, so that the story tells both sides.
     */
    private Optional<RollCall> otherSide(RollCall call, List<Wait> waits, List<Reason> reasons) {
        return onlyRefusal(call)
                .flatMap(refusal -> waits.stream()
                        .filter(wait -> wait.reason.node().equals(refusal.node())
                                && wait.reason.why().equals(call.what()))
                        .findFirst()
                        .flatMap(wait -> rollCallUpToAnswer(wait, reasons))
                        .filter(other -> onlyRefusal(other)
                                .filter(back -> back.node().equals(call.caller())
                                        && !back.why().equals(refusal.why()))
                                .isPresent()));
    }

    /** The refusal in a round that got too few answers, unless there were several. */
    private static Optional<Peer> onlyRefusal(RollCall call) {
        List<Peer> refusals = call.peers().stream()
                .filter(peer -> peer.fate() == ReplyStatus.REFUSED)
                .toList();
        return call.tooFew() && refusals.size() == 1
                ? Optional.of(refusals.getFirst())
                : Optional.empty();
    }

    private Optional<RollCall> rollCallUpToAnswer(Wait wait, List<Reason> reasons) {
        return Optional.of(upToAnswer(wait))
                .filter(shortened -> shortened.time.nanos() > 0)
                .flatMap(shortened -> rollCall(shortened, reasons));
    }

    /**
     * Adds the part of a wait that lies in the stretch. Does nothing for other reasons than waits.
     */
    private void addWait(
            @Nullable Reason reason, long untilNanos, Interval stretch, List<Wait> waits) {
        if (reason == null
                || reason.kind() != Reason.Kind.WAITS
                || untilNanos <= stretch.fromNanos()
                || story.timeline().stop(reason.node(), stretch.fromNanos()) != null) {
            return;
        }
        Optional<RoleSpan> next = story.timeline()
                .roles(reason.node(), reason.atNanos())
                .filter(role -> role.began().cause() > reason.cause()
                        && (reason.party().equals(reason.node())
                                || role.role().kind() != RoleKind.PROPOSER))
                .findFirst();
        Stream<? extends Span<?>> crash =
                story.timeline().crashes(reason.node(), reason.atNanos()).limit(1);
        long endNanos = Stream.concat(crash, next.stream())
                .mapToLong(Span::fromNanos)
                .reduce(untilNanos, Math::min);
        Interval time = new Interval(reason.atNanos(), endNanos).within(stretch);
        if (time.nanos() > 0) {
            waits.add(new Wait(reason, time));
        }
    }

    /**
     * The roll call of a wait; empty if it explains nothing. It covers the messages sent when the
     * wait began, and a leader's later requests.
     */
    private Optional<RollCall> rollCall(Wait wait, List<Reason> reasons) {
        Reason reason = wait.reason;
        RoleSpan role = story.timeline().role(reason.node(), wait.time.fromNanos());
        boolean replicates = reason.needed() > 0 && role != null && role.leads();
        Set<String> requestTypes =
                replicates ? askingTypes(reason.node(), wait.time.toNanos()) : new TreeSet<>();
        Set<NodeId> unasked = new TreeSet<>(story.nodes());
        unasked.remove(reason.node());
        List<Peer> earlier = role != null && replicates
                ? earlierAnswers(wait, reasons, role, requestTypes)
                : List.of();
        if (replicates && earlier.size() >= reason.needed()) {
            return Optional.empty();
        }
        earlier.forEach(peer -> unasked.remove(peer.node()));
        Interval time = new Interval(
                replicates ? wait.time.fromNanos() : reason.atNanos(), wait.time.toNanos());
        Predicate<Sent> asks = sent -> sent.cause() == reason.cause()
                || (replicates && requestTypes.contains(sent.message().type()));
        List<Peer> peers = new RollCalls(
                        story, reason.node(), time, asks.and(sent -> unasked.remove(sent.to())))
                .peers(sent -> replicates && sent.cause() == reason.cause());
        if (reason.needed() == 0
                && peers.stream()
                        .allMatch(peer -> peer.fate() == ReplyStatus.RECEIVED
                                || peer.fate() == ReplyStatus.SILENT)) {
            // The messages may have been replies, which need no answer.
            peers = List.of();
        }
        long obstacles = peers.stream().filter(Peer::isObstacle).count();
        long possibleAnswers = earlier.size()
                + peers.size()
                - obstacles
                + (role == null && peers.size() >= reason.needed() ? 0 : unasked.size());
        // A peer is not to blame for being late if its message left in the second half of the wait.
        boolean hadTime = peers.stream()
                .filter(peer -> peer.fate() == ReplyStatus.LATE && peer.isObstacle())
                .allMatch(peer -> 2 * (peer.message().atNanos() - time.fromNanos()) < time.nanos());
        boolean tooFew = obstacles > 0
                && hadTime
                && time.fromNanos() == reason.atNanos()
                && possibleAnswers < reason.needed();
        if (!tooFew && !replicates && beganOwnRound(reason, reasons)) {
            return Optional.empty();
        }
        return Optional.of(new RollCall(
                time.fromNanos(),
                time.toNanos(),
                reason.node(),
                reason.why(),
                Stream.concat(peers.stream(), earlier.stream()).toList(),
                tooFew));
    }

    /**
     * Whether the step that began to wait for a party also began a round of its own, as in Paxos.
     * Its messages then explain the wait only if they fail.
     */
    private static boolean beganOwnRound(Reason wait, List<Reason> reasons) {
        return !wait.party().equals(wait.node())
                && reasons.stream()
                        .anyMatch(reason -> reason.cause() == wait.cause()
                                && reason.party().equals(wait.node())
                                && reason.needed() > 0);
    }

    /**
     * Ends a wait when the node answered the waiting party, or when it applied an entry before the
     * stretch began.
     */
    private Wait upToAnswer(Wait wait) {
        Reason reason = wait.reason;
        long fromNanos = wait.time.fromNanos();
        return story.trace().events().stream()
                .takeWhile(event -> event.atNanos() < wait.time.toNanos())
                .filter(event -> event.cause() > reason.cause())
                .filter(event -> (event instanceof Noted noted
                                && noted.atNanos() < fromNanos
                                && noted.node().equals(reason.node())
                                && noted.fact() instanceof Fact.Apply)
                        || (event instanceof Sent sent
                                && sent.from().equals(reason.node())
                                && sent.to().equals(reason.party())
                                && sent.message() instanceof Response))
                .findFirst()
                .map(end -> new Wait(
                        reason, new Interval(fromNanos, Math.max(fromNanos, end.atNanos()))))
                .orElse(wait);
    }

    /**
     * The peers that may have answered a leader's earlier requests for this wait. Their answers
     * still count after the client has retried.
     */
    private List<Peer> earlierAnswers(
            Wait wait, List<Reason> reasons, RoleSpan role, Set<String> requestTypes) {
        Reason first = reasons.stream()
                .filter(reason -> reason.node().equals(role.node())
                        && reason.party().equals(wait.reason.party())
                        && reason.why().equals(wait.reason.why())
                        && reason.atNanos() >= role.fromNanos())
                .findFirst()
                .orElse(wait.reason);
        return new RollCalls(
                        story,
                        role.node(),
                        new Interval(first.atNanos(), wait.time.toNanos()),
                        sent -> sent.cause() >= first.cause()
                                && sent.atNanos() < wait.time.fromNanos()
                                && requestTypes.contains(sent.message().type()))
                .peers(sent -> true).stream()
                        .filter(peer -> peer.fate() == ReplyStatus.ANSWERED
                                || peer.fate() == ReplyStatus.RECEIVED)
                        .toList();
    }

    /**
     * The types of the messages that a leader has sent as it began to wait for answers. Others,
     * such as a mere heartbeat, ask for none.
     */
    private Set<String> askingTypes(NodeId leader, long untilNanos) {
        BitSet handlers = new BitSet();
        Reasons.between(story.trace(), 0, untilNanos).stream()
                .filter(reason -> reason.node().equals(leader)
                        && !reason.party().equals(leader)
                        && reason.needed() > 0)
                .forEach(reason -> handlers.set(reason.cause()));
        return story.facts
                .upTo(Sent.class, untilNanos)
                .filter(sent -> sent.cause() >= 0
                        && handlers.get(sent.cause())
                        && !sent.message().isUrgent())
                .map(sent -> sent.message().type())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
