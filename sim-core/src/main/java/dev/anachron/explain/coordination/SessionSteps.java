package dev.anachron.explain.coordination;

import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.coordination.Wakings;
import dev.anachron.explain.Claim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Turns the trace of a coordination service into story steps: sessions that ended, locks that were
 * taken or lost, and watches that fired.
 */
public final class SessionSteps {
    /** The greatest number of steps that a reader still follows. */
    public static final int AT_MOST = 16;

    private static final int STEPS_PER_OUTAGE = 3;

    private SessionSteps() {}

    /** All steps in the order of time; empty if the run has no coordination service. */
    public static List<Claim> of(Dossier run) {
        List<Claim> steps = new ArrayList<>();
        if (!Wakings.possible(run)) {
            return steps;
        }
        // Add the notifications first, since clients react to them in the same instant.
        run.answer(Wakings.OF)
                .forEach(waking -> steps.add(new EventClaim.Woken(waking.atNanos(), waking)));
        Map<String, NodeId> holders = new TreeMap<>();
        Set<Long> endedTokens = new TreeSet<>();
        run.trace().of(Noted.class).forEach(noted -> {
            switch (noted.fact()) {
                case Fact.SessionEnds _ -> steps.add(EventClaim.Stated.of(noted));
                case Fact.Lease lease
                when lease.change() == Fact.Lease.Change.GIVEN -> {
                    boolean expired = endedTokens.contains(lease.token());
                    NodeId other = expired ? null : holders.put(lease.lock(), lease.client());
                    NodeId rival = lease.client().equals(other) ? null : other;
                    steps.add(new EventClaim.Holder(noted.atNanos(), noted, expired, rival));
                }
                case Fact.Lease lease -> {
                    // A server that starts again executes its log again, so a lease may end twice.
                    if (endedTokens.add(lease.token())) {
                        holders.remove(lease.lock(), lease.client());
                        steps.add(EventClaim.Stated.of(noted));
                    }
                }
                default -> {}
            }
        });
        steps.sort(Comparator.comparingLong(Claim::atNanos));
        return steps;
    }

    /** The last sessions that ended while a client waited, and the changes of which it was told. */
    public static List<Claim> between(Dossier run, long fromNanos, long toNanos, NodeId client) {
        List<Claim> steps = of(run).stream()
                .filter(step -> step.atNanos() >= fromNanos && step.atNanos() <= toNanos)
                .filter(step -> !(step instanceof EventClaim.Woken woken)
                        || woken.waking().clients().contains(client))
                .toList();
        return Stream.concat(
                        StoryBuilder.last(steps, STEPS_PER_OUTAGE).stream(),
                        AbandonedNodes.blocking(client, fromNanos, toNanos, run).stream())
                .toList();
    }
}
