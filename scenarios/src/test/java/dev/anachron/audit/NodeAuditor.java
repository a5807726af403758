package dev.anachron.audit;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.explain.NodeClaim;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Input;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Checks the claims about the behaviour of nodes of any protocol. */
record NodeAuditor(Auditor auditor) {
    boolean isTrue(NodeClaim claim) {
        Trace trace = auditor.trace;
        switch (claim) {
            case NodeClaim.Misordered events -> {
                return wereMisordered(events, events.first(), events.second());
            }
            case NodeClaim.Loop loop -> {
                return isLoop(loop, loop.inputs());
            }
            case NodeClaim.Threw threw -> {
                return trace.aftermath().exceptions().contains(threw.exception())
                        && claim.atNanos() == threw.exception().atNanos();
            }
            case NodeClaim.Refusal refusal -> {
                return trace.reasons().contains(refusal.reason())
                        && refusal.reason().kind() == Reason.Kind.REFUSES
                        && claim.atNanos() == refusal.reason().atNanos();
            }
            case NodeClaim.Unreached unreached -> {
                return auditor.isInHistory(unreached.earlier())
                        && claim.atNanos() == unreached.operation().returnedNanos()
                        && trace.of(Delivered.class)
                                .noneMatch(one -> one.to()
                                                .equals(unreached.operation().servedBy())
                                        && auditor.run.shard().nodes().contains(one.from())
                                        && one.atNanos() >= unreached.earlier().invokedNanos()
                                        && one.atNanos() <= claim.atNanos());
            }
            case NodeClaim.Unread unread -> {
                return auditor.isInHistory(unread.other())
                        && claim.atNanos() == unread.operation().invokedNanos()
                        && unread.other().command() instanceof Command.Write other
                        && auditor.run
                                .history()
                                .reads()
                                .filter(read -> read.client()
                                                .owner()
                                                .equals(unread.operation()
                                                        .client()
                                                        .owner())
                                        && read.precedes(unread.operation()))
                                .noneMatch(read -> read.value().equals(other.value()));
            }
            case NodeClaim.SameId same -> {
                return auditor.isInHistory(same.earlier())
                        && !same.earlier().equals(same.operation())
                        && same.earlier().value().equals(same.operation().value())
                        && claim.atNanos()
                                == Math.max(
                                        same.earlier().returnedNanos(),
                                        same.operation().returnedNanos());
            }
            case NodeClaim.Lagging lagging -> {
                return claim.atNanos() == trace.endNanos() && lagged(lagging);
            }
            case NodeClaim.Traffic traffic -> {
                return claim.atNanos() == trace.endNanos()
                        && traffic.total() == trace.of(Sent.class).count()
                        && traffic.count()
                                == trace.of(Sent.class)
                                        .filter(one -> one.message().type().equals(traffic.type()))
                                        .count();
            }
            default -> {}
        }
        throw new AssertionError("no check for " + claim.getClass());
    }

    private boolean wereMisordered(NodeClaim.Misordered claim, Noted first, Noted second) {
        boolean less =
                ((Fact.Event) first.fact()).time().isBefore(((Fact.Event) second.fact()).time());
        return auditor.isInTrace(first)
                && auditor.isInTrace(second)
                && claim.atNanos() == Math.max(first.atNanos(), second.atNanos())
                && switch (claim.relation()) {
                    case SAME_NODE ->
                        !less
                                && auditor.before(second, Noted.class)
                                        .filter(one -> one.node().equals(second.node())
                                                && one.fact() instanceof Fact.Event)
                                        .reduce((one, later) -> later)
                                        .equals(Optional.of(first));
                    case MESSAGE ->
                        !less
                                && auditor.trace
                                        .of(Delivered.class)
                                        .anyMatch(one -> one.number() == second.cause()
                                                && cause(one) == first.cause());
                    case CONCURRENT -> less && !reaches(first, second) && !reaches(second, first);
                };
    }

    /** Whether a chain of messages leads from one event to another. */
    private boolean reaches(Noted from, Noted to) {
        Set<NodeId> informed = new HashSet<>();
        Set<Long> messages = new HashSet<>();
        auditor.before(to, TraceEvent.class).forEach(event -> {
            if (event.equals(from)) {
                informed.add(from.node());
            } else if (event instanceof Sent sent && informed.contains(sent.from())) {
                messages.add(sent.id());
            } else if (event instanceof Delivered got && messages.contains(got.id())) {
                informed.add(got.to());
            }
        });
        return informed.contains(to.node());
    }

    private boolean isLoop(NodeClaim.Loop loop, List<Input> inputs) {
        Input last = inputs.get(inputs.size() - 1);
        return inputs.size() > 1
                && last.atNanos() == loop.atNanos()
                && last.process().equals(inputs.get(0).process())
                && kind(last).equals(kind(inputs.get(0)))
                && inputs.stream().allMatch(auditor::isInTrace)
                && IntStream.range(1, inputs.size())
                        .allMatch(i -> cause(inputs.get(i)) == inputs.get(i - 1).number());
    }

    private static Class<?> kind(Input input) {
        return input instanceof Delivered got
                ? got.message().getClass()
                : ((TimerFired) input).timer().getClass();
    }

    private int cause(Input input) {
        return input instanceof Delivered got
                ? auditor.trace
                        .of(Sent.class)
                        .filter(sent -> sent.id() == got.id())
                        .findFirst()
                        .orElseThrow()
                        .cause()
                : input.cause();
    }

    private boolean lagged(NodeClaim.Lagging lagging) {
        return auditor.run.shard().nodes().contains(lagging.node())
                && Ledger.after(auditor.trace, lagging.atNanos())
                                .of(lagging.node())
                                .applied
                                .position()
                        < lagging.entry()
                && auditor.trace
                        .of(Noted.class)
                        .filter(one -> one.fact() instanceof Fact.Apply apply
                                && apply.entry().position() == lagging.entry())
                        .limit(1)
                        .anyMatch(one -> one.atNanos() == lagging.sinceNanos());
    }
}
