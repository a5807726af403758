package dev.anachron.check.measure;

import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.subject.Family;

/** The longest {@linkplain Outages outage} of one client. */
public final class UnavailableFor extends AbstractMeasure {
    public UnavailableFor() {
        super(
                "unavailable-for",
                "ms",
                Family.AVAILABILITY,
                MeasureWording.amount("longest outage").atZero("there was no outage"),
                "The longest outage: a time in which the requests of one client were missed, or no node was running."
                        + " It may concern only reads, only writes, one shard or some keys.");
    }

    @Override
    public double measure(Dossier run) {
        return run.byClient().isEmpty()
                ? Double.NaN
                : SimTime.toMillis(Outages.longest(run)
                        .map(outage -> outage.time().nanos())
                        .orElse(0L));
    }

    @Override
    public boolean isLowerBound(Dossier run, String clients) {
        Interval window = run.load().measuring().window();
        return Outages.of(run).open().stream()
                .anyMatch(outage ->
                        outage.within(window).nanos() > 0 && outage.toNanos() < window.toNanos());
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
