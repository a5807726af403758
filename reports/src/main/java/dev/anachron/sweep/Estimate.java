package dev.anachron.sweep;

import dev.anachron.check.FailureCount;
import dev.anachron.check.measure.Percentile;
import dev.anachron.check.measure.RequestCount;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.comparison.Amount;
import dev.anachron.comparison.Amount.Mark;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * The value of a quantity in one cell of a sweep (a variant with one combination of settings),
 * estimated from the runs of all seeds, with its confidence interval. Tables and curves both show
 * it.
 *
 * @param most the largest value of any run
 * @param typical the command of the median run
 */
public record Estimate(Quantity quantity, Tally tally, Amount amount, double most, String typical) {
    public Cell cell() {
        return tally.cell();
    }

    /** Whether the amount is a mean of several runs. */
    public boolean isMean() {
        return !quantity.isChance() && tally.ended() > 1 && !Double.isNaN(amount.low());
    }

    /** Whether the amount is a p99 of too few requests, and so only their maximum. */
    public boolean lacksP99() {
        double sent = tally.failures(quantity).all() / (isMean() ? (double) tally.ended() : 1);
        return amount.exists()
                && quantity.latency()
                        .filter(latency -> Percentile.P99.equals(latency.percentile()))
                        .isPresent()
                && sent > 0
                && !Quantiles.exists(99, sent);
    }

    /**
     * The unanswered requests that the amount hides: of its own kind if many failed, or else of the
     * worse kind. An outage hides none.
     */
    public FailureCount unanswered() {
        FailureCount ownKind = tally.failures(quantity);
        FailureCount worse = tally.failures(true, quantity.clients())
                .orWorse(tally.failures(false, quantity.clients()));
        return quantity.countsFailures()
                ? FailureCount.NONE
                : ownKind.areMany() ? ownKind : ownKind.orWorse(worse);
    }

    /** The amount as a text, or else why there is none. */
    public String text() {
        if (!amount.text().isEmpty()) {
            return amount.text();
        } else if (quantity.isChance()) {
            return tally.undecided().containsKey(quantity.subject()) ? "undecided" : "untested";
        }
        return tally.failures(quantity).areAll() ? "no result" : "nothing to measure";
    }

    /** Takes the runs of a cell in the order of their seeds. */
    static final class Builder {
        /** A typical run is chosen among this many. */
        private static final int CANDIDATES = 1000;

        private final Quantity quantity;
        private final Tally tally;
        private final Moments finite = new Moments();
        private final DoubleSummaryStatistics known = new DoubleSummaryStatistics();
        private final List<Candidate> candidates = new ArrayList<>();
        private String firstReplay = "";
        private boolean atLeast;

        /** @param answered the run's answered requests, which rank runs with the same value */
        private record Candidate(double value, double answered, String replay) {}

        Builder(Quantity quantity, Tally tally) {
            this.quantity = quantity;
            this.tally = tally;
        }

        void add(RunLine line) {
            firstReplay = firstReplay.isEmpty() ? line.replay() : firstReplay;
            if (!(line.ending() instanceof RunLine.Ran ran)
                    || Double.isNaN(quantity.in(ran, tally))) {
                return;
            }
            double value = quantity.in(ran, tally);
            boolean isLowerBound = quantity.isLowerBoundIn(ran);
            atLeast |= isLowerBound;
            known.accept(value);
            if (Double.isFinite(value)) {
                finite.add(value);
            }
            if (candidates.size() < CANDIDATES) {
                double answered = ran.measures().getOrDefault(RequestCount.ANSWERED.key(), 0.0);
                candidates.add(new Candidate(
                        isLowerBound ? Double.POSITIVE_INFINITY : value, answered, line.replay()));
            }
        }

        Estimate build() {
            candidates.sort(Comparator.comparingDouble(Candidate::value)
                    .reversed()
                    .thenComparingDouble(Candidate::answered));
            return new Estimate(
                    quantity,
                    tally,
                    quantity.isChance()
                            ? chance()
                            : tally.total(quantity.subject()).orElseGet(this::mean),
                    known.getCount() == 0 ? Double.NaN : known.getMax(),
                    candidates.isEmpty()
                            ? firstReplay
                            : candidates.get((candidates.size() - 1) / 2).replay());
        }

        /**
         * The share of runs that violated the promise, with Wilson's interval. An undecided run may
         * hide one more.
         */
        private Amount chance() {
            Share share = tally.violated(quantity.subject());
            Mark mark =
                    tally.undecided().containsKey(quantity.subject()) ? Mark.AT_LEAST : Mark.EXACT;
            return tally.tested(quantity.subject())
                    ? new Amount(
                            100 * share.value(), "%", mark, 100 * share.low(), 100 * share.high())
                    : Amount.NONE;
        }

        /**
         * The mean with Student's interval. If a few runs have no finite value, it is a lower bound
         * from the others. If most have none, it is infinite.
         */
        private Amount mean() {
            double mean = known.getCount() > 2 * finite.count()
                    ? Double.POSITIVE_INFINITY
                    : finite.mean();
            // If all requests failed there is no latency, since a stored run may count the time of
            // refusals.
            if (Double.isNaN(mean)
                    || (quantity.latency().isPresent()
                            && tally.failures(quantity).areAll())) {
                return Amount.NONE;
            }
            double halfWidth = Double.isFinite(mean) && finite.count() > 1 ? finite.half() : 0;
            return new Amount(
                    mean,
                    quantity.unit(),
                    atLeast && Double.isFinite(mean) ? Mark.AT_LEAST : Mark.EXACT,
                    known.getMin() < 0 ? mean - halfWidth : Math.max(0, mean - halfWidth),
                    quantity.unit().equals("%")
                            ? Math.min(100, mean + halfWidth)
                            : mean + halfWidth);
        }
    }
}
