package dev.anachron.player;

import dev.anachron.base.BinarySearch;
import dev.anachron.player.Film.Moment;
import dev.anachron.player.Film.Window;
import dev.anachron.trace.Events;
import dev.anachron.trace.TraceEvent;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Selects the parts of a long run that a film includes: those around its moments, the most serious
 * ones first.
 */
final class Windows {
    private static final List<String> GRAVEST = List.of("violation", "fault", "leader", "heal");
    /** More windows would be too short to be understood. */
    private static final int MAX_WINDOWS = 8;

    private record Range(long from, long to) {}

    private Windows() {}

    /**
     * The windows: a single one if the run has at most {@code maxEvents} events. The last event's
     * window ends with the run.
     */
    static List<Window> of(Events events, long endNanos, List<Moment> moments, long maxEvents) {
        long size = events.size();
        if (size <= maxEvents) {
            return List.of(new Window(0, endNanos, 0, size));
        }
        List<Moment> playhead = moments.stream()
                .filter(moment -> moment.kind().equals(Moment.PLAYHEAD))
                .toList();
        List<Moment> chosen = (playhead.isEmpty() ? moments : playhead)
                .stream()
                        .sorted(Comparator.comparingInt(
                                        (Moment moment) -> GRAVEST.indexOf(moment.kind()))
                                .thenComparingLong(Moment::atNanos))
                        .limit(MAX_WINDOWS)
                        .sorted(Comparator.comparingLong(Moment::atNanos))
                        .toList();
        List<Range> ranges = chosen.isEmpty()
                ? List.of(new Range(0, maxEvents))
                : widest(indexesOf(events, chosen), maxEvents, size);
        return toWindows(events, endNanos, ranges);
    }

    /** For each moment, the number of events before it. */
    private static List<Long> indexesOf(Events events, List<Moment> moments) {
        List<Long> eventIndexes = new ArrayList<>();
        long eventIndex = 0;
        for (TraceEvent event : events) {
            while (eventIndexes.size() < moments.size()
                    && event.atNanos() > moments.get(eventIndexes.size()).atNanos()) {
                eventIndexes.add(eventIndex);
            }
            if (eventIndexes.size() == moments.size()) {
                break;
            }
            eventIndex++;
        }
        while (eventIndexes.size() < moments.size()) {
            eventIndexes.add(eventIndex);
        }
        return eventIndexes;
    }

    /**
     * The widest ranges around all these events that together have at most {@code maxEvents}
     * events. Overlapping ranges leave more events for the others.
     */
    private static List<Range> widest(List<Long> eventIndexes, long maxEvents, long size) {
        int longest = (int) Math.min(maxEvents, Integer.MAX_VALUE - 1);
        int tooLong = BinarySearch.first(
                longest / eventIndexes.size() + 1,
                longest + 1,
                length -> events(around(eventIndexes, length, size)) > maxEvents);
        return around(eventIndexes, tooLong - 1L, size);
    }

    private static long events(List<Range> ranges) {
        return ranges.stream().mapToLong(range -> range.to - range.from).sum();
    }

    /**
     * Ranges with three quarters of their events before the given event, since the causes of a
     * moment matter more than its effects.
     */
    private static List<Range> around(List<Long> eventIndexes, long length, long size) {
        List<Range> ranges = new ArrayList<>();
        for (long eventIndex : eventIndexes) {
            long from = Math.max(0, Math.min(eventIndex - length * 3 / 4, size - length));
            Range last = ranges.isEmpty() ? null : ranges.getLast();
            if (last != null && from <= last.to) {
                ranges.set(ranges.size() - 1, new Range(last.from, from + length));
            } else {
                ranges.add(new Range(from, from + length));
            }
        }
        return ranges;
    }

    private static List<Window> toWindows(Events events, long endNanos, List<Range> ranges) {
        List<Window> windows = new ArrayList<>();
        long eventIndex = 0;
        long fromNanos = 0;
        for (TraceEvent event : events) {
            if (windows.size() == ranges.size()) {
                break;
            }
            Range range = ranges.get(windows.size());
            if (eventIndex == range.from) {
                fromNanos = event.atNanos();
            }
            if (eventIndex == range.to - 1) {
                long toNanos = range.to == events.size() ? endNanos : event.atNanos();
                windows.add(new Window(fromNanos, toNanos, range.from, range.to - range.from));
            }
            eventIndex++;
        }
        return windows;
    }
}
