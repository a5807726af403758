package dev.anachron.report;

import dev.anachron.check.SelectedMeasure;

/**
 * The parts of a measure's name, such as {@code latency.read.p99} or {@code election-time.mean}.
 *
 * @param family the part before the first dot
 * @param operation {@code read} or {@code write} for a latency; otherwise empty
 * @param statistic the last part, such as {@code mean} or {@code p99}; empty for a name without a dot
 */
public record MeasureName(String family, String operation, String statistic) {
    public static MeasureName of(String name) {
        String[] parts = SelectedMeasure.wholeOf(name).split("\\.", -1);
        boolean latency = parts.length >= 3 && parts[0].equals("latency");
        return new MeasureName(
                parts[0], latency ? parts[1] : "", parts.length > 1 ? parts[parts.length - 1] : "");
    }

    public boolean isLatency() {
        return !operation.isEmpty();
    }

    public boolean isElectionTime() {
        return family.equals("election-time") && !statistic.isEmpty();
    }

    /** The percentile as a number: {@code 99.9} for {@code p999}. */
    public String percentile() {
        return statistic.equals("p999") ? "99.9" : statistic.substring(1);
    }
}
