package dev.anachron.result;

import dev.anachron.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads two traces side by side for as long as they agree, to find their first difference. One
 * trace may be complete while the other shortens long messages and omits repeated facts; such lines
 * still count as equal. The hashes of the runs then cover the omitted parts.
 */
public final class PairedLines {
    private static final Pattern AFTER_OMITTED = Pattern.compile(
            "(.*) \\(after ([0-9]{1,9})" + Pattern.quote(TraceEvent.Noted.AS_BEFORE),
            Pattern.DOTALL);

    private final Side first;
    private final Side second;

    public PairedLines(TraceLines first, TraceLines second) {
        this.first = new Side(first);
        this.second = new Side(second);
    }

    /** The next event of both traces; null at a difference or an end. */
    public @Nullable TraceLine next() throws DamagedResultException {
        TraceLine line = first.peek(0);
        TraceLine other = second.peek(0);
        if (line == null || other == null || !line.isWith(other)) {
            return null;
        }
        if (line.isSameEvent(other)) {
            first.skip(1);
            second.skip(1);
            return line;
        }
        List<TraceLine> firstFacts = first.factsOfLog();
        List<TraceLine> secondFacts = second.factsOfLog();
        if (!abbreviates(firstFacts, secondFacts) && !abbreviates(secondFacts, firstFacts)) {
            return null;
        }
        first.skip(firstFacts.size());
        second.skip(secondFacts.size());
        return firstFacts.getLast();
    }

    /** The rest of the first trace. */
    public TraceLines first() {
        return first;
    }

    /** The rest of the second trace. */
    public TraceLines second() {
        return second;
    }

    /**
     * Whether {@code brief} is {@code whole} with some facts left out, and its lines state exactly
     * the number of omitted facts.
     */
    private static boolean abbreviates(List<TraceLine> brief, List<TraceLine> whole) {
        long omitted = 0;
        int wholeIndex = 0;
        for (TraceLine line : brief) {
            TraceLine plain = line;
            Matcher after = AFTER_OMITTED.matcher(line.text());
            if (after.matches()) {
                plain = new TraceLine(line.atNanos(), line.place(), after.group(1));
                omitted += Integer.parseInt(after.group(2));
            }
            while (wholeIndex < whole.size() && !plain.isSameEvent(whole.get(wholeIndex))) {
                wholeIndex++;
            }
            wholeIndex++;
        }
        return omitted > 0 && wholeIndex <= whole.size() && brief.size() + omitted == whole.size();
    }

    /** A trace whose next lines can be read without taking them. */
    private static final class Side implements TraceLines {
        private final TraceLines lines;
        private final List<TraceLine> ahead = new ArrayList<>();

        Side(TraceLines lines) {
            this.lines = lines;
        }

        @Override
        public @Nullable TraceLine next() throws DamagedResultException {
            return ahead.isEmpty() ? lines.next() : ahead.removeFirst();
        }

        @Nullable
        TraceLine peek(int index) throws DamagedResultException {
            if (index == ahead.size()) {
                TraceLine line = lines.next();
                if (line == null) {
                    return null;
                }
                ahead.add(line);
            }
            return ahead.get(index);
        }

        void skip(int count) {
            ahead.subList(0, count).clear();
        }

        /** The next lines, as long as one node applies or chooses entries in one instant. */
        List<TraceLine> factsOfLog() throws DamagedResultException {
            int count = 0;
            for (TraceLine line = peek(0);
                    line != null
                            && line.isWith(ahead.getFirst())
                            && (line.text().startsWith("· apply ")
                                    || line.text().startsWith("· chosen "));
                    line = peek(count)) {
                count++;
            }
            return List.copyOf(ahead.subList(0, count));
        }
    }
}
