package dev.anachron.explain.coordination;

import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.coordination.Wakings;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Step;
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

/** What happened to the clients of a coordination service: sessions, locks and offices, and the changes of which they were told. */
public final class SessionSteps {
    /** The steps that a reader still follows. */
    public static final int AT_MOST = 16;

    private static final int IN_AN_OUTAGE = 3;

    private SessionSteps() {}

    /** All steps in the order of time; empty without such clients. */
    public static List<Claim> of(Dossier run) {
        List<Claim> steps = new ArrayList<>();
        if (!Wakings.possible(run)) {
            return steps;
        }
        // First, since clients react in the same instant.
        run.answer(Wakings.OF)
                .forEach(waking -> steps.add(new Step.Woken(waking.atNanos(), waking)));
        Map<String, NodeId> holders = new TreeMap<>();
        Set<Long> over = new TreeSet<>();
        run.trace().of(Noted.class).forEach(noted -> {
            if (noted.fact() instanceof Fact.SessionEnds) {
                steps.add(new Step.Stated(noted.atNanos(), noted));
            } else if (noted.fact() instanceof Fact.Lease lease
                    && lease.change() == Fact.Lease.Change.GIVEN) {
                boolean expired = over.contains(lease.token());
                NodeId other = expired ? null : holders.put(lease.lock(), lease.client());
                steps.add(new Step.Holder(
                        noted.atNanos(),
                        noted,
                        expired,
                        lease.client().equals(other) ? null : other));
            } else if (noted.fact() instanceof Fact.Lease lease
                    && over.add(
                            lease.token())) { // a server that starts again executes its log again
                holders.remove(lease.lock(), lease.client());
                steps.add(new Step.Stated(noted.atNanos(), noted));
            }
        });
        steps.sort(Comparator.comparingLong(Claim::atNanos));
        return steps;
    }

    /** The last sessions that ended while a client waited, and the changes of which it was told. */
    public static List<Claim> between(Dossier run, long fromNanos, long toNanos, NodeId client) {
        List<Claim> steps = of(run).stream()
                .filter(step -> step.atNanos() >= fromNanos && step.atNanos() <= toNanos)
                .filter(step -> !(step instanceof Step.Woken woken)
                        || woken.waking().clients().contains(client))
                .toList();
        return Stream.concat(
                        StoryBuilder.last(steps, IN_AN_OUTAGE).stream(),
                        AbandonedNodes.blocking(client, fromNanos, toNanos, run).stream())
                .toList();
    }
}
