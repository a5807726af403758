package dev.anachron.picture.view.chart.availability;

import dev.anachron.base.Digits;
import dev.anachron.check.Dossier;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.measure.Outages.Outage;
import dev.anachron.engine.Run;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.picture.view.chart.Windows;
import dev.anachron.report.Judged;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * A line with the share of the clients' time, window by window, in which operations succeeded or
 * would have.
 */
public final class AvailabilityChart implements Chart {
    @Override
    public String name() {
        return "availability";
    }

    @Override
    public String title() {
        return "Availability";
    }

    @Override
    public String caption() {
        return "The share of the clients' time, in each window, in which an operation was answered, or"
                + " would have been. At the bottom no client could get an answer.";
    }

    @Override
    public Figure draw(Judged judged) {
        Run run = judged.run();
        Collection<List<Outage>> clients =
                Outages.of(new Dossier(run.history(), run.trace())).byClient().values();
        Windows windows = Windows.of(run);
        double[] percent = percent(clients, windows);
        List<Series> series = clients.isEmpty()
                ? List.of()
                : List.of(new Series.Line(
                        "", Role.FIRST, true, false, windows.steps(i -> percent[i])));
        return new Figure(
                heading(judged, windows, clients.isEmpty() ? new double[0] : percent),
                OverTime.axis(run),
                new Axis.Numbers("time with answers", "%", Scale.LINEAR, 0, 105),
                series,
                OverTime.bands(run),
                List.of());
    }

    private static double[] percent(Collection<List<Outage>> clients, Windows windows) {
        double[] without = new double[windows.count()];
        for (Outage outage : clients.stream().flatMap(List::stream).toList()) {
            long until = Math.min(outage.toNanos(), windows.endNanos());
            for (int i = windows.at(outage.fromNanos()); i <= windows.at(until); i++) {
                without[i] += Math.max(
                        0,
                        Math.min(until, windows.toNanos(i))
                                - Math.max(outage.fromNanos(), windows.fromNanos(i)));
            }
        }
        for (int i = 0; i < without.length; i++) {
            double whole = (double) clients.size() * (windows.toNanos(i) - windows.fromNanos(i));
            without[i] = 100 * Math.max(0, 1 - without[i] / whole);
        }
        return without;
    }

    private Figure.Heading heading(Judged judged, Windows windows, double[] percent) {
        String words = percent.length == 0
                ? "no client asked for anything"
                : told(Arrays.stream(percent).min().orElse(0), windows, percent);
        return new Figure.Heading(
                title() + " · " + judged.variant().name(),
                words,
                "The share of the clients' time in which they got answers, over time: " + words
                        + ".",
                percent.length == 0 ? words : "");
    }

    private static String told(double least, Windows windows, double[] percent) {
        if (least == 100) {
            return "every operation was answered";
        }
        int worst = 0;
        while (percent[worst] > least) {
            worst++;
        }
        return "at worst " + Digits.percent(least, 1) + " %, at "
                + Digits.plain(OverTime.seconds(windows.fromNanos(worst)), 3) + " s";
    }
}
