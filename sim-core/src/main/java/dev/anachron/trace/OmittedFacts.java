package dev.anachron.trace;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Restores the facts that a trace {@linkplain Noted#omitted omits} when a node goes through its log
 * again. That happens after a restart, when the node applies the same entries once more. Only a
 * reader that follows a node's state needs them.
 */
public final class OmittedFacts {
    /** A greater jump is no position in a log, and would only fill the memory. */
    private static final int GAP_AT_MOST = 1 << 16;

    private final Map<NodeId, ByPosition<Fact>> applied = new LinkedHashMap<>();
    private final Map<NodeId, ByPosition<Fact>> chosen = new LinkedHashMap<>();

    /** The position of a fact that may be omitted; 0 for other kinds. */
    public static long position(Fact fact) {
        return fact instanceof Fact.Apply apply
                ? apply.entry().position()
                : fact instanceof Fact.Chosen decision ? decision.proposal().position() : 0;
    }

    /** Whether a fact at this position is remembered, given the highest position so far. */
    public static boolean isRemembered(long position, long highest) {
        return position > 0 && position <= highest + GAP_AT_MOST;
    }

    /**
     * Takes the next fact of the trace, and returns those that were omitted before it. The list is
     * valid until the next call.
     */
    public List<Fact> before(Noted noted) {
        long position = position(noted.fact());
        if (position <= 0) {
            return List.of();
        }
        ByPosition<Fact> nodeFacts = (noted.fact() instanceof Fact.Apply ? applied : chosen)
                .computeIfAbsent(noted.node(), _ -> new ByPosition<>());
        if (isRemembered(position, nodeFacts.last())) {
            nodeFacts.put(position, noted.fact());
        }
        return noted.omitted() == 0
                ? List.of()
                : nodeFacts.between(position - noted.omitted(), position);
    }

    /** The event that the trace would have for a fact that was omitted before this one. */
    public static Noted restored(Fact omitted, Noted next) {
        return new Noted(next.atNanos(), next.node(), omitted, next.cause());
    }
}
