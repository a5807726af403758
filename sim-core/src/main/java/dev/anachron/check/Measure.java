package dev.anachron.check;

import dev.anachron.subject.Family;
import dev.anachron.subject.Subject;

import java.util.Optional;

/** A number that scenarios may put expectations on, for example {@code stale-reads}. */
public interface Measure extends Subject {
    MeasureWording words();

    @Override
    Family family();

    /** The noun with its clients: {@code median read latency (europe only)}. */
    @Override
    default String label() {
        return words().noun() + clientsSuffix();
    }

    /** The clause for a value: {@code 3 reads were stale}. The amount is that value in words. */
    default String clause(double value, String amount) {
        return words().clause(value, amount) + clientsSuffix();
    }

    /** The measure's meaning and unit, as a sentence. */
    String summary();

    /** The unit as scenarios write it, for example {@code ms}; empty for a plain number. */
    default String unit() {
        return "";
    }

    /** The greatest possible number, in its unit. */
    default double most() {
        return unit().equals("%") ? 100 : Double.POSITIVE_INFINITY;
    }

    /** Whether greater numbers are better. */
    default boolean moreIsBetter() {
        return false;
    }

    /**
     * The bare number for a run; {@code NaN} if there is nothing to measure. Results show a
     * {@link #measurement}.
     */
    double measure(Dossier run);

    /** Whether the run ended before the measured time did. The empty name means all clients. */
    default boolean isLowerBound(Dossier run, String clients) {
        return false;
    }

    /**
     * Picks the failures that could make the number look too good. Failed writes do so even for
     * staleness, since reads then miss nothing.
     */
    default FailureCount concerning(FailureCount reads, FailureCount writes) {
        return reads.orWorse(writes);
    }

    /** Whether failed operations make the number worse, so that it needs no warning about them. */
    default boolean countsFailures() {
        return false;
    }

    /** Whether the measure covers only the measuring window, and not the whole run. */
    default boolean followsWindow() {
        return false;
    }

    /**
     * The number with its caveats: whether it is only a lower bound, and how many operations
     * failed.
     */
    default Measurement measurement(Dossier run) {
        return marking(run.load().measuring().omits(this) ? Double.NaN : measure(run), run);
    }

    /** As {@link #measurement}, for a number that is already known. */
    default Measurement marking(double number, Dossier run) {
        return new Measurement(
                number,
                Double.isFinite(number) && isLowerBound(run, clients()),
                concerning(
                        FailureCount.of(run, true, clients()),
                        FailureCount.of(run, false, clients())));
    }

    /**
     * One of the things that the measure counted, among the operations of these clients; empty for
     * all clients.
     */
    default Violation violation(Dossier run, String clients) {
        return Violation.Plain.NONE;
    }

    /**
     * The words for the failures behind a result, if they are many and this measure does not count
     * them.
     */
    default Optional<String> failuresLeftOut(Measurement result) {
        return result.failures().areMany() && !countsFailures()
                ? Optional.of(result.failures().text())
                : Optional.empty();
    }
}
