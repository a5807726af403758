package dev.anachron.check.order;

import dev.anachron.check.Operations;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fills the gaps between the reads of a {@link GrowingCounter} with additions, those of each chain
 * in order. Of all selections with the right sum, it prefers the additions that must come soonest.
 */
final class Filling {
    private static final int UNPLACED = Integer.MAX_VALUE;
    private static final long NEVER = Long.MAX_VALUE / 2;
    /**
     * How much the counter may grow between two sums that were read; larger gaps would take too
     * long.
     */
    private static final long LARGEST_GAP = 20_000;

    private final Dependencies on;
    private final int[] first;
    private final int[] last;
    /**
     * Each number leads to another selection, in case the first one leaves too little for later
     * gaps.
     */
    private final int salt;
    /** The changes of each chain. */
    private final List<int[]> chains;

    private final int[] placed;

    /** By change, its gap; {@link #UNPLACED} if it has none. */
    private final int[] gaps;

    Filling(Dependencies on, List<int[]> chains, int[] first, int[] last, int salt) {
        this.on = on;
        this.chains = chains;
        this.first = first;
        this.last = last;
        this.salt = salt;
        this.placed = new int[chains.size()];
        this.gaps = new int[on.size()];
        Arrays.fill(gaps, UNPLACED);
    }

    /**
     * Ways to divide the changes into chains. The changes of an open client are tried in the order of their
     * answers, in the order of their beginnings, and connection by connection.
     */
    static List<List<int[]>> divisionsIntoChains(Dependencies on) {
        List<int[]> connections = changes(on, Arrays.stream(on.chains()));
        ClientOrder clients = on.clientOrder();
        return clients.anyOpen()
                ? List.of(
                        byClient(on, clients::answers),
                        byClient(on, client -> clients.select(client, _ -> true)),
                        connections)
                : List.of(connections);
    }

    private static List<int[]> byClient(Dependencies on, IntFunction<int[]> answered) {
        return changes(
                on,
                Stream.concat(
                        IntStream.range(0, on.clientOrder().clients()).mapToObj(answered),
                        Arrays.stream(on.chains()).skip(on.sessions())));
    }

    private static List<int[]> changes(Dependencies on, Stream<int[]> chains) {
        return chains.map(chain -> Arrays.stream(chain).filter(on::isChange).toArray())
                .filter(changes -> changes.length > 0)
                .toList();
    }

    /** The gap of a change; greater than any gap if it comes after all reads. */
    int gap(int change) {
        return gaps[change];
    }

    /**
     * Whether every gap could be filled up to its sum. If not, another selection may still succeed.
     */
    boolean fill(long[] sums) {
        long sum = 0;
        for (int gap = 0; gap < sums.length; gap++) {
            sum += due(gap);
            long missing = sums[gap] - sum;
            if (missing < 0 || missing > LARGEST_GAP || !fill(gap, (int) missing)) {
                return false;
            }
            sum = sums[gap];
        }
        return true;
    }

    /** Places the changes whose last possible gap has come; returns their sum. */
    private long due(int gap) {
        long sum = 0;
        for (int chain = 0; chain < placed.length; chain++) {
            int[] changes = chains.get(chain);
            int until = placed[chain];
            for (int i = until; i < changes.length && first[changes[i]] <= gap; i++) {
                until = last[changes[i]] <= gap && on.operation(changes[i]).ok() ? i + 1 : until;
            }
            sum += place(chain, until, gap);
        }
        return sum;
    }

    private long place(int chain, int until, int gap) {
        long sum = 0;
        for (; placed[chain] < until; placed[chain]++) {
            int change = chains.get(chain)[placed[chain]];
            gaps[change] = gap;
            sum += Operations.delta(on.operation(change));
        }
        return sum;
    }

    private boolean fill(int gap, int missing) {
        if (missing == 0) {
            return true;
        }
        long[] cost = new long[missing + 1];
        Arrays.fill(cost, NEVER);
        cost[0] = 0;
        int[][] taken = new int[placed.length][];
        for (int chain = 0; chain < placed.length; chain++) {
            taken[chain] = new int[missing + 1];
            cost = addChain(chain, gap, cost, taken[chain]);
        }
        if (cost[missing] >= NEVER) {
            return false;
        }
        int left = missing;
        for (int chain = placed.length - 1; chain >= 0; chain--) {
            left -= (int) place(chain, placed[chain] + taken[chain][left], gap);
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
        for (int i = placed[chain]; i < changes.length && possible(changes[i], gap); i++) {
            long delta = Operations.delta(on.operation(changes[i]));
            sum += delta;
            price += delta * last[changes[i]] + changes[i] + salted(changes[i]);
            if (sum >= cost.length) {
                break;
            }
            for (int all = (int) sum; all < best.length; all++) {
                long total = cost[all - (int) sum] + price;
                if (total < best[all]) {
                    best[all] = total;
                    taken[all] = i + 1 - placed[chain];
                }
            }
        }
        return best;
    }

    private long salted(int change) {
        int mixed = (change + 1) * 0x9e3779b9 * (2 * salt + 1);
        return salt == 0 ? 0 : (mixed >>> 8) % (4 * on.size());
    }

    private boolean possible(int change, int gap) {
        int before =
                on.operation(change).ok() ? Dependencies.NONE : on.clientOrder().lastBefore(change);
        while (before >= 0 && !on.isChange(before)) {
            before = on.clientOrder().previousAnswer(before);
        }
        return first[change] <= gap && (before < 0 || gaps[before] != UNPLACED);
    }
}
