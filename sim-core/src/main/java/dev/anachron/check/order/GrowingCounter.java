package dev.anachron.check.order;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Operations;
import dev.anachron.check.Verdict;
import dev.anachron.history.Operation;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a {@link Serialization} of one counter to which clients only add. Its reads come in the
 * order of their sums, so each addition has a first and a last possible gap between them:
 *
 * <pre>
 *   c1   +1 (a)    read → 1    +2 (b)
 *   c2   +3 (c)                           read → 4
 *
 *   gap 0 ends with the sum 1, gap 1 with the sum 4, and gap 2 is open.
 *   a must be in gap 0, b in gap 1 or 2, and c in gap 0 or 1.
 *   Only one filling gives both sums: a | c | b.
 * </pre>
 *
 * The additions that must be within some gaps cannot exceed the growth of the counter there, and
 * those that can be there must reach it. This refutes most impossible serializations at once. For
 * the others, {@link Filling} tries to fill gap after gap.
 */
final class GrowingCounter {
    /** One gap may take additions that a later one needs; then others are tried. */
    private static final int TRIES = 300;

    private static final long WORK = 30_000;
    private static final long WINDOW = 4_000_000;

    private final Serialization goal;
    private final Dependencies on;
    private final int[] sorted;
    /** The sums that were read, in ascending order. */
    private final long[] sums;

    /**
     * By operation, the first and the last gap in which it can be. Gap 0 is before the smallest
     * sum.
     */
    private final int[] first;

    private final int[] last;

    /** By operation, the read that excludes earlier gaps and the read that excludes later ones. */
    private final int[] since;

    private final int[] until;
    /**
     * A change after the read in {@link #since}, if there is one: then the sum must be greater than
     * that read's.
     */
    private final int[] changed;

    /** By junction, the operation before it that binds later ones most, and then the reverse. */
    private final int[] strictest;

    private GrowingCounter(Serialization goal, int[] sorted) {
        this.goal = goal;
        this.on = goal.order().dependencies();
        this.sorted = sorted;
        this.sums = Arrays.stream(sorted)
                .filter(this::judged)
                .mapToLong(read -> Operations.sum(on.operation(read)))
                .sorted()
                .distinct()
                .toArray();
        this.strictest = new int[goal.order().size()];
        this.first = new int[on.size()];
        this.last = new int[on.size()];
        this.since = new int[on.size()];
        this.until = new int[on.size()];
        Arrays.fill(since, Dependencies.NONE);
        Arrays.fill(until, Dependencies.NONE);
        this.changed = new int[on.size()];
        Arrays.fill(changed, Dependencies.NONE);
    }

    /** Prepares to judge a serialization; null if it contains anything but one such counter. */
    static @Nullable GrowingCounter of(Serialization goal) {
        int[] sorted = goal.order().sorted();
        if (sorted == null || !isOnlyObject(goal.order().dependencies())) {
            return null;
        }
        // reads that the order leaves out can be at any place
        IntStream free = IntStream.range(0, goal.order().dependencies().size())
                .filter(i -> !goal.order().within(i));
        return new GrowingCounter(
                goal,
                IntStream.concat(Arrays.stream(sorted), free)
                        .filter(goal::passes)
                        .toArray());
    }

    /**
     * Whether the history has only one counter, to which clients only add, and only reads return
     * its value.
     */
    static boolean isOnlyObject(Dependencies on) {
        for (int i = 0; i < on.size(); i++) {
            Operation operation = on.operation(i);
            boolean adds = operation.command() instanceof Command.Add add
                    && add.delta() > 0
                    && !add.answers();
            boolean reads = operation.isRead()
                    && ((operation.value() instanceof Value.Int number && number.number() > 0)
                            || operation.value().equals(Value.NIL));
            if (!adds && !reads) {
                return false;
            }
        }
        return on.objects() == 1;
    }

    /** The reason why there is no serialization; null if there may be one. */
    @Nullable
    Verdict refuted() {
        Verdict falling = gaps();
        return falling != null ? falling : outOfBounds();
    }

    /** Only reads are judged, because additions return nothing. */
    private boolean judged(int operation) {
        return goal.judges(operation) && on.operation(operation).isRead();
    }

    private int gap(int read) {
        return Arrays.binarySearch(sums, Operations.sum(on.operation(read)));
    }

    /**
     * Finds the first and last gaps of all operations. Returns a breach if a read comes after a
     * greater sum.
     */
    private @Nullable Verdict gaps() {
        Incidence in = goal.order().byEnd();
        Incidence out = goal.order().byStart();
        forgetJunctions();
        for (int now : sorted) {
            placeAfter(now, goal.order().previous(now));
            for (int at = in.begin(now); at < in.end(now); at++) {
                placeAfter(now, strictest[goal.order().from(in.edge(at))]);
            }
            if (judged(now)) {
                if (first[now] > gap(now)) {
                    return falls(now);
                }
                first[now] = gap(now);
                since[now] = now;
                changed[now] = Dependencies.NONE;
            }
        }
        Arrays.fill(last, sums.length);
        forgetJunctions();
        for (int i = sorted.length - 1; i >= 0; i--) {
            int now = sorted[i];
            placeBefore(now, goal.order().next(now));
            for (int at = out.begin(now); at < out.end(now); at++) {
                placeBefore(now, strictest[goal.order().to(out.edge(at))]);
            }
            if (judged(now)) {
                last[now] = gap(now);
                until[now] = now;
            }
        }
        return null;
    }

    private void forgetJunctions() {
        Arrays.setAll(strictest, node -> node < on.size() ? node : Dependencies.NONE);
    }

    /** The verdict on a read that returned less than was there before. */
    private Verdict falls(int read) {
        int before = since[read];
        int change = changed[read];
        boolean equal = change != Dependencies.NONE && gap(before) == gap(read);
        return Verdict.invalid(
                on.operation(read).text() + ", after " + on.operation(before).text()
                        + (equal ? " and " + on.operation(change).text() : "")
                        + ": the counter only grows.",
                Witness.evidence(
                        on, equal ? new int[] {before, change, read} : new int[] {before, read}));
    }

    /** A change after a read is in the next gap, so a read binds more than a change of its gap. */
    private int strictness(int operation) {
        return operation < 0 ? -1 : 2 * first[operation] + (judged(operation) ? 1 : 0);
    }

    private void placeAfter(int now, int earlier) {
        if (goal.order().isJunction(now)) {
            if (strictness(earlier) > strictness(strictest[now])) {
                strictest[now] = earlier;
            }
        } else if (earlier >= 0 && goal.has(earlier)) {
            int from = first[earlier] + (judged(earlier) ? 1 : 0);
            if (judged(now) && judged(earlier)) {
                from--; // reads of one sum share a gap
            }
            if (from > first[now]) {
                first[now] = from;
                since[now] = since[earlier];
                changed[now] = judged(earlier) && !judged(now) ? now : changed[earlier];
            }
        }
    }

    private void placeBefore(int now, int later) {
        if (goal.order().isJunction(now)) {
            if (later >= 0 && (strictest[now] < 0 || last[later] < last[strictest[now]])) {
                strictest[now] = later;
            }
        } else if (later >= 0 && goal.has(later) && last[later] < last[now]) {
            last[now] = last[later];
            until[now] = until[later];
        }
    }

    private long sumBefore(int gap) {
        return gap == 0 ? 0 : sums[gap - 1];
    }

    private @Nullable Verdict outOfBounds() {
        int[] changes =
                Arrays.stream(sorted).filter(goal::has).filter(on::isChange).toArray();
        long[] possible = new long[sums.length + 1];
        for (int change : changes) {
            possible[Math.min(first[change], sums.length)] +=
                    Operations.delta(on.operation(change));
        }
        long most = 0;
        for (int gap = 0; gap < sums.length; gap++) {
            most += possible[gap];
            if (most < sums[gap]) {
                return wrong(
                        "the additions that it can include make only " + most, gap, changes, 0);
            }
        }
        int window = (int) Math.min(sums.length, WINDOW / (changes.length + 1L) + 1);
        for (int from = 0; from < window; from++) {
            long[] needed = new long[sums.length + 1];
            for (int change : changes) {
                if (first[change] >= from && on.operation(change).ok()) {
                    needed[last[change]] += Operations.delta(on.operation(change));
                }
            }
            long least = sumBefore(from);
            for (int gap = from; gap < sums.length; gap++) {
                least += needed[gap];
                if (least > sums[gap]) {
                    return wrong(
                            "at least " + least + " must have been added by then",
                            gap,
                            changes,
                            from);
                }
            }
        }
        return null;
    }

    private Verdict wrong(String why, int gap, int[] changes, int from) {
        int read = Arrays.stream(sorted)
                .filter(i -> judged(i) && gap(i) == gap)
                .findFirst()
                .orElseThrow();
        Set<Integer> named = new LinkedHashSet<>();
        for (int change : changes) {
            if (first[change] >= from
                    && last[change] <= gap
                    && on.operation(change).ok()) {
                if (from > 0) {
                    named.add(since[change]);
                }
                named.add(change);
                named.add(until[change]);
                read = last[change] == gap ? until[change] : read;
            }
        }
        named.remove(read);
        named.add(read);
        return Verdict.invalid(
                on.operation(read).text() + ", but " + why + ".",
                Witness.evidence(on, named.stream().mapToInt(Integer::intValue).toArray()));
    }

    /**
     * Whether all gaps could be filled. If not, there may still be a serialization. Call
     * {@link #refuted} first.
     */
    boolean fits() {
        int tries = (int) Math.min(TRIES, WORK / (sorted.length + 1L) + 1);
        List<List<int[]>> divisions = Filling.divisionsIntoChains(on);
        for (int salt = 0; salt < tries; salt++) {
            for (List<int[]> chains : divisions) {
                Filling filling = new Filling(on, chains, first, last, salt);
                if (filling.fill(sums) && keepsOrder(filling)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A filling keeps the order of its chains, but an open client also has one between them. */
    private boolean keepsOrder(Filling filling) {
        Order order = goal.order();
        Incidence in = order.byEnd();
        int[] least = new int[order.size()];
        for (int now : sorted) {
            least[now] = order.previous(now) >= 0 ? least[order.previous(now)] : 0;
            for (int at = in.begin(now); at < in.end(now); at++) {
                least[now] = Math.max(least[now], least[order.from(in.edge(at))]);
            }
            if (goal.has(now) && on.isChange(now)) {
                if (filling.gap(now) < least[now]) {
                    return false;
                }
                least[now] = filling.gap(now);
            }
        }
        return true;
    }
}
