package dev.anachron.check.order.version;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.check.Effect;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/**
 * Decides which of two writes to a leaderless store was made later, for measurements of age and
 * loss. A write that began after another one had been acknowledged is newer, even if a wrong clock
 * gave it a smaller number. Of two writes that overlapped, the one with the greater number is
 * newer.
 *
 * <pre>
 *   n1's clock is fast    |--x=1, number 900--|
 *   n2's clock is right                          |--x=2, number 30--|     2 is newer
 *
 *   n1's clock is fast    |--x=1, number 900--|
 *   n2's clock is right          |--x=2, number 30--|                     1 is newer
 * </pre>
 */
final class Recency {
    /** By version, its place in the order of all writes. */
    private final Map<Version, Integer> ranks = new LinkedHashMap<>();

    /** The deletions among the writes, in this order. */
    final Deletions deletions = new Deletions(this::precedes);

    /**
     * A write to a store without a leader.
     *
     * @param beganNanos when its client asked for it
     * @param endedNanos when it was acknowledged; {@link SimTime#NEVER} if it never was
     */
    record Write(Version version, Command command, long beganNanos, long endedNanos) {}

    Recency(Collection<Write> writes) {
        Map<String, List<Write>> byObject = new LinkedHashMap<>();
        for (Write write : writes) {
            String key = write.command().key();
            byObject.computeIfAbsent(key, _ -> new ArrayList<>()).add(write);
            if (Effect.deletes(write.command())) {
                deletions.add(key, write.version(), write.beganNanos(), write.endedNanos());
            }
        }
        byObject.values().forEach(ofObject -> {
            for (int place : sorted(ofObject)) {
                ranks.put(ofObject.get(place).version(), ranks.size());
            }
        });
    }

    /**
     * Sorts the writes of one object from the oldest to the newest; returns their indexes. The next
     * one is always the write with the least number among those that no other remaining write
     * precedes in time.
     */
    private static int[] sorted(List<Write> writes) {
        List<Integer> places = IntStream.range(0, writes.size()).boxed().toList();
        Deque<Integer> byBegin = new ArrayDeque<>(places.stream()
                .sorted(Comparator.comparingLong(i -> writes.get(i).beganNanos()))
                .toList());
        PriorityQueue<Integer> byEnd =
                new PriorityQueue<>(Comparator.comparingLong(i -> writes.get(i).endedNanos()));
        byEnd.addAll(places);
        PriorityQueue<Integer> free = new PriorityQueue<>(
                Comparator.<Integer, Version>comparing(i -> writes.get(i).version())
                        .thenComparingInt(i -> i));
        boolean[] placed = new boolean[writes.size()];
        int[] sorted = new int[placed.length];
        for (int next = 0; next < sorted.length; next++) {
            while (placed[byEnd.element()]) {
                byEnd.remove();
            }
            long firstEnd = writes.get(byEnd.element()).endedNanos();
            while (!byBegin.isEmpty() && writes.get(byBegin.element()).beganNanos() <= firstEnd) {
                free.add(byBegin.remove());
            }
            sorted[next] = free.remove();
            placed[sorted[next]] = true;
        }
        return sorted;
    }

    /** Whether the second write was made later. */
    boolean precedes(Version older, Version newer) {
        Integer first = ranks.get(older);
        Integer second = ranks.get(newer);
        if (first == null || second == null) {
            return older.compareTo(newer) < 0;
        }
        return first < second;
    }
}
