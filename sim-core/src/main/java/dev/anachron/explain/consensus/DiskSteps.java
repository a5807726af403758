package dev.anachron.explain.consensus;

import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.explain.ConsensusClaim.Forgot;
import dev.anachron.explain.evidence.Contents;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.spi.Fact;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.FaultDescription;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.Span;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Saved;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Explains how a node lost an acknowledged entry in a crash: it had never saved the entry, or a
 * fault destroyed the saved data.
 */
public record DiskSteps(NodeFacts facts) {
    /**
     * The claim that a node lost an entry in a crash; empty if it had not acknowledged the entry,
     * or if the trace does not show what it saved.
     */
    Optional<Forgot> forgot(Noted stored, long crashNanos) {
        Trace trace = facts.part().trace();
        if (!isAcknowledged(stored, crashNanos)
                || trace.of(Saved.class).findFirst().isEmpty()) {
            return Optional.empty();
        }
        long sinceNanos = facts.trigger(stored).map(Delivered::atNanos).orElse(stored.atNanos());
        boolean savedAny = false;
        boolean recognised = false;
        for (TraceEvent event : trace.events()) {
            if (event.atNanos() > crashNanos) {
                break;
            } else if (event instanceof Saved saved) {
                boolean byNode =
                        saved.node().equals(stored.node()) && saved.atNanos() >= sinceNanos;
                boolean hasEntry = contains(saved, stored);
                if (byNode && hasEntry) {
                    return Optional.of(new Forgot(
                            stored.atNanos(),
                            stored,
                            true,
                            crashNanos,
                            faultThatLostData(stored.node(), crashNanos)));
                }
                savedAny |= byNode;
                recognised |= hasEntry;
            }
        }
        return savedAny && !recognised
                ? Optional.empty()
                : Optional.of(new Forgot(stored.atNanos(), stored, false, crashNanos, null));
    }

    /**
     * The fault that took saved data from a node; null unless exactly one faulty disk or lost
     * buffer can have done so.
     */
    private @Nullable FaultChanged faultThatLostData(NodeId node, long crashNanos) {
        ClusterTimeline timeline = facts.part().timeline();
        List<FaultChanged> suspects = timeline.crashes(node, crashNanos)
                .limit(1)
                .flatMap(crash -> timeline.faults().stream()
                        .map(Span::began)
                        .filter(strike -> mayLoseData(strike, crash)))
                .toList();
        return suspects.size() == 1 ? suspects.getFirst() : null;
    }

    private boolean mayLoseData(FaultChanged strike, Span<ProcessChanged> crash) {
        if (facts.part().trace().aftermath().crashesLoseWrites()
                && strike.description().type() != FaultType.DISK) {
            return strike.fault() == crash.began().fault() && strike.atNanos() == crash.fromNanos();
        }
        FaultDescription fault = strike.description();
        return (fault.type() == FaultType.DISK
                        || (fault.type() == FaultType.POWER_CUT
                                && strike.atNanos() >= crash.fromNanos()))
                && strike.atNanos() <= crash.toNanos()
                && fault.parties().contains(crash.began().node());
    }

    private static boolean contains(Saved saved, Noted stored) {
        return stored.fact() instanceof Fact.Snapshot snapshot
                ? DescriptionSearch.saysVersion(saved.durable(), snapshot.last())
                : new Contents(saved.durable()).has(Contents.entry(stored));
    }

    /** Whether the node answered the message that brought the entry, or executed the entry. */
    private boolean isAcknowledged(Noted stored, long crashNanos) {
        Fact.Append entry = Contents.entry(stored.fact());
        if (entry == null && !(stored.fact() instanceof Fact.Snapshot)) {
            return false;
        }
        return facts.trigger(stored)
                        .filter(message -> facts.upTo(Sent.class, crashNanos)
                                .anyMatch(sent -> sent.cause() == stored.cause()
                                        && sent.to().equals(message.from())))
                        .isPresent()
                || (entry != null
                        && facts.upTo(crashNanos)
                                .anyMatch(noted -> noted.node().equals(stored.node())
                                        && noted.fact() instanceof Fact.Apply apply
                                        && apply.entry().position()
                                                == entry.entry().position()
                                        && apply.content().equals(entry.content())));
    }

    /** The claim that a node lost an entry in the last crash before it reported its disk. */
    public Optional<Forgot> forgot(Noted stored, Noted recovery) {
        return facts.part()
                .timeline()
                .crashes(stored.node(), stored.atNanos())
                .filter(crash -> crash.fromNanos() <= recovery.atNanos())
                .reduce((_, later) -> later)
                .flatMap(crash -> forgot(stored, crash.fromNanos()));
    }
}
