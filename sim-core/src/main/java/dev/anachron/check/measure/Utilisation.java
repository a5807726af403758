package dev.anachron.check.measure;

import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.MeasureWording;
import dev.anachron.subject.Family;

/** The share of the time in which the busiest processor, or the busiest disk, worked. */
public record Utilisation(boolean disk) implements Measure {
    @Override
    public String key() {
        return "utilisation." + part();
    }

    @Override
    public Family family() {
        return Family.NONE;
    }

    @Override
    public MeasureWording words() {
        return MeasureWording.amount("utilisation of the busiest " + part());
    }

    private String part() {
        return disk ? "disk" : "processor";
    }

    @Override
    public String summary() {
        return "The percentage of the time in which the busiest " + part()
                + " worked while workloads ran. Pauses and stalls are no work.";
    }

    @Override
    public String unit() {
        return "%";
    }

    @Override
    public double measure(Dossier run) {
        double nanos = run.load().nodes().stream()
                .mapToDouble(node -> (double) (disk ? node.diskNanos() : node.processorNanos()))
                .max()
                .orElse(Double.NaN);
        return Math.min(100, 100 * nanos / run.load().whileWorking(_ -> true).nanos());
    }

    @Override
    public boolean followsWindow() {
        return true;
    }
}
