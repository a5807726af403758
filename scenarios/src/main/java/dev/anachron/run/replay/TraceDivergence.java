package dev.anachron.run.replay;

import dev.anachron.result.DamagedResultException;
import dev.anachron.result.PairedLines;
import dev.anachron.result.TraceLine;
import dev.anachron.result.TraceLines;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The first difference between two traces, with the lines around it.
 *
 * @param event the number of the first different event, from 0, which is the number of equal events
 * @param common the last common lines
 * @param first the continuation of the first trace; fewer than {@link #AHEAD} lines if it ends
 *     there
 * @param second the continuation of the second trace
 */
public record TraceDivergence(
        long event, List<TraceLine> common, List<TraceLine> first, List<TraceLine> second) {
    /** The number of lines from the first difference on. */
    public static final int AHEAD = 5;

    private static final int BEFORE = 3;

    /** Reads both traces up to their first difference; empty if all lines are equal. */
    public static Optional<TraceDivergence> of(TraceLines first, TraceLines second)
            throws DamagedResultException {
        Deque<TraceLine> common = new ArrayDeque<>();
        long event = 0;
        PairedLines both = new PairedLines(first, second);
        for (TraceLine line = both.next(); line != null; line = both.next()) {
            if (common.size() == BEFORE) {
                common.removeFirst();
            }
            common.addLast(line);
            event++;
        }
        List<TraceLine> firstAhead = ahead(both.first());
        List<TraceLine> other = ahead(both.second());
        return firstAhead.isEmpty() && other.isEmpty()
                ? Optional.empty()
                : Optional.of(new TraceDivergence(event, List.copyOf(common), firstAhead, other));
    }

    private static List<TraceLine> ahead(TraceLines rest) throws DamagedResultException {
        List<TraceLine> lines = new ArrayList<>();
        TraceLine next = rest.next();
        while (next != null) {
            lines.add(next);
            next = lines.size() < AHEAD ? rest.next() : null;
        }
        return lines;
    }

    /** The time of the first different event. */
    public long atNanos() {
        return Math.min(beginningNanos(first), beginningNanos(second));
    }

    private static long beginningNanos(List<TraceLine> lines) {
        return lines.isEmpty() ? Long.MAX_VALUE : lines.getFirst().atNanos();
    }

    public String sentence() {
        return "They first differ at " + TraceLine.instant(atNanos()) + ", after " + event
                + " identical events.";
    }
}
