package dev.anachron.check.measure;

import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.check.staleness.Staleness;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The samples from which a p99 or p99.9 is taken. With too few, the percentile is only their
 * maximum, and a longer run may show any greater value.
 *
 * @param noun what one sample is, such as {@code read}
 */
public record TailSamples(long count, long needed, String noun) {
    /** The samples behind a measure; empty if it is no such percentile. */
    public static Optional<TailSamples> of(Measure measure, Dossier run) {
        String clients = measure.clients();
        int trials = run.trace().visibility().trials().size();
        return switch (measure instanceof SelectedMeasure selected ? selected.whole() : measure) {
            case OperationLatency latency ->
                of(
                        latency.percentile(),
                        latency.counted(RequestAccount.of(run, latency.reads(), clients))
                                .count(),
                        latency.reads() ? "read" : "write");
            case StalenessTime time ->
                of(time.percentile(), Staleness.measured(run, clients).size(), "read");
            case ElectionTime time ->
                of(time.percentile(), ElectionTimes.of(run).size(), "failover");
            case StableLatency latency ->
                of(new Percentile(10 * latency.percent()), StableLatency.items(run), "item");
            case ProbeLatency latency -> of(latency.percentile(), trials, "trial");
            case FreshAfter fresh -> of(fresh.percentile(), trials, "trial");
            default -> Optional.empty();
        };
    }

    private static Optional<TailSamples> of(
            @Nullable Percentile percentile, long count, String noun) {
        if (Percentile.P99.equals(percentile)) {
            return Optional.of(new TailSamples(count, 100, noun));
        }
        return Percentile.P999.equals(percentile)
                ? Optional.of(new TailSamples(count, 1000, noun))
                : Optional.empty();
    }

    public boolean areTooFew() {
        return count < needed;
    }
}
