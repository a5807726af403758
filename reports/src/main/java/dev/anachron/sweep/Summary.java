package dev.anachron.sweep;

import dev.anachron.report.SearchOutcome;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of a sweep.
 *
 * @param design the planned runs
 * @param seeds the number of seeds that ran; fewer than planned if these were enough
 * @param tallies one per cell
 * @param pairs for each combination, its variants compared with the first one
 */
public record Summary(Design design, long seeds, List<Tally> tallies, List<Paired> pairs) {
    public Summary {
        tallies = List.copyOf(tallies);
        pairs = List.copyOf(pairs);
    }

    public long runs() {
        return tallies.stream().mapToLong(Tally::runs).sum();
    }

    /** The number of runs that did not finish. */
    public long failed() {
        return tallies.stream().mapToLong(tally -> tally.runs() - tally.ended()).sum();
    }

    /**
     * Cells with the same runs as an earlier cell of the same variant, which is the value. The
     * setting that distinguishes them has no effect, usually because the variant overrides it.
     */
    public SortedMap<String, String> idle() {
        SortedMap<String, String> idle = new TreeMap<>();
        for (int i = 0; i < tallies.size(); i++) {
            Tally later = tallies.get(i);
            tallies.subList(0, i).stream()
                    .filter(one -> one.cell().variant().equals(later.cell().variant()))
                    .filter(later::ranTheSame)
                    .findFirst()
                    .ifPresent(one -> idle.put(later.cell().title(), one.cell().title()));
        }
        return idle;
    }

    /**
     * The outcome of all expectations. An unmet one outweighs undecided ones, and a failed run
     * counts as unmet.
     */
    public SearchOutcome outcome() {
        return tallies.stream().map(Tally::outcome).reduce(SearchOutcome.MET, SearchOutcome::and);
    }
}
