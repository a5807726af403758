package dev.anachron.picture.view.chart.clock;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Command;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Span;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.picture.view.timeline.HoldSpan;
import dev.anachron.report.Judged;
import dev.anachron.spi.Fact;
import dev.anachron.spi.NodeState;
import dev.anachron.trace.Clocks;
import dev.anachron.trace.States;
import dev.anachron.trace.States.Leased;
import dev.anachron.trace.TraceEvent.ClockChanged;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Draws a lane for each lease, with bars for the times in which its holder relied on it. Time
 * beyond the lease's true end is a violation.
 */
public final class LeasesChart extends Chart {
    private record Name(NodeId holder, String what) implements Comparable<Name> {
        @Override
        public int compareTo(Name other) {
            int byWhat = what.compareTo(other.what);
            return byWhat != 0 ? byWhat : holder.compareTo(other.holder);
        }

        @Override
        public String toString() {
            return holder + " · " + what;
        }
    }

    /**
     * A lease that was renewed without a gap.
     *
     * @param rightfulNanos the end that it would have had if its holder's clock had been right
     *     since the last renewal
     * @param untilNanos the time at which its holder's clock showed the end, or its holder's last
     *     use of it if that came later
     */
    private record Held(long fromNanos, long rightfulNanos, long untilNanos) {
        boolean lasts(long atNanos) {
            return atNanos <= untilNanos;
        }

        Held cutAt(long atNanos) {
            return new Held(
                    fromNanos, Math.min(rightfulNanos, atNanos), Math.min(untilNanos, atNanos));
        }

        Held usedAt(long atNanos) {
            return new Held(fromNanos, rightfulNanos, Math.max(untilNanos, atNanos));
        }
    }

    private record Grant(NodeId client, long token) {}

    public LeasesChart() {
        super(
                Section.FILE,
                "leases",
                "Who relied on a lease",
                "Each bar is a time during which a node or client relied on a lease, or on a promise with an"
                        + " end, by its own clock. Where the bar turns orange, the lease was over, but its holder"
                        + " went on. A thin bar follows if a wrong clock showed the end too early.");
    }

    @Override
    public boolean applies(Judged judged) {
        return judged.run().states().leases().stream().anyMatch(leased -> leased.lease() != null);
    }

    @Override
    public Figure draw(Judged judged) {
        Run run = judged.run();
        Map<Name, List<Held>> leases = leases(run);
        List<Span> validSpans = new ArrayList<>();
        List<Span> longer = new ArrayList<>();
        List<Span> shorter = new ArrayList<>();
        List<Span> unknown = new ArrayList<>();
        int lane = 0;
        for (List<Held> all : leases.values()) {
            for (Held held : all) {
                long until = Math.min(held.rightfulNanos(), held.untilNanos());
                validSpans.add(OverTime.span(lane, held.fromNanos(), until, ""));
                if (held.untilNanos() > until) {
                    longer.add(OverTime.span(lane, until, held.untilNanos(), ""));
                } else if (held.rightfulNanos() > until) {
                    shorter.add(OverTime.span(lane, until, held.rightfulNanos(), ""));
                }
            }
            for (Interval gap : run.states().gaps()) {
                if (gap.fromNanos() < run.simulatedNanos()) {
                    long until = Math.min(gap.toNanos(), run.simulatedNanos());
                    unknown.add(OverTime.span(lane, gap.fromNanos(), until, ""));
                }
            }
            lane++;
        }
        List<Series> series = new ArrayList<>();
        series.add(new Series.Spans("relied on", Role.LEADER, Series.Height.FULL, validSpans));
        series.addAll(Series.withMarks(
                new Series.Spans(
                        "longer than it lasts", Role.VIOLATION, Series.Height.FULL, longer),
                new Series.Spans("over too early", Role.INDETERMINATE, Series.Height.THIN, shorter),
                new Series.Spans("not recorded", Role.FAINT, Series.Height.THIN, unknown)));
        return OverTime.figure(
                run,
                heading(judged, leases.isEmpty(), longer.size(), shorter.size()),
                new Axis.Lanes("", leases.keySet().stream().map(Name::toString).toList()),
                series);
    }

    private static Map<Name, List<Held>> leases(Run run) {
        Clocks clocks = new Clocks();
        run.trace().of(ClockChanged.class).forEach(clocks::take);
        Map<Name, List<Held>> leases = new TreeMap<>();
        Set<Name> backing = new TreeSet<>();
        for (Leased leased : run.states().leases()) {
            Name name = new Name(leased.node(), leased.name());
            List<Held> all = leases.computeIfAbsent(name, _ -> new ArrayList<>());
            Held last = all.isEmpty() ? null : all.getLast();
            boolean lasts = last != null && last.lasts(leased.atNanos());
            NodeState.Lease lease = leased.lease();
            if (lease != null) {
                if (lease.backing()) {
                    backing.add(name);
                }
                Held renewed = held(leased, lease, clocks);
                if (last != null && lasts) {
                    all.set(
                            all.size() - 1,
                            new Held(
                                    last.fromNanos(),
                                    renewed.rightfulNanos(),
                                    renewed.untilNanos()));
                } else {
                    all.add(renewed);
                }
            } else if (last != null && lasts) {
                all.set(all.size() - 1, last.cutAt(leased.atNanos()));
            }
        }
        leases.values().forEach(all -> all.replaceAll(held -> held.cutAt(run.simulatedNanos())));
        for (Noted answer : run.trace().events().noted(Fact.Served.class)) {
            if (((Fact.Served) answer.fact()).how() instanceof Fact.Served.UnderLease) {
                leases.forEach((name, all) -> {
                    if (name.holder().equals(answer.node()) && !backing.contains(name)) {
                        extendToUse(all, answer.atNanos(), run.states());
                    }
                });
            }
        }
        leases.putAll(ofLateClients(run));
        return leases;
    }

    /** The lanes of the clients that sent a write after the service had ended their lock. */
    private static Map<Name, List<Held>> ofLateClients(Run run) {
        Map<Grant, Long> lastWrites = new HashMap<>();
        for (Operation operation : run.history().operations()) {
            if (operation.command() instanceof Command.Write write
                    && write.token() != Command.Write.NO_TOKEN) {
                lastWrites.merge(
                        new Grant(operation.client(), write.token()),
                        operation.invokedNanos(),
                        Math::max);
            }
        }
        Map<Name, List<Held>> lanes = new TreeMap<>();
        for (HoldSpan hold : HoldSpan.of(run.trace(), run.simulatedNanos())) {
            long end = hold.span().toNanos();
            lanes.computeIfAbsent(new Name(hold.client(), hold.lock()), _ -> new ArrayList<>())
                    .add(new Held(hold.span().fromNanos(), end, end)
                            .usedAt(lastWrites.getOrDefault(
                                    new Grant(hold.client(), hold.token()), end)));
        }
        lanes.values()
                .removeIf(all ->
                        all.stream().allMatch(held -> held.untilNanos() == held.rightfulNanos()));
        return lanes;
    }

    /**
     * Extends the last lease before a use up to that use, unless a renewal in between may have gone
     * unrecorded.
     */
    private static void extendToUse(List<Held> all, long usedNanos, States states) {
        int last = BinarySearch.firstIndex(all, held -> held.fromNanos() > usedNanos) - 1;
        if (last >= 0
                && !all.get(last).lasts(usedNanos)
                && states.covers(new Interval(all.get(last).untilNanos(), usedNanos))) {
            all.set(last, all.get(last).usedAt(usedNanos));
        }
    }

    private static Held held(Leased leased, NodeState.Lease lease, Clocks clocks) {
        boolean wall = lease.byWallClock();
        long at = leased.atNanos();
        long remainingNanos =
                Math.max(0, lease.untilNanos() - clocks.shown(leased.node(), wall, at));
        long believedEndNanos = clocks.whenShows(leased.node(), wall, lease.untilNanos(), at);
        return new Held(at, SimTime.plus(at, remainingNanos), believedEndNanos);
    }

    private Figure.Heading heading(Judged judged, boolean none, int longer, int shorter) {
        String words = none
                ? "no node relied on a lease"
                : longer + shorter == 0
                        ? "each as long as it lasts"
                        : times(longer) + " longer than it lasts, " + times(shorter) + " shorter";
        return summaryHeading(
                judged,
                "A lane for each lease with a bar for each time that it was relied on",
                words,
                none);
    }

    private static String times(int count) {
        return count == 0 ? "never" : count == 1 ? "once" : count + " times";
    }
}
