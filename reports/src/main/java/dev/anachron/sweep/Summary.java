package dev.anachron.sweep;

import dev.anachron.check.Measure;
import dev.anachron.report.SearchOutcome;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The result of a sweep.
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
        Curves curves) {
    private static final int NAMES_AT_MOST = 12;

    public Summary {
        tallies = List.copyOf(tallies);
        pairs = List.copyOf(pairs);
    }

    /** Reads the runs of a cell in the order of their seeds. The caller closes the stream. */
    @FunctionalInterface
    public interface Runs {
        Stream<RunLine> of(Cell cell);
    }

    public static Summary of(Design design, Topic topic, List<Tally> tallies, Runs runs) {
        List<Paired> pairs = new ArrayList<>();
        List<Paired> steps = new ArrayList<>();
        Map<List<String>, Cell> firsts = new HashMap<>();
        Map<List<String>, Cell> latest = new HashMap<>();
        for (Cell cell : design.cells()) {
            Cell first = firsts.putIfAbsent(cell.sets(), cell);
            if (first != null) {
                pairs.add(Paired.of(first, cell, runs));
            }
            for (Factor factor : topic.factors()) {
                List<String> line = new ArrayList<>(cell.sets());
                line.set(factor.index(), cell.variant());
                Cell previous = latest.put(line, cell);
                if (previous != null) {
                    steps.add(Paired.of(previous, cell, runs));
                }
            }
        }
        return new Summary(
                design,
                tallies.get(0).runs(),
                tallies,
                pairs,
                steps,
                Curves.of(topic, tallies, runs));
    }

    public Topic topic() {
        return curves.answer().topic();
    }

    /** The sentence that names the cells whose runs met their expectations; empty if there is no choice. */
    public Optional<String> winners() {
        return meeting()
                .map(text -> text + survivors().map(note -> " " + note).orElse(""))
                .or(this::survivors);
    }

    /** An expectation on answered requests can be met by a store that hardly answers. */
    private Optional<String> survivors() {
        for (Tally tally : tallies) {
            for (Tally.Came came : tally.expectations()) {
                String name = came.expected().written().subject();
                Measure complete = Quantity.of(name).measure();
                if (complete != null
                        && !complete.name().equals(name)
                        && came.outcome() == SearchOutcome.MET
                        && tally.failures(Quantity.of(name)).share() >= Remarks.NOTABLY_FAILED) {
                    return Optional.of("But requests failed, which the expectation on the "
                            + Quantity.of(name).words() + " leaves out. To count them, expect '"
                            + complete.name() + "'.");
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> meeting() {
        List<Tally> judged = tallies.stream()
                .filter(one -> !one.cell().expectations().isEmpty())
                .toList();
        List<String> names = judged.stream()
                .filter(one -> one.outcome() == SearchOutcome.MET)
                .map(one -> curves.answer().name(one.cell())
                        + curves.answer()
                                .estimates()
                                .get(tallies.indexOf(one))
                                .failure()
                                .map(why -> " (but " + why + ")")
                                .orElse(""))
                .toList();
        if (judged.size() < 2) {
            return Optional.empty();
        }
        if (names.isEmpty() || names.size() == tallies.size()) {
            return Optional.of(
                    (names.isEmpty() ? "No" : "Every") + " setting met its expectations.");
        }
        return Optional.of(names.size() + " of " + judged.size()
                + " settings met their expectations: "
                + String.join("; ", names.subList(0, Math.min(names.size(), NAMES_AT_MOST)))
                + (names.size() > NAMES_AT_MOST ? "; …" : "."));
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
                    .ifPresent(one -> idle.put(
                            curves.answer().name(later.cell()), curves.answer().name(one.cell())));
        }
        return idle;
    }

    /**
     * The outcome of all expectations. An unmet one outweighs undecided ones, and a failed run
     * counts as unmet.
     */
    public SearchOutcome outcome() {
        return tallies.stream()
                .filter(one -> !isControl(one))
                .map(Tally::outcome)
                .reduce(SearchOutcome.MET, SearchOutcome::and);
    }

    /** A planned curve may have a point at which nothing happens, such as a loss of 0 %. */
    public boolean isControl(Tally tally) {
        return topic().planned()
                && tally.expectations().isEmpty()
                && tally.vacuous().count() == tally.runs()
                && tallies.stream().anyMatch(other -> other.vacuous().count() < other.runs());
    }
}
