package dev.anachron.comparison;

import dev.anachron.base.Digits;
import dev.anachron.check.requests.OperationKind;

import java.util.List;

/**
 * A row of the {@link ComparisonTable}. A missing number is NaN.
 *
 * @param clients a client, group or region; empty for all
 * @param runs the runs that have this row
 * @param unsent the requests that busy clients skipped
 * @param pending the requests that were under way when their run ended
 */
public record Row(
        Setting setting,
        String clients,
        Phase phase,
        long runs,
        Requests reads,
        Requests writes,
        Requests locks,
        Stale stale,
        long unsent,
        long pending,
        double lostWrites) {
    /**
     * A variant with one combination of the varied values.
     *
     * @param index the setting's place among the settings of the table
     * @param values as they were written
     */
    public record Setting(int index, String variant, List<String> values) {}

    /** The requests of one kind, without unsent and pending ones. A p99 needs 100. */
    public record Requests(long count, double answeredPercent, Amount median, Amount p99) {
        public static final Requests NONE = new Requests(0, Double.NaN, Amount.NONE, Amount.NONE);
    }

    /** @param percent of the answered reads */
    public record Stale(double percent, double medianMillis, double maxMillis) {
        /** A stored sweep may know only the maximum. */
        public boolean any() {
            return percent > 0 || maxMillis > 0;
        }
    }

    /** Whether the row counts the requests of all clients together. */
    public boolean countsAllClients() {
        return clients.isEmpty();
    }

    public Requests requests(OperationKind kind) {
        return switch (kind) {
            case READ -> reads;
            case WRITE, TRANSACTION -> writes;
            case LOCK -> locks;
        };
    }

    Row with(Setting other, Phase otherPhase) {
        return new Row(
                other,
                clients,
                otherPhase,
                runs,
                reads,
                writes,
                locks,
                stale,
                unsent,
                pending,
                lostWrites);
    }

    /** {@code 73 %}, with decimals where it would look like none or all; empty for NaN. */
    public static String percent(double percent) {
        return Double.isNaN(percent) ? "" : Digits.percent(percent, 0) + " %";
    }
}
