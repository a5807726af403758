package dev.anachron.answer;

import dev.anachron.answer.Table.Cell;
import dev.anachron.check.requests.LatencyRange;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Remembers the signs in the latencies of one table, so that no note explains an absent sign. */
final class LatencySigns {
    private boolean bound;
    private boolean range;
    private boolean boundOfRange;
    private boolean maximum;

    Cell cell(LatencyRange latency, boolean bothEnds) {
        bound |= !bothEnds && latency.sent().over();
        range |= bothEnds;
        boundOfRange |= bothEnds && (latency.sent().over() || latency.due().over());
        return Cell.of(latency.text(bothEnds));
    }

    /** A table without a column for the maximum has it in place of a p99 of too few requests. */
    Cell asMaximum(Cell p99) {
        maximum = true;
        return Cell.of(p99.text() + " (max)");
    }

    /** The table has a single number that is a lower bound. */
    void addBound() {
        bound = true;
    }

    List<String> notes() {
        List<String> bounds = Stream.of(bound ? "\">\"" : "", boundOfRange ? "\"+\"" : "")
                .filter(sign -> !sign.isEmpty())
                .toList();
        List<String> notes = new ArrayList<>();
        if (!bounds.isEmpty()) {
            notes.add(String.join(" or ", bounds)
                    + " marks a lower bound: some requests failed or got no reply.");
        }
        if (range) {
            notes.add(
                    "A latency range a–b: a is measured; b is an estimate that includes the unsent requests (coordinated omission).");
        }
        if (maximum) {
            notes.add("A p99 needs 100 requests; \"(max)\" marks the slowest request of a run.");
        }
        return notes;
    }
}
