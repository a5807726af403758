package dev.anachron.explain.evidence;

import dev.anachron.base.MemberList;
import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.explain.ConsensusClaim.Members;
import dev.anachron.spi.Fact;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.LogState;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.Optional;
import java.util.stream.Stream;

/** Questions about the circumstances of a fact. */
public record NodeFacts(Dossier part) {
    public int nodes() {
        return part.shard().nodes().size();
    }

    public Stream<Noted> upTo(long atNanos) {
        return part.trace().of(Noted.class).takeWhile(noted -> noted.atNanos() <= atNanos);
    }

    /** The facts before one, with the rest of its handler. */
    public Stream<Noted> upTo(Noted last) {
        return upTo(last.atNanos())
                .filter(noted -> noted.atNanos() < last.atNanos() || noted.cause() <= last.cause());
    }

    /** A node's log just before a fact of any node. */
    public LogState before(Noted last, NodeId node) {
        LogState log = new LogState(false);
        boolean crashed = false;
        for (TraceEvent event : part.trace().events().insights()) {
            if (event.atNanos() > last.atNanos() || event.equals(last)) {
                break;
            } else if (event instanceof Noted noted && noted.node().equals(node)) {
                if (crashed) {
                    log.loseMemory(true);
                }
                crashed = false;
                log.take(noted.fact());
            } else if (event instanceof ProcessChanged change && change.node().equals(node)) {
                crashed |= change.change() == ProcessChanged.Change.CRASHED;
            }
        }
        return log;
    }

    /** The message of a node that was being handled when a fact was noted. */
    public Optional<Delivered> trigger(Noted noted) {
        return part.trace()
                .of(Delivered.class)
                .takeWhile(message -> message.atNanos() <= noted.atNanos())
                .filter(message -> message.number() == noted.cause())
                .findFirst()
                .filter(message -> part.shard().nodes().contains(message.from()));
    }

    public Stream<NodeId> byzantineAt(long nanos) {
        return part.timeline().faults().stream()
                .filter(fault -> fault.contains(nanos))
                .map(fault -> fault.began().description())
                .filter(fault -> fault.type() == FaultType.BYZANTINE && fault.lies())
                .flatMap(fault -> fault.parties().stream())
                .filter(part.shard().nodes()::contains)
                .distinct();
    }

    public boolean crashedBetween(NodeId node, long sinceNanos, long untilNanos) {
        return part.timeline()
                .crashes(node, sinceNanos)
                .anyMatch(crash -> crash.fromNanos() < untilNanos);
    }

    /** The members by the log of a deciding node; empty if no entry in it sets them. */
    public Optional<Members> members(Noted decision) {
        LogState log = before(decision, decision.node());
        for (long index = log.lastIndex(); index > 0; index--) {
            Fact.Append entry = log.entry(index);
            if (entry != null && entry.content() instanceof MemberList list) {
                return Optional.of(new Members(decision.atNanos(), decision, list.members()));
            }
        }
        return Optional.empty();
    }

    /** The epoch of a role or a vote; -1 for other facts. */
    public static long epoch(Noted noted) {
        return noted.fact() instanceof Fact.Role role
                ? role.epoch()
                : noted.fact() instanceof Fact.Voted vote ? vote.epoch() : -1;
    }

    /** A candidate votes for itself. */
    public static NodeId candidate(Noted vote) {
        return vote.fact() instanceof Fact.Voted given ? given.candidate() : vote.node();
    }
}
