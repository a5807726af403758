package dev.anachron.comparison;

import dev.anachron.base.SimTime;
import dev.anachron.check.Measures;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.comparison.Row.Requests;
import dev.anachron.comparison.Row.Setting;
import dev.anachron.comparison.RunCounts.InPhase;
import dev.anachron.subject.Subject;
import dev.anachron.trace.FaultType;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Adds up the {@link RunCounts} of one setting's runs into rows of the table of requests. Its
 * memory does not grow with the number of runs.
 */
public final class PooledRuns {
    private final Map<String, Map<Phase, Sums>> byClients = new LinkedHashMap<>();
    private final Set<FaultType> faults = EnumSet.noneOf(FaultType.class);

    /** By clients, all phases together. The empty name has all clients. */
    private final Map<String, Sums> wholeRuns = new HashMap<>();

    private boolean transactions;

    public void add(RunCounts run) {
        faults.addAll(run.faults());
        transactions |= run.transactions();
        for (InPhase counts : run.phases()) {
            byClients
                    .computeIfAbsent(counts.clients(), _ -> new LinkedHashMap<>())
                    .computeIfAbsent(counts.phase(), _ -> new Sums())
                    .add(counts, run.knowsLosses());
            Stream.of("", counts.clients())
                    .distinct()
                    .forEach(clients -> wholeRuns
                            .computeIfAbsent(clients, _ -> new Sums())
                            .add(counts, run.knowsLosses()));
        }
    }

    /**
     * A percentile of latency or the share of stale reads, of all requests together. Other measures
     * cannot be pooled.
     */
    public Optional<Amount> number(Subject measure) {
        Optional<Sums> sums =
                Optional.ofNullable(wholeRuns.get(SelectedMeasure.clientsOf(measure.key())));
        if (measure.whole().is(Measures.STALE_SHARE)) {
            return sums.map(all -> Amount.of(100.0 * all.staleness.count() / all.judgedReads, "%"));
        }
        return OperationLatency.of(measure)
                .filter(OperationLatency::countsAllSent)
                .flatMap(latency -> sums.map(all -> (latency.reads() ? all.reads : all.writes)
                        .at(Objects.requireNonNull(latency.percentile()).perMille() / 10.0)));
    }

    Set<FaultType> faults() {
        return faults;
    }

    boolean hasTransactions() {
        return transactions;
    }

    List<Row> rows(Setting setting) {
        List<Row> rows = new ArrayList<>();
        byClients.forEach((clients, phases) ->
                phases.forEach((phase, sums) -> rows.add(sums.row(setting, clients, phase))));
        return rows;
    }

    private static long rank(double percentile, long count) {
        return Math.max(1, (long) Math.ceil(percentile / 100 * count - 1e-9));
    }

    /** The pooled waits of one kind of request: reads, writes or lock requests. */
    private static final class Kind {
        private final Durations.Pool answered = new Durations.Pool();
        private final Durations.Pool unanswered = new Durations.Pool();
        private long count;

        void add(RunCounts.Waits waits) {
            answered.add(waits.answered());
            unanswered.add(waits.unanswered());
            count += waits.answered().count()
                    + waits.refused().count()
                    + waits.unanswered().count();
        }

        Requests requests() {
            return new Requests(
                    count,
                    100.0 * answered.count() / count,
                    at(50),
                    Quantiles.exists(99, (double) count) ? at(99) : Amount.NONE);
        }

        /**
         * The latency at a percentile. Answers rank first, then refusals, then unanswered requests,
         * which never appear faster than an answer.
         */
        Amount at(double percentile) {
            long rank = rank(percentile, count);
            long unansweredRank = rank - (count - unanswered.count());
            if (count == 0) {
                return Amount.NONE;
            } else if (rank <= answered.count()) {
                return Amount.millis(SimTime.toMillis(answered.nanosAt(rank)), false);
            }
            return unansweredRank <= 0
                    ? Amount.REFUSED
                    : Amount.millis(
                            SimTime.toMillis(Math.max(
                                    answered.maxNanos(), unanswered.nanosAt(unansweredRank))),
                            true);
        }
    }

    /** The pooled counts of some clients, in one phase or in all. */
    private static final class Sums {
        private final Kind reads = new Kind();
        private final Kind writes = new Kind();
        private final Kind locks = new Kind();
        private final Durations.Pool staleness = new Durations.Pool();
        private long runs;
        private long judgedReads;
        private long unsent;
        private long pending;
        private long lostWrites;
        private boolean knowsLosses;

        void add(InPhase counts, boolean withLosses) {
            runs++;
            reads.add(counts.reads());
            writes.add(counts.writes());
            locks.add(counts.locks());
            staleness.add(counts.staleness());
            judgedReads += counts.judgedReads();
            unsent += counts.unsent();
            pending += counts.pending();
            lostWrites += counts.lostWrites();
            knowsLosses |= withLosses;
        }

        Row row(Setting setting, String clients, Phase phase) {
            long stale = staleness.count();
            return new Row(
                    setting,
                    clients,
                    phase,
                    runs,
                    reads.requests(),
                    writes.requests(),
                    locks.requests(),
                    new Row.Stale(
                            100.0 * stale / judgedReads,
                            stale == 0
                                    ? Double.NaN
                                    : SimTime.toMillis(staleness.nanosAt(rank(50, stale))),
                            judgedReads == 0 ? Double.NaN : SimTime.toMillis(staleness.maxNanos())),
                    unsent,
                    pending,
                    knowsLosses ? (double) lostWrites : Double.NaN);
        }
    }
}
