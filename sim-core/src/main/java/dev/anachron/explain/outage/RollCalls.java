package dev.anachron.explain.outage;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.explain.RollCall;
import dev.anachron.explain.RollCall.Peer;
import dev.anachron.explain.RollCall.ReplyStatus;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.trace.CriticalPaths;
import dev.anachron.trace.CriticalPaths.Part;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Input;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the peers of a {@link RollCall}: follows the messages that one caller sent in an interval,
 * and their answers, through the trace, and classifies what became of each, such as answered, lost
 * or late.
 */
final class RollCalls {
    private final StoryBuilder story;
    private final NodeId caller;
    private final Interval time;
    private final CriticalPaths paths;
    private final List<Call> calls = new ArrayList<>();
    private final Map<Long, Call> underWay = new TreeMap<>();
    private final Map<Integer, Call> byInput = new TreeMap<>();
    private final Map<List<Object>, Call> byRequest = new LinkedHashMap<>();

    /** By peer, when it last sent the caller something in this time. */
    private final Map<NodeId, Long> lastSentNanos = new TreeMap<>();

    /** By peer, the serial of the latest request whose result the caller has got from it. */
    private final Map<NodeId, Long> lastDone = new TreeMap<>();

    /**
     * The ids of messages that repeat a request to a peer whose result has already arrived, as in
     * PBFT.
     */
    private final Set<Long> needlessIds = new TreeSet<>();

    /** One message of the caller, and what became of it and of its answer. */
    private static final class Call {
        final Sent sent;

        @Nullable
        Delivered handled;

        @Nullable
        Sent reply;

        @Nullable
        Dropped dropped;

        @Nullable
        Disturbance disturbance;

        boolean answered;

        /**
         * The longest part of the delay. Set once the message, its handler or its answer has turned
         * out to be late.
         */
        @Nullable
        Part delay;

        Call(Sent sent) {
            this.sent = sent;
        }
    }

    /**
     * Reads the trace, and follows the wanted ones of the messages that the caller sent in this
     * time.
     */
    RollCalls(StoryBuilder story, NodeId caller, Interval time, Predicate<Sent> wanted) {
        this.story = story;
        this.caller = caller;
        this.time = time;
        this.paths = new CriticalPaths(story.timeline());
        for (TraceEvent event : story.trace().events()) {
            if (event instanceof Delivered delivery
                    && delivery.to().equals(caller)
                    && delivery.message() instanceof Response.Done done) {
                lastDone.merge(delivery.from(), done.serial(), Math::max);
            }
            if (event.atNanos() > time.toNanos() && underWay.isEmpty() && byInput.isEmpty()) {
                break;
            } else if (event.atNanos() >= time.fromNanos()) {
                paths.take(event);
                take(event);
                if (event instanceof Sent sent
                        && sent.from().equals(caller)
                        && !sent.to().equals(caller)
                        && sent.atNanos() < time.toNanos()
                        && wanted.test(sent)) {
                    follow(sent);
                }
            }
        }
    }

    private void follow(Sent sent) {
        Call call = new Call(sent);
        calls.add(call);
        underWay.put(sent.id(), call);
        if (sent.message() instanceof Request request && request.client().equals(caller)) {
            byRequest.put(List.of(sent.to(), request.serial(), request.attempt()), call);
            if (lastDone.getOrDefault(sent.to(), -1L) == request.serial()) {
                needlessIds.add(sent.id());
            }
        }
    }

    private void take(TraceEvent event) {
        if (event instanceof Dropped dropped && underWay.containsKey(dropped.id())) {
            Call call = underWay.remove(dropped.id());
            call.dropped = dropped;
            call.disturbance = dropped.disturbance();
        } else if (event instanceof Delivered delivery && underWay.containsKey(delivery.id())) {
            Call call = underWay.remove(delivery.id());
            call.disturbance =
                    delivery.disturbance() == null ? call.disturbance : delivery.disturbance();
            if (call.handled == null) {
                call.handled = delivery;
                byInput.put(delivery.number(), call);
            } else {
                call.answered = delivery.atNanos() <= time.toNanos();
            }
            noteDelay(call, delivery);
        } else if (!(event instanceof Input)) {
            Call call = byInput.get(event.cause());
            if (call != null && call.delay == null && call.reply == null) {
                noteDelay(call, event);
            }
            if (event instanceof Sent sent && sent.to().equals(caller)) {
                takeReply(sent, call);
            }
        }
    }

    private void takeReply(Sent sent, @Nullable Call byCause) {
        Response response = response(sent);
        boolean inTime = sent.atNanos() <= time.toNanos();
        Call call = response == null || byRequest.isEmpty()
                ? byCause
                : byRequest.get(
                        List.<Object>of(sent.from(), response.serial(), response.attempt()));
        if (inTime) {
            lastSentNanos.put(sent.from(), sent.atNanos());
        }
        if (call != null
                && call.reply == null
                && call.handled != null
                && (inTime || call.equals(byCause))) {
            call.reply = sent;
            byInput.remove(call.handled.number());
            underWay.put(sent.id(), call);
        }
    }

    private void noteDelay(Call call, TraceEvent event) {
        if (event.atNanos() > time.toNanos()) {
            call.delay = paths.before(event, call.sent.atNanos()).getFirst();
        }
    }

    private static @Nullable Response response(Sent sent) {
        return sent.message() instanceof Routed routed
                ? routed.response()
                : sent.message() instanceof Response response ? response : null;
    }

    /**
     * For each peer, the caller's message that got furthest. A peer is left out if only a needless
     * repetition to it failed.
     *
     * @param isNew whether a message between nodes needs an answer of its own, so that getting none
     *     counts as silence
     */
    List<Peer> peers(Predicate<Sent> isNew) {
        Map<Integer, String> refusals = new TreeMap<>();
        long lastNanos = calls.stream()
                .flatMap(call -> Stream.<TraceEvent>concat(
                        Stream.ofNullable(call.handled), Stream.ofNullable(call.reply)))
                .mapToLong(event -> event.atNanos() + 1)
                .reduce(time.toNanos(), Math::max);
        story.facts
                .refusals(time.fromNanos(), lastNanos)
                .filter(reason -> reason.party().equals(caller))
                .forEach(reason -> refusals.put(reason.cause(), reason.why()));
        Map<NodeId, Peer> peers = new TreeMap<>();
        calls.forEach(call -> peers.merge(
                call.sent.to(),
                peer(call, refusals, isNew.test(call.sent)),
                (earlier, later) -> isMoreTelling(later, earlier) ? later : earlier));
        return peers.values().stream()
                .filter(peer -> !peer.isObstacle()
                        || !needlessIds.contains(peer.message().id()))
                .toList();
    }

    private static boolean isMoreTelling(Peer later, Peer first) {
        // A client's retry that got through does not show why the retry was needed.
        boolean retry = List.of(ReplyStatus.SILENT, ReplyStatus.RECEIVED, ReplyStatus.ANSWERED)
                        .contains(later.fate())
                && first.fate() != ReplyStatus.LATE
                && first.isObstacle()
                && first.fault() != null
                && later.message().message() instanceof Request;
        return !retry
                && later.fate().compareTo(first.fate()) > 0
                && (later.fate() != ReplyStatus.LATE || later.isObstacle());
    }

    /** {@code DOWN} or {@code PAUSED}; empty if the peer ran at that moment. */
    private Optional<ReplyStatus> stopped(Call call, long atNanos) {
        return Optional.ofNullable(story.timeline().stop(call.sent.to(), atNanos))
                .map(stop -> stop.began().change() == ProcessChanged.Change.PAUSED
                        ? ReplyStatus.PAUSED
                        : ReplyStatus.DOWN);
    }

    private Peer peer(Call call, Map<Integer, String> refusals, boolean isNew) {
        String why = call.handled == null
                        || (call.reply != null && call.reply.message().isAcknowledgement())
                ? ""
                : refusals.getOrDefault(
                        call.reply == null ? call.handled.number() : call.reply.cause(), "");
        Response answer = call.reply == null ? null : response(call.reply);
        ReplyStatus fate = fate(
                call,
                isNew,
                !why.isEmpty() || (answer != null && !(answer instanceof Response.Done)));
        Disturbance disturbance = call.disturbance != null
                ? call.disturbance
                : story.trace().aftermath().underWay().get(call.sent.id());
        boolean refused = fate == ReplyStatus.REFUSED;
        return new Peer(
                call.sent,
                fate,
                disturbance == null ? null : blamedFault(fate, disturbance),
                refused || fate == ReplyStatus.LATE ? why : "",
                refused ? answer : null,
                fate == ReplyStatus.LATE ? call.delay : null,
                call.handled != null && call.handled.atNanos() < time.toNanos(),
                fate.compareTo(ReplyStatus.LATE) > 0 ? resumed(call) : null);
    }

    /**
     * The fault behind a disturbance; null if the disturbance did not decide the message's fate.
     */
    private @Nullable FaultChanged blamedFault(ReplyStatus fate, Disturbance disturbance) {
        boolean harmless = fate == ReplyStatus.ANSWERED
                || fate == ReplyStatus.RECEIVED
                || (fate == ReplyStatus.DOWN && disturbance.effect() == Disturbance.Effect.LOST);
        return harmless ? null : story.faults().strike(disturbance.fault());
    }

    /**
     * The end of a pause that delayed the peer's reaction; null if there was none. Without it, the
     * story would show a paused peer acting.
     */
    private @Nullable ProcessChanged resumed(Call call) {
        TraceEvent acted = call.reply != null && call.reply.atNanos() <= time.toNanos()
                ? call.reply
                : call.handled;
        ProcessChanged last = null;
        for (Span<ProcessChanged> stop : story.timeline().stops()) {
            if (acted != null
                    && stop.ended() instanceof ProcessChanged end
                    && end.change() == ProcessChanged.Change.RESUMED
                    && end.node().equals(call.sent.to())
                    && end.atNanos() > call.sent.atNanos()
                    && end.atNanos() <= acted.atNanos()) {
                last = end;
            }
        }
        return last;
    }

    private ReplyStatus fate(Call call, boolean isNew, boolean refused) {
        boolean replied = call.reply != null && call.reply.atNanos() <= time.toNanos();
        Optional<ReplyStatus> stateAtSend = stopped(call, call.sent.atNanos());
        Optional<ReplyStatus> stateAtEnd = stopped(call, time.toNanos() - 1);
        if (call.answered) {
            return refused ? ReplyStatus.REFUSED : ReplyStatus.ANSWERED;
        } else if (call.dropped != null && replied) {
            return ReplyStatus.ANSWER_LOST;
        } else if (call.dropped != null && call.handled == null) {
            return switch (call.dropped.disturbance().effect()) {
                case RECEIVER_DOWN -> stateAtSend.orElse(ReplyStatus.DOWN);
                case QUEUE_FULL -> ReplyStatus.QUEUE_FULL;
                // A node that was down would not have answered either.
                default -> stateAtSend.filter(ReplyStatus.DOWN::equals).orElse(ReplyStatus.LOST);
            };
        } else if (stateAtEnd.isPresent() && !replied) {
            return stateAtSend.filter(fate -> call.handled == null).orElse(stateAtEnd.get());
        } else if (call.delay != null) {
            return ReplyStatus.LATE;
        } else if (call.handled == null) {
            return ReplyStatus.UNDER_WAY;
        } else if (refused) {
            return ReplyStatus.REFUSED;
        }
        // Among nodes, an earlier message may have been the answer.
        return (isNew || call.sent.message() instanceof Request)
                        && lastSentNanos.getOrDefault(call.sent.to(), -1L) < call.handled.atNanos()
                ? ReplyStatus.SILENT
                : ReplyStatus.RECEIVED;
    }

    /** The roll call of a leader's first message to each of the {@code others} in this time. */
    static RollCall ofLeader(
            StoryBuilder story, NodeId leader, Interval time, List<NodeId> others) {
        Set<NodeId> unasked = new TreeSet<>(others);
        List<Peer> peers = new RollCalls(story, leader, time, sent -> unasked.remove(sent.to()))
                .peers(_ -> false);
        return new RollCall(
                peers.stream()
                        .mapToLong(peer -> peer.message().atNanos())
                        .min()
                        .orElse(time.fromNanos()),
                time.toNanos(),
                leader,
                "",
                peers,
                false);
    }
}
