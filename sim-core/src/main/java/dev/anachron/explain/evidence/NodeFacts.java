package dev.anachron.explain.evidence;

import dev.anachron.base.MemberList;
import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.explain.ConsensusClaim.Members;
import dev.anachron.spi.Fact;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.LogState;
import dev.anachron.trace.Reason;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Looks up what the nodes of a run, or of one shard, had noted, sent, received and refused by some
 * moment.
 */
public record NodeFacts(Dossier part) {
    /** The number of nodes in this shard. */
    public int nodes() {
        return part.shard().nodes().size();
    }

    /** Whether a party is a node of this shard, and no client or router. */
    public boolean isNode(NodeId party) {
        return part.shard().nodes().contains(party);
    }

    public boolean hasNoted(Class<? extends Fact> kind) {
        return part.trace().events().hasNoted(kind);
    }

    /** The events of one kind, up to and including a moment. */
    public <E extends TraceEvent> Stream<E> upTo(Class<E> kind, long atNanos) {
        return part.trace().of(kind).takeWhile(event -> event.atNanos() <= atNanos);
    }

    public Stream<Noted> upTo(long atNanos) {
        return upTo(Noted.class, atNanos);
    }

    /** The facts up to this one, and the remaining facts of its handler. */
    public Stream<Noted> upTo(Noted last) {
        return upTo(last.atNanos())
                .filter(noted -> noted.atNanos() < last.atNanos() || noted.cause() <= last.cause());
    }

    /** The reasons with which nodes refused something, from one moment to another. */
    public Stream<Reason> refusals(long fromNanos, long toNanos) {
        return Reasons.between(part.trace(), fromNanos, toNanos).stream()
                .filter(reason -> reason.kind() == Reason.Kind.REFUSES);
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

    /**
     * The message that a node was handling when it noted a fact; empty unless that message came
     * from a node of this shard.
     */
    public Optional<Delivered> trigger(Noted noted) {
        return upTo(Delivered.class, noted.atNanos())
                .filter(message -> message.number() == noted.cause())
                .findFirst()
                .filter(message -> isNode(message.from()));
    }

    public Stream<NodeId> byzantineAt(long nanos) {
        return part.timeline().faults().stream()
                .filter(fault -> fault.contains(nanos))
                .map(fault -> fault.began().description())
                .filter(fault -> fault.type() == FaultType.BYZANTINE && fault.lies())
                .flatMap(fault -> fault.parties().stream())
                .filter(this::isNode)
                .distinct();
    }

    public boolean crashedBetween(NodeId node, long sinceNanos, long untilNanos) {
        return part.timeline()
                .crashes(node, sinceNanos)
                .anyMatch(crash -> crash.fromNanos() < untilNanos);
    }

    /**
     * The members of the cluster according to the deciding node's log; empty if no entry names
     * them.
     */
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
        return switch (noted.fact()) {
            case Fact.Role role -> role.epoch();
            case Fact.Voted vote -> vote.epoch();
            default -> -1;
        };
    }

    /** The node for which a vote is. A candidacy counts as a node's vote for itself. */
    public static NodeId candidate(Noted vote) {
        return vote.fact() instanceof Fact.Voted given ? given.candidate() : vote.node();
    }
}
