package dev.anachron.check.order.ambiguous.shortcut;

import dev.anachron.check.Operations;
import dev.anachron.check.order.dependency.ClientOrder;
import dev.anachron.check.order.dependency.Dependencies;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses, for {@link GrowingCounter}, which additions come between which reads. A <i>gap</i> lies
 * between two sums that were read: between reads of 1 and 4, it needs additions that total 3. Each
 * chain (the changes of one client or connection) keeps its order. Of all selections with the right
 * sum, the one with the most urgent additions wins.
 */
final class Filling {
    private static final int UNPLACED = Integer.MAX_VALUE;
    private static final long INFINITE_COST = Long.MAX_VALUE / 2;
    /**
     * How much the counter may grow between two sums that were read; larger gaps would take too
     * long.
     */
    private static final long LARGEST_GAP = 20_000;

    private final Dependencies deps;
    /** By change, the first and the last gap in which it can be. */
    private final int[] firstGap;

    private final int[] lastGap;
    /**
     * Varies the selection, in case the first one leaves too little for later gaps. 0 adds no
     * randomness.
     */
    private final int salt;
    /** The changes of each chain. */
    private final List<int[]> chains;

    /** By chain, how many of its changes have a gap. */
    private final int[] placedCount;

    /** By change, its gap; {@link #UNPLACED} if it has none. */
    private final int[] gaps;

    Filling(Dependencies deps, List<int[]> chains, int[] firstGap, int[] lastGap, int salt) {
        this.deps = deps;
        this.chains = chains;
        this.firstGap = firstGap;
        this.lastGap = lastGap;
        this.salt = salt;
        this.placedCount = new int[chains.size()];
        this.gaps = new int[deps.size()];
        Arrays.fill(gaps, UNPLACED);
    }

    /**
     * Ways to divide the changes into chains. The changes of an open client are tried in the order
     * of their answers, in the order of their beginnings, and connection by connection.
     */
    static List<List<int[]>> divisionsIntoChains(Dependencies deps) {
        List<int[]> connections = changes(deps, Arrays.stream(deps.chains()));
        ClientOrder clients = deps.clientOrder();
        return clients.anyOpen()
                ? List.of(
                        byClient(deps, clients::answers),
                        byClient(deps, client -> clients.select(client, _ -> true)),
                        connections)
                : List.of(connections);
    }

    private static List<int[]> byClient(Dependencies deps, IntFunction<int[]> answered) {
        return changes(
                deps,
                Stream.concat(
                        IntStream.range(0, deps.clientOrder().clients()).mapToObj(answered),
                        Arrays.stream(deps.chains()).skip(deps.sessions())));
    }

    private static List<int[]> changes(Dependencies deps, Stream<int[]> chains) {
        return chains.map(chain -> Arrays.stream(chain).filter(deps::isChange).toArray())
                .filter(changes -> changes.length > 0)
                .toList();
    }

    /** The gap of a change; greater than any gap if it comes after all reads. */
    int gap(int change) {
        return gaps[change];
    }

    /** Whether every gap could be filled up to its sum. If not, another salt may still succeed. */
    boolean fill(long[] sums) {
        long sum = 0;
        for (int gap = 0; gap < sums.length; gap++) {
            sum += placeDue(gap);
            long missing = sums[gap] - sum;
            if (missing < 0 || missing > LARGEST_GAP || !fill(gap, (int) missing)) {
                return false;
            }
            sum = sums[gap];
        }
        return true;
    }

    /** Places the changes whose last possible gap has come; returns their sum. */
    private long placeDue(int gap) {
        long sum = 0;
        for (int chain = 0; chain < placedCount.length; chain++) {
            int[] changes = chains.get(chain);
            int until = placedCount[chain];
            for (int i = until; i < changes.length && firstGap[changes[i]] <= gap; i++) {
                until = lastGap[changes[i]] <= gap && deps.operation(changes[i]).ok()
                        ? i + 1
                        : until;
            }
            sum += place(chain, until, gap);
        }
        return sum;
    }

    private long place(int chain, int until, int gap) {
        long sum = 0;
        for (; placedCount[chain] < until; placedCount[chain]++) {
            int change = chains.get(chain)[placedCount[chain]];
            gaps[change] = gap;
            sum += Operations.delta(deps.operation(change));
        }
        return sum;
    }

    private boolean fill(int gap, int missing) {
        if (missing == 0) {
            return true;
        }
        long[] cost = new long[missing + 1];
        Arrays.fill(cost, INFINITE_COST);
        cost[0] = 0;
        int[][] taken = new int[placedCount.length][];
        for (int chain = 0; chain < placedCount.length; chain++) {
            taken[chain] = new int[missing + 1];
            cost = addChain(chain, gap, cost, taken[chain]);
        }
        if (cost[missing] >= INFINITE_COST) {
            return false;
        }
        int rest = missing;
        for (int chain = placedCount.length - 1; chain >= 0; chain--) {
            rest -= (int) place(chain, placedCount[chain] + taken[chain][rest], gap);
        }
        return true;
    }

    /**
     * Adds one chain to the cheapest selections so far, as in a knapsack problem. Returns the least
     * cost of each sum.
     *
     * @param taken gets the number of this chain's changes in the cheapest selection for each sum
     */
    private long[] addChain(int chain, int gap, long[] cost, int[] taken) {
        long[] best = cost.clone();
        int[] changes = chains.get(chain);
        long sum = 0;
        long price = 0;
        for (int i = placedCount[chain]; i < changes.length && mayBeIn(changes[i], gap); i++) {
            long delta = Operations.delta(deps.operation(changes[i]));
            sum += delta;
            price += delta * lastGap[changes[i]] + changes[i] + randomCost(changes[i]);
            if (sum >= cost.length) {
                break;
            }
            for (int all = (int) sum; all < best.length; all++) {
                long total = cost[all - (int) sum] + price;
                if (total < best[all]) {
                    best[all] = total;
                    taken[all] = i + 1 - placedCount[chain];
                }
            }
        }
        return best;
    }

    private long randomCost(int change) {
        int mixed = (change + 1) * 0x9e3779b9 * (2 * salt + 1);
        return salt == 0 ? 0 : (mixed >>> 8) % (4 * deps.size());
    }

    private boolean mayBeIn(int change, int gap) {
        int before = deps.operation(change).ok()
                ? Dependencies.NONE
                : deps.clientOrder().lastBefore(change);
        while (before >= 0 && !deps.isChange(before)) {
            before = deps.clientOrder().previousAnswer(before);
        }
        return firstGap[change] <= gap && (before < 0 || gaps[before] != UNPLACED);
    }
}
