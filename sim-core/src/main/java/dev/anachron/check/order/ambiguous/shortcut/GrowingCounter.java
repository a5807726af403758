package dev.anachron.check.order.ambiguous.shortcut;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Operations;
import dev.anachron.check.Verdict;
import dev.anachron.check.order.ambiguous.search.Serialization;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.Incidence;
import dev.anachron.check.order.graph.Order;
import dev.anachron.check.order.verdict.Witness;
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
public final class GrowingCounter {
    /** How many fillings are tried, since one gap may take additions that a later one needs. */
    private static final int MAX_FILLINGS = 300;

    private static final long FILLING_WORK = 30_000;
    private static final long BOUNDS_WORK = 4_000_000;

    private final Serialization goal;
    private final Dependencies deps;
    private final int[] sorted;
    /** The sums that were read, in ascending order. */
    private final long[] sums;

    /**
     * By operation, the first and the last gap in which it can be. Gap 0 is before the smallest
     * sum.
     */
    private final int[] firstGap;

    private final int[] lastGap;

    /** By operation, the read that excludes earlier gaps and the read that excludes later ones. */
    private final int[] since;

    private final int[] until;
    /**
     * By operation, a change between it and the read in {@link #since}, if any. Then the sum must
     * exceed that read's.
     */
    private final int[] changeSince;

    /**
     * By junction of the order, the neighbour that limits gaps most: a predecessor in the forward
     * pass, a successor in the backward one.
     */
    private final int[] strictest;

    private GrowingCounter(Serialization goal, int[] sorted) {
        this.goal = goal;
        this.deps = goal.order().dependencies();
        this.sorted = sorted;
        this.sums = Arrays.stream(sorted)
                .filter(this::isJudgedRead)
                .mapToLong(read -> Operations.sum(deps.operation(read)))
                .sorted()
                .distinct()
                .toArray();
        this.strictest = new int[goal.order().size()];
        this.firstGap = new int[deps.size()];
        this.lastGap = new int[deps.size()];
        this.since = new int[deps.size()];
        this.until = new int[deps.size()];
        Arrays.fill(since, Dependencies.NONE);
        Arrays.fill(until, Dependencies.NONE);
        this.changeSince = new int[deps.size()];
        Arrays.fill(changeSince, Dependencies.NONE);
    }

    /** Prepares to judge a serialization; null if it contains anything but one such counter. */
    public static @Nullable GrowingCounter of(Serialization goal) {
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
    static boolean isOnlyObject(Dependencies deps) {
        for (int i = 0; i < deps.size(); i++) {
            Operation operation = deps.operation(i);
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
        return deps.objects() == 1;
    }

    /** The reason why there is no serialization; null if there may be one. */
    @Nullable
    public Verdict refuted() {
        Verdict falling = findGaps();
        return falling != null ? falling : outOfBounds();
    }

    /** Only reads are judged, because additions return nothing. */
    private boolean isJudgedRead(int operation) {
        return goal.judges(operation) && deps.operation(operation).isRead();
    }

    private int gap(int read) {
        return Arrays.binarySearch(sums, Operations.sum(deps.operation(read)));
    }

    /**
     * Finds the first and last gaps of all operations. Returns a breach if a read comes after a
     * greater sum.
     */
    private @Nullable Verdict findGaps() {
        Incidence in = goal.order().byEnd();
        Incidence out = goal.order().byStart();
        forgetJunctions();
        for (int now : sorted) {
            placeAfter(now, goal.order().previous(now));
            for (int at = in.begin(now); at < in.end(now); at++) {
                placeAfter(now, strictest[goal.order().from(in.edge(at))]);
            }
            if (isJudgedRead(now)) {
                if (firstGap[now] > gap(now)) {
                    return decreased(now);
                }
                firstGap[now] = gap(now);
                since[now] = now;
                changeSince[now] = Dependencies.NONE;
            }
        }
        Arrays.fill(lastGap, sums.length);
        forgetJunctions();
        for (int i = sorted.length - 1; i >= 0; i--) {
            int now = sorted[i];
            placeBefore(now, goal.order().next(now));
            for (int at = out.begin(now); at < out.end(now); at++) {
                placeBefore(now, strictest[goal.order().to(out.edge(at))]);
            }
            if (isJudgedRead(now)) {
                lastGap[now] = gap(now);
                until[now] = now;
            }
        }
        return null;
    }

    private void forgetJunctions() {
        Arrays.setAll(strictest, node -> node < deps.size() ? node : Dependencies.NONE);
    }

    /** The verdict on a read that returned less than was there before. */
    private Verdict decreased(int read) {
        int before = since[read];
        int change = changeSince[read];
        boolean equal = change != Dependencies.NONE && gap(before) == gap(read);
        return Verdict.invalid(
                deps.operation(read).text() + ", after "
                        + deps.operation(before).text()
                        + (equal ? " and " + deps.operation(change).text() : "")
                        + ": the counter only grows.",
                Witness.evidence(
                        deps, equal ? new int[] {before, change, read} : new int[] {before, read}));
    }

    /**
     * How far an operation pushes its successors back. A read counts more than a change of its gap,
     * since it ends the gap.
     */
    private int strictness(int operation) {
        return operation < 0 ? -1 : 2 * firstGap[operation] + (isJudgedRead(operation) ? 1 : 0);
    }

    private void placeAfter(int now, int earlier) {
        if (goal.order().isJunction(now)) {
            if (strictness(earlier) > strictness(strictest[now])) {
                strictest[now] = earlier;
            }
        } else if (earlier >= 0 && goal.has(earlier)) {
            int from = firstGap[earlier] + (isJudgedRead(earlier) ? 1 : 0);
            if (isJudgedRead(now) && isJudgedRead(earlier)) {
                from--; // reads of one sum share a gap
            }
            if (from > firstGap[now]) {
                firstGap[now] = from;
                since[now] = since[earlier];
                changeSince[now] =
                        isJudgedRead(earlier) && !isJudgedRead(now) ? now : changeSince[earlier];
            }
        }
    }

    private void placeBefore(int now, int later) {
        if (goal.order().isJunction(now)) {
            if (later >= 0 && (strictest[now] < 0 || lastGap[later] < lastGap[strictest[now]])) {
                strictest[now] = later;
            }
        } else if (later >= 0 && goal.has(later) && lastGap[later] < lastGap[now]) {
            lastGap[now] = lastGap[later];
            until[now] = until[later];
        }
    }

    private long sumBefore(int gap) {
        return gap == 0 ? 0 : sums[gap - 1];
    }

    private @Nullable Verdict outOfBounds() {
        int[] changes =
                Arrays.stream(sorted).filter(goal::has).filter(deps::isChange).toArray();
        long[] possible = new long[sums.length + 1];
        for (int change : changes) {
            possible[Math.min(firstGap[change], sums.length)] +=
                    Operations.delta(deps.operation(change));
        }
        long most = 0;
        for (int gap = 0; gap < sums.length; gap++) {
            most += possible[gap];
            if (most < sums[gap]) {
                return wrongSum(
                        "the additions that it can include make only " + most, gap, changes, 0);
            }
        }
        int window = (int) Math.min(sums.length, BOUNDS_WORK / (changes.length + 1L) + 1);
        for (int from = 0; from < window; from++) {
            long[] needed = new long[sums.length + 1];
            for (int change : changes) {
                if (firstGap[change] >= from && deps.operation(change).ok()) {
                    needed[lastGap[change]] += Operations.delta(deps.operation(change));
                }
            }
            long least = sumBefore(from);
            for (int gap = from; gap < sums.length; gap++) {
                least += needed[gap];
                if (least > sums[gap]) {
                    return wrongSum(
                            "at least " + least + " must have been added by then",
                            gap,
                            changes,
                            from);
                }
            }
        }
        return null;
    }

    private Verdict wrongSum(String why, int gap, int[] changes, int from) {
        int read = Arrays.stream(sorted)
                .filter(i -> isJudgedRead(i) && gap(i) == gap)
                .findFirst()
                .orElseThrow();
        Set<Integer> named = new LinkedHashSet<>();
        for (int change : changes) {
            if (firstGap[change] >= from
                    && lastGap[change] <= gap
                    && deps.operation(change).ok()) {
                if (from > 0) {
                    named.add(since[change]);
                }
                named.add(change);
                named.add(until[change]);
                read = lastGap[change] == gap ? until[change] : read;
            }
        }
        named.remove(read);
        named.add(read);
        return Verdict.invalid(
                deps.operation(read).text() + ", but " + why + ".",
                Witness.evidence(
                        deps, named.stream().mapToInt(Integer::intValue).toArray()));
    }

    /**
     * Whether all gaps could be filled. If not, there may still be a serialization. Call
     * {@link #refuted} first.
     */
    public boolean fits() {
        int tries = (int) Math.min(MAX_FILLINGS, FILLING_WORK / (sorted.length + 1L) + 1);
        List<List<int[]>> divisions = Filling.divisionsIntoChains(deps);
        for (int salt = 0; salt < tries; salt++) {
            for (List<int[]> chains : divisions) {
                Filling filling = new Filling(deps, chains, firstGap, lastGap, salt);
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
            if (goal.has(now) && deps.isChange(now)) {
                if (filling.gap(now) < least[now]) {
                    return false;
                }
                least[now] = filling.gap(now);
            }
        }
        return true;
    }
}
