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

    Cell cell(LatencyRange latency, boolean bothEnds) {
        bound |= !bothEnds && latency.sent().over();
        range |= bothEnds;
        boundOfRange |= bothEnds && (latency.sent().over() || latency.due().over());
        return Cell.of(latency.text(bothEnds));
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
        return notes;
    }
}
