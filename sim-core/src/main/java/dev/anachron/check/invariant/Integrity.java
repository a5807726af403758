package dev.anachron.check.invariant;

import dev.anachron.base.NodeId;
import dev.anachron.base.ShownText;
import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Promise;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Integrity: a node decides only once per instance. After a crash it may learn the same decision
 * again, but no other one.
 */
public final class Integrity extends Invariant {
    public Integrity() {
        super(
                Promise.INTEGRITY,
                "A node decides once: it never changes its decision, not even by a crash.",
                List.of(Fact.Chosen.class),
                Agreement.NO_DECISION);
    }

    @Override
    Watch watch() {
        SortedMap<NodeId, SortedMap<Long, Noted>> decisions = new TreeMap<>();
        return (noted, replica) -> noted.fact() instanceof Fact.Chosen chosen
                ? see(
                        noted,
                        chosen,
                        decisions.computeIfAbsent(noted.node(), node -> new TreeMap<>()))
                : null;
    }

    private static @Nullable Verdict see(
            Noted noted, Fact.Chosen chosen, SortedMap<Long, Noted> byInstance) {
        Noted first = byInstance.putIfAbsent(chosen.proposal().position(), noted);
        if (first == null
                || !(first.fact() instanceof Fact.Chosen before)
                || before.value().equals(chosen.value())) {
            return null;
        }
        return broken(
                noted.node() + " decided " + Agreement.decisionText(chosen) + " at "
                        + SimTime.moment(noted.atNanos()) + ", after it had decided \""
                        + ShownText.of(before.value()) + "\" at " + SimTime.moment(first.atNanos())
                        + ".",
                Evidence.of(first),
                Evidence.of(noted));
    }
}
