package dev.anachron.picture.view.chart.latency;

import dev.anachron.base.SimTime;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.requests.Quantiles.Sample;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.history.Operation;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Vertex;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.view.chart.ClientGroups;
import dev.anachron.picture.view.chart.Durations;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.picture.view.chart.Thinning;
import dev.anachron.report.Judged;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The series of a variant's latencies over time, on axes that fit all variants. */
public record LatencyMarks(Judged judged, ClientGroups groups, Axis.Numbers x, Axis.Numbers y) {
    /** A mark that is nearer to an end of the axis than this share would be cut. */
    private static final double INSET = 0.008;

    /** More marks of one series would merge into a band, so it gets percentiles per interval, as in Jepsen's latency-quantiles. */
    private static final int DENSE = 2000;

    private static final int INTERVALS_AT_MOST = 60;

    public static LatencyMarks of(Judged judged, List<Judged> variants, ClientGroups groups) {
        return new LatencyMarks(judged, groups, OverTime.measured(variants), axis(variants));
    }

    static Axis.Numbers axis(List<Judged> variants) {
        List<Quantiles> all = variants.stream()
                .flatMap(one -> RequestAccount.of(one.dossier()).stream())
                .map(RequestAccount::sent)
                .toList();
        return Durations.axis(
                "latency",
                all.stream().mapToLong(one -> one.ranked(0).nanos()).min().orElse(0),
                all.stream().mapToLong(one -> one.at(10).nanos()).min().orElse(0),
                all.stream().mapToLong(one -> one.max().nanos()).max().orElse(0));
    }

    /** The series of some groups, with the requests that did not succeed on top. */
    public List<Series> series(List<String> names) {
        List<Series> series = new ArrayList<>();
        List<Series> onTop = new ArrayList<>();
        for (String group : names) {
            for (RequestAccount one : RequestAccount.of(judged.dossier(), group)) {
                Role role = groups.colour(group, KindStyles.role(one.kind()));
                String name = groups.label(group, one.kind().noun());
                List<Operation> marked = one.answered().size() > DENSE
                        ? addPercentiles(series, name, role, one)
                        : one.answered();
                add(series, name, role, KindStyles.shape(one.kind()), marked, largeNanos(one));
                add(onTop, name + " failed", role, Shape.HOLLOW_DIAMOND, one.refused(), 0);
                add(onTop, name + " unanswered", role, Shape.CROSS, one.unanswered(), 0);
            }
        }
        // A sparse series would vanish below a denser one.
        series.sort(Comparator.comparingInt(one ->
                one instanceof Series.Points some ? -some.points().size() : Integer.MIN_VALUE));
        series.addAll(onTop);
        return series;
    }

    /** The latency from which a mark is large, since the few slow requests matter most. */
    private static long largeNanos(RequestAccount one) {
        return one.answered().size() <= 2 * RequestAccount.FEWEST
                ? 0
                : 5 * one.sent().median().nanos();
    }

    /** Adds lines that break where no request was sent. Returns the answers that are slower than the p99 of their interval. */
    private List<Operation> addPercentiles(
            List<Series> series, String name, Role role, RequestAccount account) {
        double length = (x.to() - x.from())
                / Math.min(INTERVALS_AT_MOST, account.answered().size() / 100);
        Map<Integer, List<Operation>> intervals = Stream.of(
                        account.answered(), account.unanswered(), account.refused())
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(
                        one -> (int) ((OverTime.seconds(one.invokedNanos()) - x.from()) / length),
                        TreeMap::new,
                        Collectors.toList()));
        List<Series.Link> medians = new ArrayList<>();
        List<Series.Link> tails = new ArrayList<>();
        List<Operation> slower = new ArrayList<>();
        intervals.forEach((index, some) -> {
            Quantiles waits = new Quantiles(some.stream()
                    .map(one -> new Sample(waitNanos(one), !one.ok()))
                    .toList());
            double from = x.from() + index * length;
            medians.add(new Series.Link(
                    new Vertex(from, waits.median().millis()),
                    new Vertex(from + length, waits.median().millis())));
            tails.add(new Series.Link(
                    new Vertex(from, waits.p99().millis()),
                    new Vertex(from + length, waits.p99().millis())));
            long leastNanos =
                    Math.min(waits.p99().nanos(), 2 * account.sent().p99().nanos());
            some.stream()
                    .filter(one -> one.ok() && one.latencyNanos() > leastNanos)
                    .forEach(slower::add);
        });
        series.add(new Series.Ways(name + " median", role, Series.Pen.FULL, medians));
        series.add(new Series.Ways(name + " p99", role, Series.Pen.DASHED, tails));
        return slower;
    }

    /** Requests that the end cut off are drawn at the longest wait, since their ever shorter waits would look like a recovery. */
    private void add(
            List<Series> series,
            String name,
            Role role,
            Shape shape,
            List<Operation> operations,
            long largeNanos) {
        long longestNanos = operations.stream().mapToLong(this::waitNanos).max().orElse(0);
        boolean few =
                operations.stream().filter(one -> waitNanos(one) >= largeNanos).count()
                        <= Thinning.FEW;
        double inset = INSET * (x.to() - x.from());
        List<Series.Point> points = new ArrayList<>();
        for (Operation one : operations) {
            double seconds = Math.max(
                    x.from() + inset,
                    Math.min(x.to() - inset, OverTime.seconds(one.invokedNanos())));
            double millis = SimTime.toMillis(
                    one.returnedNanos() == SimTime.NEVER ? longestNanos : waitNanos(one));
            points.add(new Series.Point(
                    new Vertex(seconds, Math.max(y.from(), millis)),
                    few && waitNanos(one) >= largeNanos,
                    ""));
        }
        series.addAll(Series.withMarks(
                new Series.Points(name, role, shape, Thinning.visible(points, x, y))));
    }

    private long waitNanos(Operation one) {
        return RequestAccount.waitNanos(one, judged.run().simulatedNanos());
    }
}
