package dev.anachron.check.measure;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.Periods;
import dev.anachron.base.SimTime;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.ClientMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.subject.Family;

import java.util.function.Predicate;

/**
 * Answers per second. They count when they come, so a queue that drains later cannot raise the
 * number.
 */
public final class Throughput extends AbstractMeasure implements ClientMeasure {
    public Throughput() {
        super(
                "throughput",
                "/s",
                Family.NONE,
                MeasureWording.amount("throughput"),
                "How many operations succeeded per second while a workload of their clients ran.");
    }

    @Override
    public boolean moreIsBetter() {
        return true;
    }

    @Override
    public double measure(Dossier run, String clients) {
        Predicate<NodeId> counted = run.load().measuring().clients(clients);
        Periods time = run.load().whileWorking(counted).within(new Interval(0, run.endNanos()));
        long answers = run.history().operations().stream()
                .filter(operation -> operation.ok()
                        && time.contains(operation.returnedNanos())
                        && counted.test(operation.client()))
                .count();
        return answers * (double) SimTime.SECOND / time.nanos();
    }

    @Override
    public boolean countsFailures() {
        return true;
    }
}
