package dev.anachron.check.measure;

import dev.anachron.base.Interval;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.subject.Family;

import java.util.List;

/**
 * The share of time in which clients were served: the mean of the
 * {@link AvailableShare} over the measuring window.
 *
 * <p>It is a share of time, not of operations. A client that waits sends fewer operations, so a
 * share of operations would hide the longest outages.
 */
public final class Availability extends AbstractMeasure {
    public Availability() {
        super(
                "availability",
                Family.AVAILABILITY,
                MeasureWording.amount("availability", "clients were served # of the time"),
                "The share of the clients' active time, between 0 and 1, without an outage."
                        + " An outage of only reads, only writes, one shard or some keys counts, too.");
    }

    @Override
    public double most() {
        return 1;
    }

    @Override
    public boolean moreIsBetter() {
        return true;
    }

    @Override
    public double measure(Dossier run) {
        return with(List.of(), run);
    }

    /** The availability if the store had also served no client at these times. */
    static double with(List<Interval> furtherOutages, Dossier run) {
        Interval window = run.load().measuring().window().within(new Interval(0, run.endNanos()));
        return new AvailableShare(run, furtherOutages)
                .whileActive(window.fromNanos(), window.toNanos());
    }

    @Override
    public boolean countsFailures() {
        return true;
    }

    @Override
    public boolean followsWindow() {
        return true;
    }
}
