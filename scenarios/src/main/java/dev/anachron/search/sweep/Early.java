package dev.anachron.search.sweep;

import dev.anachron.sweep.Design;
import dev.anachron.sweep.RunLine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finished runs after the first unfinished task. */
final class Early {
    private Early() {}

    /**
     * The seeds for which the runs of all cells are finished, each with its runs in the order of
     * the cells.
     */
    static Collection<List<RunLine>> whole(List<List<RunLine>> tasks, Design design) {
        SortedMap<Long, List<RunLine>> seeds = new TreeMap<>();
        for (List<RunLine> runs : tasks) {
            seeds.computeIfAbsent(runs.get(0).seed(), unused -> new ArrayList<>())
                    .addAll(runs);
        }
        seeds.values().removeIf(runs -> runs.size() < design.cells().size());
        return seeds.values();
    }
}
