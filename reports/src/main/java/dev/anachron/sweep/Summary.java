package dev.anachron.sweep;

import dev.anachron.base.SimTime;
import dev.anachron.comparison.ComparisonTable;
import dev.anachron.comparison.ResultTables;
import dev.anachron.report.search.SearchOutcome;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The result of a sweep: the statistics of each cell (a variant with one combination of settings),
 * comparisons between cells, curves, tables and the overall outcome.
 *
 * @param design the planned runs
 * @param seeds the number of seeds that ran; fewer than planned if these were enough
 * @param tallies one per cell
 * @param pairs for each combination, its variants compared with the first one
 * @param steps each cell compared with those that have the previous value of one setting
 */
public record Summary(
        Design design,
        long seeds,
        List<Tally> tallies,
        List<Paired> pairs,
        List<Paired> steps,
        Curves curves,
        ResultTables tables) {

    public Summary {
        tallies = List.copyOf(tallies);
        pairs = List.copyOf(pairs);
    }

    /** Reads the runs of a cell in the order of their seeds. The caller closes the stream. */
    @FunctionalInterface
    public interface Runs {
        Stream<RunLine> of(Cell cell);
    }

    public static Summary of(Design design, Variables variables, List<Tally> tallies, Runs runs) {
        List<Paired> pairs = new ArrayList<>();
        List<Paired> steps = new ArrayList<>();
        Map<List<String>, Cell> firsts = new HashMap<>();
        Map<List<String>, Cell> latest = new HashMap<>();
        for (Cell cell : design.cells()) {
            Cell first = firsts.putIfAbsent(cell.sets(), cell);
            if (first != null) {
                pairs.add(Paired.of(first, cell, runs));
            }
            for (Factor factor : variables.factors()) {
                List<String> line = new ArrayList<>(cell.sets());
                line.set(factor.index(), cell.variant());
                Cell previous = latest.put(line, cell);
                if (previous != null) {
                    steps.add(Paired.of(previous, cell, runs));
                }
            }
        }
        Curves curves = Curves.of(variables, tallies, runs);
        return new Summary(
                design,
                tallies.getFirst().runs(),
                tallies,
                pairs,
                steps,
                curves,
                SweepTables.of(tallies, curves));
    }

    /** The table of requests. */
    public ComparisonTable table() {
        return tables.requests();
    }

    public Variables variables() {
        return curves.answer().variables();
    }

    public long runs() {
        return tallies.stream().mapToLong(Tally::runs).sum();
    }

    /** The number of runs that did not finish. */
    public long failed() {
        return tallies.stream().mapToLong(tally -> tally.runs() - tally.ended()).sum();
    }

    /**
     * Maps the name of each cell that had exactly the runs of an earlier cell of its variant to
     * that cell's name. The setting that distinguishes them has no effect, usually because the
     * variant overrides it.
     */
    public SortedMap<String, String> idle() {
        SortedMap<String, String> idle = new TreeMap<>();
        Map<List<Object>, Tally> firsts = new HashMap<>();
        for (Tally later : tallies) {
            // The means guard against equal hashes of different runs.
            List<Double> means =
                    later.measures().values().stream().map(Spread::mean).toList();
            Tally first = firsts.putIfAbsent(
                    List.of(later.cell().variant(), later.ended(), later.traces(), means), later);
            if (first != null && later.ended() > 0) {
                idle.put(curves.answer().name(later.cell()), curves.answer().name(first.cell()));
            }
        }
        return idle;
    }

    /**
     * The outcome of all expectations. An unmet one outweighs undecided ones, and a failed run
     * counts as unmet.
     */
    public SearchOutcome outcome() {
        return tallies.stream()
                .filter(controls().negate())
                .map(Tally::outcome)
                .reduce(SearchOutcome.MET, SearchOutcome::and);
    }

    /**
     * Tests for control cells, in which no fault has an effect on purpose, such as a loss of 0 %.
     * Only a sweep that its scenario describes has them.
     */
    public Predicate<Tally> controls() {
        Predicate<Tally> idle = tally -> tally.vacuous().count() == tally.runs();
        boolean possible = variables().planned() && !tallies.stream().allMatch(idle);
        return idle.and(tally -> possible && tally.expectations().isEmpty());
    }

    /** Whether the runs of this setting had requests. */
    public static boolean hasDeadline(Tally tally) {
        return tally.tableMean(TableNumbers.OWN_DEADLINES) > 0
                || tally.tableMean(TableNumbers.LONGEST_DEADLINE) > 0;
    }

    /**
     * The different times after which the settings count a request as missed; 0 if each request has
     * its own.
     */
    public List<Long> deadlinesNanos() {
        return tallies.stream()
                .filter(Summary::hasDeadline)
                .map(tally ->
                        Math.round(tally.tableMean(TableNumbers.LONGEST_DEADLINE) * SimTime.MILLI))
                .distinct()
                .toList();
    }
}
