package dev.anachron.audit;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.Path;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Completed;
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
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares claims about stretches of time with the messages and roles in the trace. It reads no event's cause or disturbance. */
final class PathAuditor {
    private static final long PROMPT_NANOS = SimTime.MILLI;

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
        } else if (claim instanceof Path.PutOff answers) {
            return within(Sent.class, claim)
                                    .filter(one -> answers.by().contains(one.from())
                                            && response(one.message())
                                                    .filter(answer -> answer.type()
                                                                    .equals(answers.answer()
                                                                            .type())
                                                            && (!(answer
                                                                            instanceof
                                                                            Response.Redirect to)
                                                                    || Objects.equals(
                                                                            to.leader(),
                                                                            ((Response.Redirect)
                                                                                            answers
                                                                                                    .answer())
                                                                                    .leader())))
                                                    .isPresent())
                                    .count()
                            >= answers.count()
                    && within(Sent.class, claim)
                            .flatMap(one -> response(one.message()).stream())
                            .anyMatch(answers.answer()::equals);
        } else if (claim instanceof Path.Unanswered requests) {
            return areUnanswered(requests);
        } else if (claim instanceof Path.Leaderless) {
            return isLeaderless(claim);
        } else if (claim instanceof Path.Stopped stopped) {
            return wereStopped(stopped);
        } else if (claim instanceof Path.Silent silent) {
            return within(Sent.class, claim)
                            .noneMatch(one -> one.from().equals(silent.client())
                                    && one.atNanos() > claim.atNanos()
                                    && one.atNanos() < claim.untilNanos())
                    && (silent.asked() == null
                            || within(Sent.class, claim)
                                    .anyMatch(one -> one.atNanos() == claim.atNanos()
                                            && one.from().equals(silent.client())
                                            && one.to().equals(silent.asked())))
                    && (!silent.gaveUp()
                            || within(Completed.class, claim)
                                    .anyMatch(one -> one.atNanos() == claim.untilNanos()
                                            && one.client().equals(silent.client())
                                            && !one.outcome().equals("ok")))
                    && (!silent.paused()
                            || was(
                                    silent.client(),
                                    ProcessChanged.Change.PAUSED,
                                    claim.atNanos(),
                                    claim.untilNanos()));
        } else if (claim instanceof Path.Asked asked) {
            List<NodeId> all = within(Sent.class, claim)
                    .filter(one ->
                            one.from().equals(asked.client()) && one.atNanos() < claim.untilNanos())
                    .map(Sent::to)
                    .toList();
            return all.containsAll(asked.nodes())
                    && asked.only() == asked.nodes().containsAll(all);
        } else if (claim instanceof Path.NeverStood) {
            return candidacies(claim).allMatch(one -> one.atNanos() == claim.untilNanos());
        } else if (claim instanceof Path.Queue queue) {
            return hadQueue(queue);
        } else if (claim instanceof Path.SlowWork work) {
            return !Ledger.after(trace, work.untilNanos() - 1).of(work.node()).paused
                    && within(TraceEvent.Input.class, claim)
                            .anyMatch(one -> one.atNanos() == work.atNanos()
                                    && one.process().equals(work.node()))
                    && within(TraceEvent.class, claim)
                            .filter(one -> one.atNanos() == work.untilNanos()
                                    && one.place().equals(work.node().name())
                                    && (one instanceof Sent || one instanceof TraceEvent.Saved))
                            .limit(1)
                            .anyMatch(one -> one instanceof TraceEvent.Saved == work.wrote());
        } else if (claim instanceof Path.More more) {
            return sent(more, more.atNanos(), more.untilNanos()) == more.count()
                    && sent(more, 2 * more.atNanos() - more.untilNanos(), more.atNanos())
                            == more.before();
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
                was(sent.to(), ProcessChanged.Change.PAUSED, sent.atNanos(), endNanos);
            case HELD, LATE -> !(end instanceof Dropped) && endNanos > sent.atNanos();
            case UNDER_WAY -> !(end instanceof Dropped) && isNews(sent);
            case IGNORED -> end instanceof Delivered;
            case GIVEN_UP -> end instanceof Delivered answer && hasGivenUp(answer);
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

    /** Whether the operation for which the client had first sent this request had ended without an answer. */
    private boolean hasGivenUp(Delivered answer) {
        long serial = response(answer.message()).orElseThrow().serial();
        return trace.events().stream()
                .dropWhile(one -> !(one instanceof Sent sent
                        && sent.from().equals(answer.to())
                        && sent.message() instanceof Request request
                        && request.serial() == serial))
                .filter(one -> one instanceof Completed end && end.client().equals(answer.to()))
                .limit(1)
                .anyMatch(end -> end.atNanos() <= answer.atNanos()
                        && !((Completed) end).outcome().equals("ok"));
    }

    /** Whether a node had crashed, or was paused, at some moment between two others. */
    private boolean was(NodeId node, ProcessChanged.Change state, long fromNanos, long toNanos) {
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

    private static Optional<Response> response(Message message) {
        return Optional.ofNullable(
                message instanceof Routed routed
                        ? routed.response()
                        : message instanceof Response response ? response : null);
    }

    private boolean areUnanswered(Path.Unanswered claim) {
        List<Sent> answers = within(Sent.class, claim)
                .filter(one -> one.to().equals(claim.to().get(0))
                        && response(one.message()).isPresent())
                .toList();
        long open = within(Delivered.class, claim)
                .filter(one -> claim.by().contains(one.to())
                        && one.message() instanceof Request request
                        && request.client().equals(claim.to().get(0))
                        && answers.stream()
                                .filter(sent -> sent.from().equals(one.to())
                                        && sent.atNanos() >= one.atNanos()
                                        && sent.atNanos() < one.atNanos() + PROMPT_NANOS)
                                .flatMap(sent -> response(sent.message()).stream())
                                .noneMatch(answer -> answer.serial() == request.serial()
                                        && answer.attempt() == request.attempt()))
                .count();
        return open >= claim.count();
    }

    private Stream<Noted> candidacies(Path claim) {
        return within(Noted.class, claim)
                .filter(one -> one.fact() instanceof Fact.Role role && role.stands());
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

    private long sent(Path.More more, long fromNanos, long toNanos) {
        return trace.of(Sent.class)
                .filter(one -> one.atNanos() >= fromNanos
                        && one.atNanos() < toNanos
                        && one.to().equals(more.node())
                        && one.message().type().equals(more.type()))
                .count();
    }

    private boolean hadQueue(Path.Queue queue) {
        Map<NodeId, Request> latest = new TreeMap<>();
        List<Boolean> outdated = new ArrayList<>();
        boolean waited = false;
        for (TraceEvent event : trace.events()) {
            if (event instanceof Sent sent
                    && sent.message() instanceof Request request
                    && request.client().equals(sent.from())) {
                latest.put(sent.from(), request);
            } else if (event instanceof Delivered one
                    && one.to().equals(queue.node())
                    && one.atNanos() >= queue.atNanos()
                    && one.atNanos() <= queue.untilNanos()) {
                waited |= one.atNanos() - one.arrivedNanos() == queue.longestNanos();
                if (one.message() instanceof Request request) {
                    Request last = latest.getOrDefault(request.client(), request);
                    outdated.add(last.serial() > request.serial()
                            || (last.serial() == request.serial()
                                    && last.attempt() > request.attempt()));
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
                                && one.atNanos() < claim.untilNanos())
                && claim.total()
                        == trace.shards().all().stream()
                                .mapToInt(shard -> shard.nodes().size())
                                .sum()
                && (!claim.noMajority() || 2 * all.size() >= claim.total());
    }
}
