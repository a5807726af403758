package dev.anachron.sweep;

import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;
import dev.anachron.check.FailureCount;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.check.SubjectNames;
import dev.anachron.comparison.Amount;
import dev.anachron.comparison.Outcome.Unserved;
import dev.anachron.comparison.PooledRuns;
import dev.anachron.report.NoStorms;
import dev.anachron.report.search.Doubt;
import dev.anachron.report.search.SearchOutcome;
import dev.anachron.report.warning.Warning;
import dev.anachron.report.warning.Warnings;
import dev.anachron.subject.Subject;
import dev.anachron.sweep.RunLine.Failed;
import dev.anachron.sweep.RunLine.Ran;
import dev.anachron.sweep.RunLine.Unmet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates the runs of one cell of a sweep (a variant with one combination of settings), seed by
 * seed, and keeps only statistics: violations, measures, failed requests and elections. From these
 * it decides whether the cell met its expectations.
 */
public final class Tally {
    /** The greatest number of runs that are listed with their seeds. */
    public static final int EXAMPLES = 20;

    private final Cell cell;
    private final SortedMap<Subject, Seeds> violated = new TreeMap<>(Subject.BY_KEY);
    private final SortedMap<Subject, Seeds> undecided = new TreeMap<>(Subject.BY_KEY);
    private final SortedMap<String, Spread> measures = new TreeMap<>();
    private final Map<String, Seeds> unmet = new LinkedHashMap<>();
    private final Map<String, Seeds> undecidedExpectations = new LinkedHashMap<>();
    private final Map<String, Seeds> untested = new LinkedHashMap<>();
    private final SortedMap<String, Seeds> failed = new TreeMap<>();
    private final Seeds vacuous = new Seeds();
    private final SortedSet<Subject> held = new TreeSet<>(Subject.BY_KEY);
    private final PooledRuns requests = new PooledRuns();
    private final Map<Warning, Long> caveats = new LinkedHashMap<>();
    private final Map<String, FailureCount> failures = new TreeMap<>();
    private final Map<String, Long> lowerBounds = new TreeMap<>();
    private final Set<String> clients = new LinkedHashSet<>();
    private final Map<String, Moments> tableNumbers = new TreeMap<>();
    private @Nullable Unserved outage;
    private long overloaded;
    private long pooledRuns;
    private boolean reads;
    /** The runs whose faults had no effect, while a variant that they may harm did not run. */
    private long uncompared;

    private long runs;
    private long ended;
    /**
     * The runs that broke nothing and left a promise undecided, if the cell names none that
     * matters.
     */
    private long inconclusive;

    /**
     * A hash over all traces and measures in order. It is equal in two cells only if their runs
     * were equal.
     */
    private long traces;

    /**
     * A listed run.
     *
     * @param replay the command that repeats it
     */
    public record Example(long seed, String replay) {}

    /** A number of seeds, with the first few of them. */
    public static final class Seeds {
        private final List<Example> first = new ArrayList<>();
        private long count;

        private void add(RunLine run) {
            count++;
            if (first.size() < EXAMPLES) {
                first.add(new Example(run.seed(), run.replay()));
            }
        }

        public long count() {
            return count;
        }

        /** The first seeds in order, at most {@link #EXAMPLES}. */
        public List<Example> first() {
            return Collections.unmodifiableList(first);
        }
    }

    /** Begins without runs. */
    public Tally(Cell cell) {
        this.cell = cell;
        cell.expectations().forEach(expected -> {
            unmet.put(expected.text(), new Seeds());
            undecidedExpectations.put(expected.text(), new Seeds());
        });
    }

    /** Adds a run. Runs must be in the order of their seeds. */
    public void add(RunLine run) {
        runs++;
        if (run.ending() instanceof Ran ran) {
            ended++;
            ran.held().forEach(name -> held.add(SubjectNames.parse(name)));
            clients.addAll(ran.table().clients());
            ran.table()
                    .numbers()
                    .forEach((name, number) -> tableNumbers
                            .computeIfAbsent(name, _ -> new Moments())
                            .add(number));
            outage = longer(outage, ran.table().outage());
            ran.marks()
                    .failures()
                    .forEach((kind, count) -> failures.merge(kind, count, FailureCount::plus));
            ran.marks().atLeast().forEach(name -> lowerBounds.merge(name, 1L, Long::sum));
            ran.caveats().stream()
                    .filter(warning -> caveats.size() < EXAMPLES || caveats.containsKey(warning))
                    .forEach(warning -> caveats.merge(warning, 1L, Long::sum));
            reads |= ran.latencies().containsKey(Latencies.kind(true));
            if (ran.requests() != null) {
                requests.add(ran.requests());
                pooledRuns++;
            }
            overloaded += ran.measures().getOrDefault(Measures.QUEUE_GROWTH.key(), 0.0) > 0 ? 1 : 0;
            traces = 31 * traces + ran.traceHash().hashCode() + ran.measures().hashCode();
            ran.violated()
                    .forEach(name -> seedsOf(violated, SubjectNames.parse(name)).add(run));
            ran.undecided()
                    .forEach(
                            name -> seedsOf(undecided, SubjectNames.parse(name)).add(run));
            ran.measures()
                    .forEach((name, number) ->
                            measures.computeIfAbsent(name, _ -> new Spread()).add(number));
            for (Unmet missed : ran.unmet()) {
                seedsOf(missed.undecided() ? undecidedExpectations : unmet, missed.expect())
                        .add(run);
            }
            if (cell.expectations().isEmpty()
                    && ran.violated().isEmpty()
                    && !ran.undecided().isEmpty()) {
                inconclusive++;
            }
            cell.expectations().stream()
                    .map(Cell.Expected::text)
                    .filter(ran::leftUntested)
                    .forEach(expect -> seedsOf(untested, expect).add(run));
            if (ran.vacuous()) {
                vacuous.add(run);
                uncompared += ran.caveats().contains(Warnings.UNCOMPARED) ? 1 : 0;
            }
        } else if (run.ending() instanceof Failed failure) {
            seedsOf(failed, failure.how().text()).add(run);
        }
    }

    /**
     * The clients, groups or regions that have rows of their own; the empty name stands for all.
     */
    public List<String> clients() {
        return clients.isEmpty() ? List.of("") : List.copyOf(clients);
    }

    /** The mean of one of the {@link TableNumbers}; NaN if no run has it. */
    public double tableMean(String name) {
        return tableNumbers.getOrDefault(name, new Moments()).mean();
    }

    /** The longest outage of all runs; null if outages mean nothing for these clients. */
    @Nullable
    Unserved outage() {
        return outage;
    }

    private static @Nullable Unserved longer(@Nullable Unserved known, @Nullable Unserved other) {
        return known == null
                        || (other != null
                                && other.length().value() > known.length().value())
                ? other
                : known;
    }

    /** The measured time of an average run. */
    public Interval window() {
        return new Interval(
                Math.round(tableMean(TableNumbers.FROM) * SimTime.MILLI),
                Math.round(tableMean(TableNumbers.UNTIL) * SimTime.MILLI));
    }

    /** Whether the cell's runs have elections to show, and no clients. */
    public boolean hasOnlyElections() {
        return tableNumbers.containsKey(TableNumbers.NOBODY_ELECTED);
    }

    /**
     * Whether some of these runs had an election before their first fault, whose winner is left
     * out.
     */
    public boolean omitsEarlyElections() {
        return tableNumbers.containsKey(TableNumbers.EARLY_ELECTION);
    }

    /**
     * The number of runs in which no node was elected; only for a cell that
     * {@link #hasOnlyElections}.
     */
    public long nobodyElected() {
        return Math.round(tableMean(TableNumbers.NOBODY_ELECTED) * ended);
    }

    /**
     * For each node, the number of runs in which it was elected; only for a cell that
     * {@link #hasOnlyElections}.
     */
    public SortedMap<String, Long> elected() {
        SortedMap<String, Long> elected = new TreeMap<>();
        tableNumbers.forEach((name, share) -> {
            if (name.startsWith(TableNumbers.ELECTED) && share.mean() > 0) {
                elected.put(
                        name.substring(TableNumbers.ELECTED.length()),
                        Math.round(share.mean() * ended));
            }
        });
        return elected;
    }

    private static <K> Seeds seedsOf(Map<K, Seeds> map, K key) {
        return map.computeIfAbsent(key, _ -> new Seeds());
    }

    public Cell cell() {
        return cell;
    }

    /** The number of runs. */
    public long runs() {
        return runs;
    }

    /** The number of runs that finished. */
    public long ended() {
        return ended;
    }

    long traces() {
        return traces;
    }

    /** The seeds of runs that did not finish, by the reason. */
    public SortedMap<String, Seeds> failed() {
        return Collections.unmodifiableSortedMap(failed);
    }

    /** The seeds of runs that tested nothing. */
    public Seeds vacuous() {
        return vacuous;
    }

    /** For each broken promise, the seeds that broke it. */
    public SortedMap<Subject, Seeds> violated() {
        return Collections.unmodifiableSortedMap(violated);
    }

    /** For each promise that was undecided at least once, the seeds concerned. */
    public SortedMap<Subject, Seeds> undecided() {
        return Collections.unmodifiableSortedMap(undecided);
    }

    /** How often a promise was broken. */
    public Share violated(Subject promise) {
        Seeds seeds = violated.get(promise);
        return new Share(seeds == null ? 0 : seeds.count(), ended);
    }

    /** The promises that some run tested, and that none broke or left undecided. */
    public List<Subject> held() {
        return held.stream()
                .filter(promise ->
                        !violated.containsKey(promise) && !undecided.containsKey(promise))
                .toList();
    }

    boolean tested(Subject promise) {
        return held.contains(promise) || violated.containsKey(promise);
    }

    /** The number of runs with each caveat. */
    public Map<Warning, Long> caveats() {
        return Collections.unmodifiableMap(caveats);
    }

    /** The number of runs in which a measure is only a lower bound, since the run ended first. */
    public long lowerBounds(String storedKey) {
        return lowerBounds.getOrDefault(storedKey, 0L);
    }

    /** The failures in all runs, among the operations that a quantity concerns. */
    public FailureCount failures(Quantity quantity) {
        FailureCount reads = failures(true, quantity.clients());
        FailureCount writes = failures(false, quantity.clients());
        Measure measure = quantity.measure();
        return failures.getOrDefault(
                RunMarks.TOTAL,
                measure == null ? reads.orWorse(writes) : measure.concerning(reads, writes));
    }

    public FailureCount failures(boolean reads, String ofClients) {
        return failures.getOrDefault(RunMarks.key(reads, ofClients), FailureCount.NONE);
    }

    /** The number of runs in which a queue kept growing. */
    public long overloaded() {
        return overloaded;
    }

    boolean hasReads() {
        return reads;
    }

    PooledRuns requests() {
        return requests;
    }

    /** Whether {@link #requests} has those of every run. */
    boolean isPooled() {
        return pooledRuns == ended;
    }

    /**
     * A measure of all runs together, if it has one. Errors are summed, and requests pooled, since
     * a mean of the runs would hide a rare harm.
     */
    public Optional<Amount> total(Subject measure) {
        Spread spread = measures.getOrDefault(measure.key(), new Spread());
        if (measure.countsErrors()) {
            return Optional.of(Amount.of(Math.rint(spread.mean() * spread.count()), ""));
        } else if (measure.whole().is(Measures.STALENESS_MAX)) {
            return Optional.of(Amount.millis(spread.most(), false));
        }
        return requests.number(measure).filter(_ -> isPooled());
    }

    /** The mean of a measure's finite values; NaN without any. */
    public double mean(Subject measure) {
        Spread spread = measures.get(measure.key());
        return spread == null ? Double.NaN : spread.mean();
    }

    /** The distribution of each measure that had values, by its stored key. */
    public SortedMap<String, Spread> measures() {
        return Collections.unmodifiableSortedMap(measures);
    }

    /** The expectations with their results. */
    public List<ExpectationResult> expectations() {
        List<ExpectationResult> result = new ArrayList<>();
        for (Cell.Expected expected : cell.expectations()) {
            result.add(new ExpectationResult(
                    expected,
                    ended,
                    seedsOf(unmet, expected.text()),
                    seedsOf(undecidedExpectations, expected.text()),
                    seedsOf(untested, expected.text())));
        }
        Cell.Expected noStorms = new Cell.Expected(NoStorms.EXPECTED.written(), false);
        Seeds storms = unmet.get(noStorms.text());
        if (storms != null && !cell.expectations().contains(noStorms)) {
            result.add(new ExpectationResult(noStorms, ended, storms, new Seeds(), new Seeds()));
        }
        return result;
    }

    /** Why the runs that finished prove too little; empty if they were a real test. */
    public List<Doubt> doubts() {
        long tests = expectations().stream()
                .mapToLong(result -> ended - result.untested().count())
                .reduce(ended - vacuous.count(), Math::max);
        return uncompared > 0 && tests == 0
                ? List.of(new Doubt.NoEffect())
                : Doubt.of(ended, inconclusive, tests);
    }

    /** The number of runs that are known to have tested little. */
    public long littleTested() {
        return vacuous.count() - uncompared;
    }

    /** The outcome of all runs. One that did not finish counts as a failure. */
    public SearchOutcome outcome() {
        return expectations().stream()
                .map(ExpectationResult::outcome)
                .reduce(SearchOutcome.of(ended < runs, doubts()), SearchOutcome::and);
    }

    /**
     * An expectation over many seeds.
     *
     * @param runs the number of runs that finished
     * @param unmet the seeds that do not meet it
     * @param undecided the seeds for which it is undecided
     * @param untested the seeds for which it is vacuous
     */
    public record ExpectationResult(
            Cell.Expected expected, long runs, Seeds unmet, Seeds undecided, Seeds untested) {
        /** The number of seeds that meet it. */
        public long met() {
            return runs - unmet.count() - undecided.count() - untested.count();
        }

        /** {@code met with 3 of 5 seeds, untested with 2}. */
        public String text() {
            return "met with " + met() + " of " + runs + " seeds"
                    + (undecided.count() > 0 ? ", undecided with " + undecided.count() : "")
                    + (untested.count() > 0 ? ", untested with " + untested.count() : "");
        }

        /** The expectation's outcome over all seeds. */
        public SearchOutcome outcome() {
            if (runs == untested.count()) {
                return SearchOutcome.UNDECIDED;
            }
            if (expected.sometimes() ? met() > 0 : met() + untested.count() == runs) {
                return SearchOutcome.MET;
            }
            boolean mayStillBeMet =
                    expected.sometimes() ? undecided.count() > 0 : unmet.count() == 0;
            return mayStillBeMet ? SearchOutcome.UNDECIDED : SearchOutcome.NOT_MET;
        }
    }
}
