package dev.anachron.answer;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.DoubleStream;

/** The sentences below the tables of runs and sweeps alike. */
final class TableNotes {
    static final String STALE_YET_LINEARIZABLE =
            "Stale reads can be linearizable: the newer write was committed but not yet acknowledged, or it overlapped the write that they saw.";

    private TableNotes() {}

    /**
     * No estimate sees the queue that unsent requests would have built, so every skipped request is mentioned.
     *
     * @param shares of the skipped requests in each variant or setting
     * @param closed whether any client waits for its answers; open ones skip requests only until the first leader
     */
    static List<String> ofSkipped(DoubleStream shares, boolean closed, boolean hasRanges) {
        double[] known = shares.filter(Double::isFinite).toArray();
        if (DoubleStream.of(known).noneMatch(share -> share > 0)) {
            return List.of();
        }
        LongSummaryStatistics percent = DoubleStream.of(known)
                .mapToLong(share -> Math.round(100 * share))
                .summaryStatistics();
        String share = percent.getMax() == 0
                ? "under 1"
                : (percent.getMin() == percent.getMax() ? "" : percent.getMin() + " to ")
                        + percent.getMax();
        String skipped = "Waiting clients skipped " + share + " % of requests"
                + (closed ? "; 'arrivals: open' sends them." : ".");
        return hasRanges
                ? List.of(skipped, "Ranges reach from the sent requests to an estimate for all.")
                : List.of(skipped);
    }
}
