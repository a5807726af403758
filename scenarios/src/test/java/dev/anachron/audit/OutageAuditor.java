package dev.anachron.audit;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.SimTime;
import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.Claim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.Path;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Clocks;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.ClockChanged;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares each {@link OutageClaim} with the trace. */
record OutageAuditor(Auditor auditor) {

    boolean isTrue(OutageClaim claim) {
        if (claim instanceof OutageClaim.Outage outage) {
            return gotNoAnswer(outage);
        } else if (claim instanceof OutageClaim.Stretch stretch) {
            return stretch.nanos() > 0
                    && new WaitAuditor(auditor.trace).fill(stretch)
                    && (!stretch.open()
                            || auditor.run.history().operations().stream()
                                    .anyMatch(one -> !one.ok()
                                            && one.returnedNanos() == stretch.untilNanos()))
                    && stretch.claims()
                            .allMatch(one -> auditor.isTrue(one) && belongs(one, stretch));
        } else if (claim instanceof OutageClaim.Mute mute) {
            return wereMute(mute);
        } else if (claim instanceof OutageClaim.Sides sides) {
            return wereApart(sides);
        } else if (claim instanceof OutageClaim.TimerDrift drift) {
            return drift.atNanos() < drift.untilNanos()
                    && drift.nodes().stream()
                            .allMatch(node -> drift(node, drift.atNanos()) == drift.driftPpb()
                                    && drift(node, drift.untilNanos() - 1) == drift.driftPpb());
        } else if (claim instanceof OutageClaim.TimedOut timeouts) {
            return timedOut(timeouts);
        } else if (claim instanceof OutageClaim.HeartbeatsWentOn beats) {
            return leads(beats.leader(), beats.atNanos())
                    && leads(beats.leader(), beats.untilNanos() - 1)
                    && beats.followers().stream().allMatch(node -> followed(node, beats));
        } else if (claim instanceof OutageClaim.RareHeartbeats late) {
            return wereRare(late);
        } else if (claim instanceof OutageClaim.LeaderLost lost) {
            return wasLost(lost);
        } else if (claim instanceof OutageClaim.Elections all) {
            return isTrue(all.typical())
                    && all.shard().equals(auditor.run.shard().name())
                    && all.count()
                            == between(Noted.class, all.fromNanos() - 1, all.atNanos() + 1)
                                    .filter(one -> Roles.leads(one.fact()))
                                    .count();
        }
        throw new AssertionError("no check for " + claim.getClass());
    }

    /** Without the events at these two moments. */
    private <E extends TraceEvent> Stream<E> between(Class<E> kind, long fromNanos, long toNanos) {
        return auditor.trace
                .of(kind)
                .filter(one -> one.atNanos() > fromNanos && one.atNanos() < toNanos);
    }

    private boolean gotNoAnswer(OutageClaim.Outage outage) {
        List<Operation> own = auditor.run.history().operations().stream()
                .filter(one -> one.client().equals(outage.client()))
                .toList();
        Shards shards = auditor.trace.shards();
        Operation slow = outage.slow();
        return !own.isEmpty()
                && (shards.divided()
                        || outage.shard().equals(auditor.run.shard().name()))
                && own.stream()
                        .noneMatch(one -> one.ok()
                                && slow == null
                                && (!shards.divided()
                                        || shards.of(one.command().key())
                                                .name()
                                                .equals(outage.shard()))
                                && one.invokedNanos() > outage.fromNanos()
                                && one.returnedNanos() < outage.atNanos())
                && (slow == null
                        || (own.contains(slow)
                                && slow.invokedNanos() == outage.fromNanos()
                                && slow.returnedNanos() == outage.atNanos()))
                && outage.answeredNanos()
                        == own.stream()
                                .filter(Operation::ok)
                                .mapToLong(Operation::returnedNanos)
                                .filter(nanos -> nanos >= outage.atNanos())
                                .min()
                                .orElse(SimTime.NEVER)
                && (outage.healedNanos() == SimTime.NEVER
                        || auditor.trace
                                .of(FaultChanged.class)
                                .anyMatch(one -> one.atNanos() == outage.healedNanos()))
                && outage.stretches().stream()
                        .allMatch(one -> one.atNanos() >= outage.fromNanos()
                                && one.untilNanos() <= outage.atNanos()
                                && isTrue(one));
    }

    /** A node that waits must run. */
    private boolean belongs(Claim claim, OutageClaim.Stretch stretch) {
        if (claim instanceof Path.Waited waited) {
            Ledger then = Ledger.after(auditor.trace, stretch.atNanos());
            return waited.by().stream().map(then::of).allMatch(node -> node.up && !node.paused);
        } else if (claim instanceof Path.Messages some
                && some.end() == Path.End.GIVEN_UP
                && some.count() == 1) {
            return false; // A single answer of that kind follows from the wait.
        } else if (claim instanceof Path path
                && (path instanceof Path.Stopped
                        || path instanceof Path.Leaderless
                        || path instanceof Path.Messages
                        || path instanceof Path.Refused)) {
            return path.atNanos() >= stretch.atNanos() && path.untilNanos() <= stretch.untilNanos();
        }
        return claim.atNanos() <= stretch.untilNanos();
    }

    private boolean wereMute(OutageClaim.Mute mute) {
        FaultType type = mute.disk() ? FaultType.DISK : FaultType.BYZANTINE;
        return mute.atNanos() < mute.untilNanos()
                && between(Sent.class, mute.atNanos(), mute.untilNanos())
                        .noneMatch(one -> mute.nodes().contains(one.from())
                                && !one.to().equals(one.from())
                                && !(mute.disk() && one.message().isUrgent()))
                && between(FaultChanged.class, -1, mute.untilNanos())
                        .map(FaultChanged::description)
                        .filter(fault -> fault.type() == type)
                        .flatMap(fault -> fault.parties().stream())
                        .toList()
                        .containsAll(mute.nodes());
    }

    private boolean wereApart(OutageClaim.Sides sides) {
        List<NodeId> nodes = auditor.trace.shards().all().stream()
                .flatMap(shard -> shard.nodes().stream())
                .toList();
        Predicate<NodeId> near =
                party -> party.equals(sides.client()) || sides.near().contains(party);
        Predicate<NodeId> far =
                party -> sides.far().contains(party) || sides.farClients().contains(party);
        Ledger then = Ledger.after(auditor.trace, sides.atNanos());
        Set<Long> across = between(Sent.class, sides.atNanos() - 1, sides.untilNanos())
                .filter(one -> (near.test(one.from()) && far.test(one.to()))
                        || (far.test(one.from()) && near.test(one.to())))
                .map(Sent::id)
                .collect(Collectors.toSet());
        return !across.isEmpty()
                && between(Delivered.class, sides.atNanos(), sides.untilNanos())
                        .noneMatch(one -> across.contains(one.id()))
                && sides.far().stream().noneMatch(near)
                && sides.total() == nodes.size()
                && nodes.stream()
                        .filter(near.or(far).negate())
                        .map(then::of)
                        .allMatch(node -> !node.up || node.paused)
                && (sides.client() == null
                        || auditor.trace
                                .of(Sent.class)
                                .anyMatch(one -> across.contains(one.id())
                                        && (one.from().equals(sides.client())
                                                || one.to().equals(sides.client()))));
    }

    private long drift(NodeId node, long atNanos) {
        return between(ClockChanged.class, -1, atNanos + 1)
                .filter(one -> one.node().equals(node))
                .mapToLong(one -> one.monotonic().driftPpb())
                .reduce(0, (one, later) -> later);
    }

    /** A timer runs from the input that set it, from the write of that handler, or from the start of its node. */
    private long setNanos(TimerFired fired) {
        return between(TraceEvent.class, -1, fired.atNanos() + 1)
                .filter(one -> fired.cause() == TraceEvent.NO_INPUT
                        ? one instanceof ProcessChanged changed
                                && changed.node().equals(fired.node())
                                && changed.change() == ProcessChanged.Change.RESTARTED
                        : one instanceof TraceEvent.Input input
                                ? input.number() == fired.cause()
                                : one instanceof TraceEvent.Saved && one.cause() == fired.cause())
                .mapToLong(TraceEvent::atNanos)
                .max()
                .orElse(0);
    }

    private boolean timedOut(OutageClaim.TimedOut claim) {
        Set<Integer> decisive = auditor.trace.events().stream()
                .filter(one -> one instanceof TraceEvent.Completed
                        || (one instanceof Noted noted && noted.fact() instanceof Fact.Role))
                .map(TraceEvent::cause)
                .collect(Collectors.toSet());
        List<TimerFired> timers = between(
                        TimerFired.class, claim.atNanos() - 1, claim.untilNanos() + 1)
                .filter(one ->
                        claim.parties().contains(one.node()) && decisive.contains(one.number()))
                .toList();
        List<Long> lengths = timers.stream()
                .map(one -> one.dueNanos() - setNanos(one))
                .filter(nanos -> nanos >= claim.shortestNanos() && nanos <= claim.longestNanos())
                .toList();
        Set<List<Object>> questions = auditor.trace
                .of(Sent.class)
                .map(one -> List.<Object>of(one.from(), one.to(), one.atNanos()))
                .collect(Collectors.toSet());
        return lengths.size() >= claim.count()
                && (claim.answerNanos() == 0
                        || (claim.count() > claim.parties().size()
                                && claim.answerNanos() > claim.longestNanos()))
                && lengths.containsAll(List.of(claim.shortestNanos(), claim.longestNanos()))
                && timers.stream().map(TimerFired::node).toList().containsAll(claim.parties())
                && timers.stream()
                        .map(TimerFired::atNanos)
                        .toList()
                        .containsAll(List.of(claim.atNanos(), claim.untilNanos()))
                && (claim.answerNanos() == 0
                        || auditor.trace
                                .of(Delivered.class)
                                .anyMatch(one -> claim.parties().contains(one.to())
                                        && questions.contains(List.<Object>of(
                                                one.to(),
                                                one.from(),
                                                one.arrivedNanos() - claim.answerNanos()))));
    }

    private boolean leads(NodeId node, long atNanos) {
        Fact.Role role = Ledger.after(auditor.trace, atNanos).of(node).role;
        return role != null && role.leads();
    }

    private boolean heard(NodeId node, NodeId leader, long fromNanos, long toNanos) {
        return between(Delivered.class, fromNanos, toNanos)
                .anyMatch(one -> one.from().equals(leader) && one.to().equals(node));
    }

    private boolean followed(NodeId node, OutageClaim.HeartbeatsWentOn beats) {
        long thirdNanos = (beats.untilNanos() - beats.atNanos()) / 3;
        return heard(node, beats.leader(), beats.atNanos(), beats.atNanos() + thirdNanos)
                && heard(
                        node,
                        beats.leader(),
                        beats.untilNanos() - thirdNanos,
                        beats.untilNanos() + 1)
                && between(Noted.class, beats.atNanos(), beats.untilNanos())
                        .noneMatch(one -> one.node().equals(node)
                                && one.fact() instanceof Fact.Role role
                                && role.stands());
    }

    private boolean wasLost(OutageClaim.LeaderLost lost) {
        Set<Integer> timers = between(TimerFired.class, lost.atNanos() - 1, lost.atNanos() + 1)
                .map(TimerFired::number)
                .collect(Collectors.toSet());
        return between(Noted.class, -1, lost.atNanos() + 1)
                        .anyMatch(
                                one -> one.node().equals(lost.leader()) && Roles.leads(one.fact()))
                && auditor.trace
                        .of(Noted.class)
                        .anyMatch(one -> one.node().equals(lost.node())
                                && one.fact() instanceof Fact.Role
                                && (timers.contains(one.cause())
                                        || (lost.silentNanos() == 0
                                                && one.atNanos() == lost.atNanos())))
                && !heard(
                        lost.node(),
                        lost.leader(),
                        lost.atNanos() - lost.silentNanos(),
                        lost.atNanos())
                && lost.obstacles().stream().allMatch(auditor::isTrue);
    }

    /** Some timer that sent messages had this length by its own clock. */
    private boolean wereRare(OutageClaim.RareHeartbeats rare) {
        Clocks clocks = new Clocks();
        auditor.trace.events().forEach(clocks::take);
        double ownNanos = rare.everyNanos()
                * (1 + (double) drift(rare.leader(), rare.atNanos()) / SimTime.SECOND);
        Set<Integer> sending =
                auditor.trace.of(Sent.class).map(Sent::cause).collect(Collectors.toSet());
        return auditor.trace
                .of(TimerFired.class)
                .filter(one -> sending.contains(one.number()))
                .anyMatch(one -> Math.abs(clocks.shown(one.node(), false, one.dueNanos())
                                - clocks.shown(one.node(), false, setNanos(one))
                                - ownNanos)
                        < SimTime.MICRO);
    }
}
