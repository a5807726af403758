package dev.anachron.picture.view.chart.staleness;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.check.Measurement;
import dev.anachron.check.Measures;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.requests.Quantiles.Sample;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.words.MeasureSentences;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The staleness of the reads of a run, as every chart states it. Percentiles are those of the stale
 * reads, like the measures {@code staleness.p50} and {@code staleness.p99}.
 *
 * @param reads the number of reads whose staleness is known
 * @param stale the staleness of the stale ones
 * @param unanswered the reads that returned nothing, which are neither fresh nor stale
 * @param fate what happened to the unanswered reads
 */
record StaleShare(int reads, Quantiles stale, List<Operation> unanswered, String fate) {
    static final String AXIS = "staleness: time since the value was overwritten";

    static StaleShare of(Judged judged, List<ReadStaleness> reads) {
        Optional<RequestAccount> account = RequestAccount.ofReads(judged.dossier());
        List<Sample> stale = reads.stream()
                .filter(ReadStaleness::stale)
                .map(read -> Sample.of(read.staleNanos()))
                .toList();
        return new StaleShare(
                reads.size(),
                new Quantiles(stale),
                account.map(RequestAccount::unanswered).orElse(List.of()),
                account.map(RequestAccount::fate).orElse(""));
    }

    boolean anyStale() {
        return stale.count() > 0;
    }

    double percent() {
        return 100.0 * stale.count() / reads;
    }

    /** {@code 265 of 705}. */
    String share() {
        return Digits.grouped(stale.count()) + " of " + Digits.grouped(reads);
    }

    /** The share as the table gives it. */
    String percentText() {
        return MeasureSentences.amount(Measures.STALE_SHARE, Measurement.exactly(percent()));
    }

    /** {@code 0 of 214 reads were stale}. */
    String finding() {
        return reads == 0
                ? "There are no reads to measure"
                : share() + " reads were stale"
                        + (anyStale() ? ", by up to " + stale.max().text() : "");
    }

    /**
     * The sentences for subtitle and caption.
     *
     * @param groups the parts of these reads that the table shows apart, by name
     */
    List<String> details(Map<String, StaleShare> groups) {
        if (reads == 0) {
            return List.of();
        }
        return List.of(
                groups.size() < 2 || !anyStale()
                        ? ""
                        : groups.entrySet().stream()
                                .map(entry ->
                                        entry.getKey() + ": " + entry.getValue().share())
                                .collect(Collectors.joining(", ", "Stale reads of ", ".")),
                unanswered.isEmpty()
                        ? ""
                        : Counts.grouped(unanswered.size(), "other read") + " " + fate + ".");
    }

    /** The text in the middle of a chart without marks. */
    String notice() {
        return reads == 0 ? "no reads to measure" : "";
    }
}
