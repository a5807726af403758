package dev.anachron.audit;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.Path;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares claims about stretches of time with the messages and roles in the trace. It reads no
 * event's cause or disturbance.
 */
final class PathAuditor {

    private final Trace trace;

    PathAuditor(Trace trace) {
        this.trace = trace;
    }

    boolean isTrue(Path claim) {
        if (claim.atNanos() > claim.untilNanos()
                || claim.atNanos() < 0
                || claim.untilNanos() > trace.endNanos()) {
            return false;
        } else if (claim instanceof Path.Messages some) {
            Map<Long, TraceEvent> ends = new TreeMap<>();
            trace.of(Delivered.class).forEach(one -> ends.putIfAbsent(one.id(), one));
            trace.of(Dropped.class).forEach(one -> ends.put(one.id(), one));
            List<Sent> sent = within(Sent.class, claim)
                    .filter(one -> some.by().contains(one.from())
                            && some.to().contains(one.to())
                            && some.types().contains(one.message().type()))
                    .filter(one -> ended(one, ends.get(one.id()), some))
                    .toList();
            return sent.size() >= some.count()
                    && fits(some, sent, ends)
                    && sent.stream().map(Sent::from).toList().containsAll(some.by())
                    && sent.stream().map(Sent::to).toList().containsAll(some.to());
        } else if (claim instanceof Path.Refused refused) {
            return reasons(claim, Reason.Kind.REFUSES)
                                    .filter(one ->
                                            (!refused.always() || one.why().equals(refused.why()))
                                                    && refused.by().contains(one.node())
                                                    && refused.to().contains(one.party()))
                                    .count()
                            >= refused.count()
                    && (refused.type().isEmpty()
                            || within(Delivered.class, claim)
                                    .anyMatch(one -> refused.by().contains(one.to())
                                            && refused.to().contains(one.from())
                                            && one.message().type().equals(refused.type())))
                    && (refused.always()
                            || reasons(claim, Reason.Kind.REFUSES)
                                    .anyMatch(one -> refused.by().contains(one.node())
                                            && !one.why().equals(refused.why())))
                    && allSaid(refused.by(), Reason.Kind.REFUSES, refused.why(), claim);
        } else if (claim instanceof Path.Waited waited) {
            return allSaid(waited.by(), Reason.Kind.WAITS, waited.what(), claim);

        } else if (claim instanceof Path.Leaderless) {
            return isLeaderless(claim);
        } else if (claim instanceof Path.Stopped stopped) {
            return wereStopped(stopped);
        } else if (claim instanceof Path.Queue queue) {
            return hadQueue(queue);
        }
        throw new AssertionError("no check for " + claim.getClass());
    }

    private <T extends TraceEvent> Stream<T> within(Class<T> kind, Path claim) {
        return trace.of(kind)
                .filter(one ->
                        one.atNanos() >= claim.atNanos() && one.atNanos() <= claim.untilNanos());
    }

    private boolean ended(Sent sent, @Nullable TraceEvent end, Path.Messages claim) {
        FaultChanged fault = claim.fault();
        long endNanos = end == null
                ? SimTime.NEVER
                : end instanceof Delivered message ? message.arrivedNanos() : end.atNanos();
        if (fault != null && fault.atNanos() > endNanos) {
            return false;
        }
        return switch (claim.end()) {
            case LOST, QUEUE_FULL -> end instanceof Dropped;
            case RECEIVER_DOWN ->
                end instanceof Dropped
                        && was(sent.to(), ProcessChanged.Change.CRASHED, sent.atNanos(), endNanos);
            case RECEIVER_PAUSED ->
                was(
                        sent.to(),
                        ProcessChanged.Change.PAUSED,
                        sent.atNanos(),
                        end == null ? endNanos : end.atNanos());
            case QUEUED, BEHIND_DISK -> end instanceof Delivered got && got.atNanos() > endNanos;
            case HELD, LATE -> !(end instanceof Dropped) && endNanos > sent.atNanos();
            case UNDER_WAY -> !(end instanceof Dropped) && isNews(sent);
            case IGNORED -> end instanceof Delivered;
        };
    }

    /** Nobody needs a message that it has handled before. */
    private boolean isNews(Sent sent) {
        return trace.of(Delivered.class)
                .takeWhile(one -> one.atNanos() < sent.atNanos())
                .noneMatch(one -> one.from().equals(sent.from())
                        && one.to().equals(sent.to())
                        && one.message().equals(sent.message()));
    }

    /** Whether a node had crashed, or was paused, at some moment between two others. */
    boolean was(NodeId node, ProcessChanged.Change state, long fromNanos, long toNanos) {
        List<ProcessChanged> changes = trace.of(ProcessChanged.class)
                .filter(one ->
                        one.node().equals(node) && one.change() != ProcessChanged.Change.REFUSED)
                .toList();
        return IntStream.range(0, changes.size())
                .anyMatch(i -> changes.get(i).change() == state
                        && changes.get(i).atNanos() <= toNanos
                        && (i + 1 == changes.size() || changes.get(i + 1).atNanos() >= fromNanos));
    }

    private Stream<Reason> reasons(Path claim, Reason.Kind kind) {
        return trace.reasons().stream()
                .filter(one -> one.kind() == kind
                        && one.atNanos() >= claim.atNanos()
                        && one.atNanos() <= claim.untilNanos());
    }

    private boolean allSaid(List<NodeId> nodes, Reason.Kind kind, String why, Path claim) {
        return reasons(claim, kind)
                .filter(one -> one.why().equals(why))
                .map(Reason::node)
                .toList()
                .containsAll(nodes);
    }

    static Optional<Response> response(Message message) {
        return Optional.ofNullable(
                message instanceof Routed routed
                        ? routed.response()
                        : message instanceof Response response ? response : null);
    }

    private boolean isLeaderless(Path claim) {
        Ledger then = Ledger.after(trace, claim.atNanos());
        return then.nodes().stream()
                        .map(node -> then.of(node).role)
                        .noneMatch(role -> role != null && role.leads())
                && within(Noted.class, claim)
                        .noneMatch(one -> Roles.leads(one.fact())
                                && one.atNanos() > claim.atNanos()
                                && one.atNanos() < claim.untilNanos());
    }

    /** The purpose, the fault and the time on the way. */
    private boolean fits(Path.Messages some, List<Sent> sent, Map<Long, TraceEvent> ends) {
        FaultChanged fault = some.fault();
        List<Long> took = sent.stream()
                .flatMap(one -> ends.get(one.id()) instanceof Delivered end
                        ? Stream.of(
                                end.arrivedNanos() - one.atNanos(), end.atNanos() - one.atNanos())
                        : Stream.empty())
                .toList();
        return (fault == null
                        || (fault.began() && trace.of(FaultChanged.class).anyMatch(fault::equals)))
                && (some.totalNanos() == 0
                        || (took.stream().anyMatch(nanos -> nanos <= some.tookNanos())
                                && took.stream().anyMatch(nanos -> nanos >= some.tookNanos())))
                && sent.stream().anyMatch(one -> switch (some.purpose()) {
                    case REQUEST -> one.message() instanceof Request;
                    case ANSWER -> response(one.message()).isPresent();
                    case OTHER -> response(one.message()).isEmpty();
                });
    }

    private boolean hadQueue(Path.Queue queue) {
        Map<String, Request> latest = new TreeMap<>();
        List<Boolean> outdated = new ArrayList<>();
        boolean waited = false;
        for (TraceEvent event : trace.events()) {
            if (event instanceof Sent sent
                    && sent.message() instanceof Request request
                    && request.client().equals(sent.from())) {
                latest.put(sent.from() + " " + request.serial(), request);
            } else if (event instanceof Delivered one
                    && one.to().equals(queue.node())
                    && one.atNanos() >= queue.atNanos()
                    && one.atNanos() <= queue.untilNanos()) {
                waited |= one.atNanos() - one.arrivedNanos() == queue.longestNanos();
                if (one.message() instanceof Request request) {
                    Request last =
                            latest.getOrDefault(request.client() + " " + request.serial(), request);
                    outdated.add(last.attempt() > request.attempt());
                }
            }
        }
        return waited
                && outdated.size() == queue.taken()
                && Collections.frequency(outdated, true) == queue.outdated();
    }

    private boolean wereStopped(Path.Stopped claim) {
        Ledger then = Ledger.after(trace, claim.atNanos());
        List<NodeId> all =
                Stream.concat(claim.down().stream(), claim.paused().stream()).toList();
        return claim.down().stream().noneMatch(node -> then.of(node).up)
                && claim.paused().stream().allMatch(node -> then.of(node).paused)
                && within(ProcessChanged.class, claim)
                        .noneMatch(one -> all.contains(one.node())
                                && one.change() != ProcessChanged.Change.REFUSED
                                && one.atNanos() > claim.atNanos()
                                && one.atNanos() < claim.untilNanos());
    }
}
