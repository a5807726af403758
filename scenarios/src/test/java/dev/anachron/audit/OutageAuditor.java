package dev.anachron.audit;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.SimTime;
import dev.anachron.check.invariant.Roles;
import dev.anachron.check.measure.Deadline;
import dev.anachron.check.measure.Outage;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.RollCall;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Response;
import dev.anachron.spi.RoleKind;
import dev.anachron.trace.CriticalPaths.Part;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;

import java.util.List;
import java.util.stream.Stream;

/** Compares each {@link OutageClaim} with the trace. */
record OutageAuditor(Auditor auditor) {

    boolean isTrue(OutageClaim claim) {
        switch (claim) {
            case OutageClaim.Outage outage -> {
                return gotNoAnswer(outage) && outage.refused() == wasRefused(outage);
            }
            case RollCall call -> {
                return new RollCallAuditor(auditor, call).isTrue();
            }
            case OutageClaim.TimeSpent spent -> {
                return spent.atNanos() == spent.operation().returnedNanos()
                        && spent.parts().stream().mapToLong(Part::nanos).sum()
                                == spent.operation().latencyNanos();
            }
            case OutageClaim.Outlasted wait -> {
                Operation request = wait.operation();
                return auditor.run.history().operations().contains(request)
                        && wait.atNanos()
                                == Math.min(request.returnedNanos(), auditor.run.endNanos());
            }
            case OutageClaim.TimedOut late -> {
                return timers(late.node(), late.atNanos())
                        .anyMatch(fired -> auditor.trace
                                .of(Delivered.class)
                                .anyMatch(one -> one.number() == fired.cause()
                                        && one.atNanos() == late.atNanos() - late.nanos()));
            }
            case OutageClaim.Candidacies bids -> {
                List<Noted> all = between(Noted.class, bids.atNanos() - 1, bids.untilNanos())
                        .filter(one -> one.fact() instanceof Fact.Role role
                                && role.stands()
                                && role.kind() != RoleKind.PRE_CANDIDATE
                                && role.kind() != RoleKind.LOOKING
                                && (role.kind() == RoleKind.PROPOSER) == bids.proposers())
                        .toList();
                return all.stream().map(Noted::node).toList().containsAll(bids.nodes())
                        && all.size() >= bids.count();
            }
            case OutageClaim.HeartbeatsWentOn beats -> {
                return leads(beats.leader(), beats.atNanos())
                        && leads(beats.leader(), beats.untilNanos() - 1)
                        && beats.followers().stream().allMatch(node -> followed(node, beats));
            }
            case OutageClaim.Unheard silence -> {
                return wasUnheard(silence);
            }
            case OutageClaim.SteppedDown end -> {
                return auditor.happened(end.role(), claim)
                        && auditor.isInTrace(end.input())
                        && end.role().cause() == end.input().number()
                        && auditor.before(end.role(), Noted.class)
                                .filter(one -> one.node().equals(end.role().node())
                                        && one.fact() instanceof Fact.Role)
                                .reduce((one, later) -> later)
                                .filter(one -> Roles.leads(one.fact()))
                                .isPresent();
            }
            case OutageClaim.Elections all -> {
                return areWithin(all.stretches(), 0, all.atNanos())
                        && all.shard().equals(auditor.run.shard().name())
                        && all.count()
                                == between(Noted.class, all.fromNanos() - 1, all.atNanos() + 1)
                                        .filter(one -> Roles.leads(one.fact()))
                                        .count();
            }
            default -> {}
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
        Shards shards = auditor.trace.shards();
        List<Operation> own =
                auditor.run.byClient().getOrDefault(outage.client().owner(), List.of());
        List<Operation> answered = own.stream()
                .filter(one -> one.ok()
                        && outage.kind().has(one)
                        && auditor.run
                                .load()
                                .isKeptBy(outage.replicas(), one.command().key()))
                .toList();
        // Requests of the other kind may be answered while an outage of all begins or ends.
        long edgeNanos = outage.kind() == Outage.Kind.ALL ? SimTime.millis(150) : 0;
        Operation slow = outage.slow();
        return own.stream()
                        .anyMatch(request -> auditor.run
                                .load()
                                .isKeptBy(outage.replicas(), request.command().key()))
                && (shards.divided()
                        || outage.shard().equals(auditor.run.shard().name()))
                && answered.stream()
                        .noneMatch(one -> slow == null
                                && (!shards.divided()
                                        || shards.of(one.command().key())
                                                .name()
                                                .equals(outage.shard()))
                                && one.invokedNanos() > outage.fromNanos() + edgeNanos
                                && one.returnedNanos() < outage.atNanos() - edgeNanos
                                && !(outage.late() && Deadline.isMissed(one, auditor.run)))
                && (slow == null
                        || (own.contains(slow)
                                && slow.invokedNanos() == outage.fromNanos()
                                && slow.returnedNanos() == outage.atNanos()))
                && outage.lasted()
                        == (outage.atNanos() >= auditor.trace.endNanos()
                                && answered.stream()
                                        .noneMatch(one -> one.returnedNanos() >= outage.atNanos()))
                && areWithin(outage.stretches(), outage.fromNanos(), outage.atNanos());
    }

    private boolean wasRefused(OutageClaim.Outage outage) {
        return auditor.trace
                .of(Delivered.class)
                .filter(got -> got.to().owner().equals(outage.client().owner())
                        && got.atNanos() > outage.fromNanos()
                        && got.atNanos() <= outage.atNanos())
                .flatMap(got -> PathAuditor.response(got.message()).stream())
                .anyMatch(response -> !(response instanceof Response.Done));
    }

    private static boolean areWithin(
            List<OutageClaim.Stretch> stretches, long fromNanos, long toNanos) {
        return stretches.stream()
                .allMatch(one ->
                        one.time().fromNanos() >= fromNanos && one.time().toNanos() <= toNanos);
    }

    /** The timers of a moment that made their node change its role. */
    private Stream<TimerFired> timers(NodeId node, long atNanos) {
        return between(TimerFired.class, atNanos - 1, atNanos + 1)
                .filter(fired -> fired.node().equals(node)
                        && auditor.trace
                                .of(Noted.class)
                                .anyMatch(one -> one.cause() == fired.number()
                                        && one.fact() instanceof Fact.Role));
    }

    private boolean wasUnheard(OutageClaim.Unheard silence) {
        long sinceNanos = silence.atNanos() - silence.nanos();
        Part delay = silence.delay();
        return timers(silence.node(), silence.atNanos()).findAny().isPresent()
                && between(Noted.class, -1, silence.atNanos() + 1)
                        .anyMatch(one ->
                                one.node().equals(silence.leader()) && Roles.leads(one.fact()))
                && !heard(silence.node(), silence.leader(), sinceNanos, silence.atNanos())
                && silence.sent()
                        == between(Sent.class, sinceNanos - 1, silence.atNanos())
                                .anyMatch(one -> one.from().equals(silence.leader())
                                        && one.to().equals(silence.node()))
                && (delay == null
                        || (!silence.sent() && delay.parties().equals(List.of(silence.leader()))));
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
        return heard(node, beats.leader(), beats.atNanos(), beats.untilNanos())
                && between(Noted.class, beats.atNanos(), beats.untilNanos())
                        .noneMatch(one -> one.node().equals(node)
                                && one.fact() instanceof Fact.Role role
                                && role.stands());
    }
}
