package dev.anachron.picture.view.chart.clock;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Span;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.AbstractChart;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.report.Judged;
import dev.anachron.spi.NodeState;
import dev.anachron.trace.Clocks;
import dev.anachron.trace.States.Leased;
import dev.anachron.trace.TraceEvent.ClockChanged;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A lane for each lease, with bars for the times in which its holder relied on it. */
public final class LeasesChart extends AbstractChart implements Chart {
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
     * @param untilNanos the time at which its holder's clock showed the end
     */
    private record Held(long fromNanos, long rightfulNanos, long untilNanos) {
        boolean lasts(long atNanos) {
            return atNanos <= untilNanos;
        }

        Held cutAt(long atNanos) {
            return new Held(
                    fromNanos, Math.min(rightfulNanos, atNanos), Math.min(untilNanos, atNanos));
        }
    }

    public LeasesChart() {
        super(
                "leases",
                "Who relied on a lease",
                "Each bar is a time during which a node or client relied on a lease, or on a promise with an"
                        + " end, by its own clock. Where the bar turns orange, a clock that was right would have"
                        + " shown the end already; where a thin one follows, not yet.");
    }

    /** None, since the page has bars of its own. */
    @Override
    public Section section() {
        return Section.FILE;
    }

    @Override
    public boolean applies(Judged judged) {
        return judged.run().states().leases().stream().anyMatch(leased -> leased.lease() != null);
    }

    @Override
    public Figure draw(Judged judged) {
        Run run = judged.run();
        Map<Name, List<Held>> leases = leases(run);
        List<Span> rightful = new ArrayList<>();
        List<Span> longer = new ArrayList<>();
        List<Span> shorter = new ArrayList<>();
        int lane = 0;
        for (List<Held> all : leases.values()) {
            for (Held held : all) {
                long until = Math.min(held.rightfulNanos(), held.untilNanos());
                rightful.add(OverTime.span(lane, held.fromNanos(), until, ""));
                if (held.untilNanos() > until) {
                    longer.add(OverTime.span(lane, until, held.untilNanos(), ""));
                } else if (held.rightfulNanos() > until) {
                    shorter.add(OverTime.span(lane, until, held.rightfulNanos(), ""));
                }
            }
            lane++;
        }
        List<Series> series = new ArrayList<>();
        series.add(new Series.Spans("relied on", Role.LEADER, Series.Height.FULL, rightful));
        series.addAll(Series.withMarks(
                new Series.Spans(
                        "longer than it lasts", Role.VIOLATION, Series.Height.FULL, longer),
                new Series.Spans(
                        "over too early", Role.INDETERMINATE, Series.Height.THIN, shorter)));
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
        for (Leased leased : run.states().leases()) {
            List<Held> all = leases.computeIfAbsent(
                    new Name(leased.node(), leased.name()), unused -> new ArrayList<>());
            Held last = all.isEmpty() ? null : all.get(all.size() - 1);
            boolean lasts = last != null && last.lasts(leased.atNanos());
            NodeState.Lease lease = leased.lease();
            if (lease != null) {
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
        return leases;
    }

    private static Held held(Leased leased, NodeState.Lease lease, Clocks clocks) {
        boolean wall = lease.byWallClock();
        long at = leased.atNanos();
        long left = Math.max(0, lease.untilNanos() - clocks.shown(leased.node(), wall, at));
        long ends = clocks.whenShows(leased.node(), wall, lease.untilNanos(), at);
        return new Held(at, SimTime.plus(at, left), ends);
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
