package dev.anachron.explain.outage;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.explain.RollCall;
import dev.anachron.explain.RollCall.Fate;
import dev.anachron.explain.RollCall.Peer;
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
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds what nodes said that they waited for, and calls the roll of the messages that they sent for it. */
record NodeWaits(StoryBuilder story) {
    private static final int WAITS_AT_MOST = 3;

    /** A wait lasts until its node gives the party another reason, changes its role, or stops. */
    private record Wait(Reason reason, Interval time) {}

    /** The longest waits in a stretch, each for something else, among those that began since a moment. */
    List<RollCall> longest(long sinceNanos, Interval stretch, Predicate<Reason> wanted) {
        List<Wait> waits = new ArrayList<>();
        Map<List<NodeId>, Reason> open = new LinkedHashMap<>();
        for (Reason reason : Reasons.between(story.trace(), sinceNanos, stretch.toNanos())) {
            List<NodeId> key = List.of(reason.node(), reason.party());
            Reason before = open.get(key);
            // A client's retry goes on with the same wait, but a node that waits again has begun a
            // new round.
            boolean goesOn = before != null
                    && before.why().equals(reason.why())
                    && !reason.party().equals(reason.node())
                    && before.atNanos() >= stretch.fromNanos();
            if (wanted.test(reason) && !goesOn) {
                open.put(key, reason);
                add(before, reason.atNanos(), stretch, waits);
            }
        }
        open.values().forEach(reason -> add(reason, stretch.toNanos(), stretch, waits));
        Set<String> told = new TreeSet<>();
        List<RollCall> calls = waits.stream()
                .sorted(Comparator.comparingLong(one -> -one.time.nanos()))
                .filter(one -> told.add(one.reason.why()))
                .limit(WAITS_AT_MOST)
                .filter(one -> !mayHaveEnded(one))
                .flatMap(wait ->
                        Stream.of(rollCall(wait)).filter(call -> !mayBeAnswered(wait, call)))
                .toList();
        // Of a node's shorter waits, only those matter in which something went wrong.
        Set<NodeId> callers = new TreeSet<>();
        return calls.stream()
                .filter(call -> callers.add(call.caller()) || call.hasObstacle())
                .toList();
    }

    private void add(@Nullable Reason reason, long untilNanos, Interval stretch, List<Wait> waits) {
        if (reason == null
                || reason.kind() != Reason.Kind.WAITS
                || untilNanos <= stretch.fromNanos()
                || story.timeline().stop(reason.node(), stretch.fromNanos()) != null) {
            return;
        }
        long endNanos = Stream.concat(
                        story.timeline().crashes(reason.node(), reason.atNanos()),
                        story.timeline().roles().stream()
                                .filter(role -> role.node().equals(reason.node())
                                        && role.began().cause() > reason.cause()
                                        && (reason.party().equals(reason.node())
                                                || role.role().kind() != RoleKind.PROPOSER)))
                .mapToLong(Span::fromNanos)
                .reduce(untilNanos, Math::min);
        Interval time = new Interval(reason.atNanos(), endNanos).within(stretch);
        if (time.nanos() > 0) {
            waits.add(new Wait(reason, time));
        }
    }

    /** The messages are those of the handler that began to wait. A leader's next message to a follower asks for its whole log. */
    private RollCall rollCall(Wait wait) {
        Reason reason = wait.reason;
        RoleSpan role = story.timeline().role(reason.node(), wait.time.fromNanos());
        boolean replicates = reason.needed() > 0 && role != null && role.leads();
        Set<String> asking =
                replicates ? askingTypes(reason.node(), wait.time.toNanos()) : new TreeSet<>();
        Set<NodeId> unasked = new TreeSet<>(story.nodes());
        unasked.remove(reason.node());
        Interval time = new Interval(
                replicates ? wait.time.fromNanos() : reason.atNanos(), wait.time.toNanos());
        List<Peer> peers = new RollCalls(
                        story,
                        reason.node(),
                        time,
                        sent -> (sent.cause() == reason.cause()
                                        || (replicates
                                                && asking.contains(
                                                        sent.message().type())))
                                && unasked.remove(sent.to()))
                .peers(sent -> replicates && sent.cause() == reason.cause());
        if (reason.needed() == 0
                && peers.stream()
                        .allMatch(peer ->
                                peer.fate() == Fate.RECEIVED || peer.fate() == Fate.SILENT)) {
            peers = List.of(); // they may have been replies, which need no answer
        }
        long obstacles = peers.stream().filter(Peer::isObstacle).count();
        long possible = peers.size()
                - obstacles
                + (role == null && peers.size() >= reason.needed() ? 0 : unasked.size());
        // A peer is not to blame for being late if its message left in the second half of the wait.
        return new RollCall(
                time.fromNanos(),
                time.toNanos(),
                reason.node(),
                reason.why(),
                peers,
                obstacles > 0
                        // Answers that came before the roll call are not in it.
                        && time.fromNanos() == reason.atNanos()
                        && peers.stream()
                                .allMatch(peer -> peer.fate() != Fate.LATE
                                        || !peer.isObstacle()
                                        || peer.message().atNanos() - time.fromNanos()
                                                < time.toNanos()
                                                        - peer.message().atNanos())
                        && possible < reason.needed());
    }

    /** Whether the node has applied an entry or answered the party between its words and the stretch. */
    private boolean mayHaveEnded(Wait wait) {
        Reason reason = wait.reason;
        return story.trace().events().stream()
                .takeWhile(one -> one.atNanos() < wait.time.fromNanos())
                .filter(one -> one.cause() > reason.cause())
                .anyMatch(one -> (one instanceof Noted noted
                                && noted.node().equals(reason.node())
                                && noted.fact() instanceof Fact.Apply)
                        || (one instanceof Sent sent
                                && sent.from().equals(reason.node())
                                && sent.to().equals(reason.party())
                                && sent.message() instanceof Response));
    }

    /** If a later message is only late, the answer to the first one may have come in time. */
    private static boolean mayBeAnswered(Wait wait, RollCall call) {
        return call.atNanos() > wait.reason.atNanos()
                && call.peers().stream().anyMatch(peer -> peer.fate() == Fate.LATE);
    }

    /** The types of the messages that a leader has sent as it began to wait for answers. Others, such as a mere heartbeat, ask for none. */
    private Set<String> askingTypes(NodeId leader, long untilNanos) {
        BitSet handlers = new BitSet();
        Reasons.between(story.trace(), 0, untilNanos).stream()
                .filter(one -> one.node().equals(leader)
                        && !one.party().equals(leader)
                        && one.needed() > 0)
                .forEach(one -> handlers.set(one.cause()));
        return story.trace()
                .of(Sent.class)
                .takeWhile(sent -> sent.atNanos() <= untilNanos)
                .filter(sent -> sent.cause() >= 0
                        && handlers.get(sent.cause())
                        && !sent.message().isUrgent())
                .map(sent -> sent.message().type())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
