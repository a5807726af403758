package dev.anachron.result;

import dev.anachron.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads two traces side by side while they agree. One of them may have the stored format that omits nothing, neither a part of a
 * message nor a repeated fact. The hashes of the runs then vouch for the parts that only the complete trace has.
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
        List<TraceLine> ones = first.factsOfLog();
        List<TraceLine> others = second.factsOfLog();
        if (!abbreviates(ones, others) && !abbreviates(others, ones)) {
            return null;
        }
        first.skip(ones.size());
        second.skip(others.size());
        return ones.getLast();
    }

    /** The rest of the first trace. */
    public TraceLines first() {
        return first;
    }

    /** The rest of the second trace. */
    public TraceLines second() {
        return second;
    }

    /** Whether the brief facts are the whole ones with some left out, and exactly as many as the brief ones say. */
    private static boolean abbreviates(List<TraceLine> brief, List<TraceLine> whole) {
        long omitted = 0;
        int at = 0;
        for (TraceLine line : brief) {
            TraceLine plain = line;
            Matcher after = AFTER_OMITTED.matcher(line.text());
            if (after.matches()) {
                plain = new TraceLine(line.atNanos(), line.place(), after.group(1));
                omitted += Integer.parseInt(after.group(2));
            }
            while (at < whole.size() && !plain.isSameEvent(whole.get(at))) {
                at++;
            }
            at++;
        }
        return omitted > 0 && at <= whole.size() && brief.size() + omitted == whole.size();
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
