package dev.anachron.check.order.ambiguous.shortcut;

import dev.anachron.check.IntList;
import dev.anachron.check.Operations;
import dev.anachron.check.order.ambiguous.search.WorkBudget;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.history.Operation;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tries to find a <i>view</i> for each read of a counter to which clients only add: additions that
 * give its sum. A view has the first few operations of each chain (one connection), and with each
 * change all that its client had seen before. It is stored as one count per chain. The order of
 * additions does not matter to their sum, so a view for every read proves causal consistency and
 * causal convergence.
 */
public final class SeenSums {
    /** Steps of the search for one read. */
    private static final int MAX_STEPS = 20_000;

    /** How many earlier views the search for one read starts from. */
    private static final int MAX_VIEWS = 60;

    /** The work for all reads together, since each step copies a number for each client. */
    private static final long WORK = 500_000_000;

    private final WorkBudget work = new WorkBudget(WORK);
    private final Dependencies deps;
    /**
     * Whether a client continues to see what it saw before and its own changes. Otherwise only its
     * later changes come after what it saw.
     */
    private final boolean lasting;

    /** By operation, how many operations of each chain its client had seen, including this one. */
    private final int[][] viewOf;

    /** By operation, all that its client knew once it had the answer; null until that is asked. */
    private final int[][] knownAtAnswer;

    /** By client, the view of the read that was judged last. */
    private final int[][] lastRead;

    /** By chain and place, the sum of the changes up to there. */
    private final long[][] prefixSums;

    /** Views that were found, by their sum. */
    private final TreeMap<Long, int[]> views = new TreeMap<>();

    private int steps;

    private SeenSums(Dependencies deps, boolean lasting) {
        this.deps = deps;
        this.lasting = lasting;
        this.viewOf = new int[deps.size()][];
        this.knownAtAnswer = new int[deps.size()][];
        this.lastRead = new int[deps.clientOrder().clients()][];
        this.prefixSums = new long[deps.chains().length][];
        for (int chain = 0; chain < prefixSums.length; chain++) {
            int[] members = deps.chains()[chain];
            prefixSums[chain] = new long[members.length + 1];
            for (int i = 0; i < members.length; i++) {
                prefixSums[chain][i + 1] =
                        prefixSums[chain][i] + Operations.delta(deps.operation(members[i]));
            }
        }
    }

    /** Whether such changes were found. If not, they may still exist. */
    public static boolean found(Dependencies deps, boolean lasting) {
        return GrowingCounter.isOnlyObject(deps)
                && (long) deps.size() * deps.chains().length <= 20_000_000
                && new SeenSums(deps, lasting).findAllViews();
    }

    private boolean findAllViews() {
        views.put(0L, new int[prefixSums.length]);
        for (int index : inTimeOrder()) {
            if (!findView(index)) {
                return false;
            }
        }
        return true;
    }

    /** Finds what an operation has seen; false if no view has the sum that was read. */
    private boolean findView(int index) {
        int[] before = knownAt(deps.clientOrder().lastBefore(index));
        if (before == null) {
            return false;
        }
        int[] view = before.clone();
        view[deps.chain(index)] = deps.place(index);
        if (!deps.isChange(index)) {
            int client = deps.clientOrder().client(index);
            // One order of the changes must give all reads of a client, even those that overlap.
            view = lasting && lastRead[client] != null ? joined(view, lastRead[client]) : view;
            int[] found = viewWithSum(view, Operations.sum(deps.operation(index)));
            if (found == null) {
                return false;
            }
            view = lasting ? found : joined(view, found);
            lastRead[client] = view;
        }
        viewOf[index] = view;
        return true;
    }

    /** What a client knew with an answer; null if a read up to there has no view yet. */
    private int @Nullable [] knownAt(int answer) {
        IntList missing = new IntList();
        int index = answer;
        while (index >= 0 && knownAtAnswer[index] == null) {
            missing.add(index);
            index = deps.clientOrder().previousAnswer(index);
        }
        int[] all = index < 0 ? new int[prefixSums.length] : knownAtAnswer[index];
        while (missing.size() > 0) {
            index = missing.removeLast();
            if (viewOf[index] == null) {
                return null;
            }
            all = joined(all, viewOf[index]);
            knownAtAnswer[index] = all;
        }
        return all;
    }

    /**
     * Sorts changes by their invocation and reads by their answer, because a read may have seen
     * changes that began while it ran.
     */
    private int[] inTimeOrder() {
        long[] moments = new long[deps.size()];
        long[] ranks = new long[deps.size()];
        for (int i = 0; i < moments.length; i++) {
            Operation operation = deps.operation(i);
            moments[i] = deps.isChange(i) ? operation.invokedNanos() : operation.returnedNanos();
            ranks[i] = Long.MAX_VALUE;
        }
        for (int client = 0; lasting && client < lastRead.length; client++) {
            moveOvertaken(client, moments, ranks);
        }
        return IntStream.range(0, deps.size())
                .boxed()
                .sorted(Comparator.<Integer>comparingLong(i -> moments[i])
                        .thenComparingLong(i -> ranks[i]))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    /**
     * Views only grow, so a read comes before the first answer to its client that had a greater
     * sum.
     */
    private void moveOvertaken(int client, long[] moments, long[] ranks) {
        TreeMap<Long, Long> firstAt = new TreeMap<>();
        for (int read : deps.clientOrder().answers(client)) {
            if (!deps.isChange(read)) {
                long sum = Operations.sum(deps.operation(read));
                Map.Entry<Long, Long> greater = firstAt.higherEntry(sum);
                if (greater == null) {
                    firstAt.putIfAbsent(sum, moments[read]);
                } else {
                    moments[read] = greater.getValue();
                    ranks[read] = sum;
                }
            }
        }
    }

    private static int[] joined(int[] left, int[] right) {
        int[] both = left.clone();
        for (int i = 0; i < both.length; i++) {
            both[i] = Math.max(both[i], right[i]);
        }
        return both;
    }

    private long sum(int[] view) {
        long sum = 0;
        for (int chain = 0; chain < view.length; chain++) {
            sum += prefixSums[chain][view[chain]];
        }
        return sum;
    }

    /**
     * Finds a view with the wanted sum. It starts from views with smaller sums, closest first, and
     * then from what the client must see.
     */
    private int @Nullable [] viewWithSum(int[] least, long wanted) {
        int tries = 0;
        steps = 0;
        for (int[] view : views.headMap(wanted, true).descendingMap().values()) {
            if (tries++ == MAX_VIEWS) {
                break;
            }
            int[] from = lasting ? joined(least, view) : view;
            int[] found = extended(from, wanted - sum(from));
            if (found != null) {
                views.putIfAbsent(wanted, found);
                return found;
            }
        }
        return extended(least, wanted - sum(least));
    }

    /**
     * Extends a view by changes with the missing sum. The oldest come first, each with all that its
     * client had seen.
     */
    private int @Nullable [] extended(int[] view, long missing) {
        if (missing <= 0) {
            return missing == 0 ? view : null;
        }
        int[] next = new int[view.length];
        int count = 0;
        for (int chain = 0; chain < view.length; chain++) {
            int change = nextChange(chain, view[chain]);
            if (change >= 0) {
                next[count++] = change;
            }
        }
        int[] oldestFirst = Arrays.copyOf(next, count);
        Arrays.sort(oldestFirst);
        for (int change : oldestFirst) {
            work.spend(view.length);
            if (++steps > MAX_STEPS || work.exhausted()) {
                return null;
            }
            int[] more = joined(view, viewOf[change]);
            int[] found = extended(more, missing - (sum(more) - sum(view)));
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private int nextChange(int chain, int place) {
        int[] members = deps.chains()[chain];
        int at = place;
        while (at < members.length && !deps.isChange(members[at])) {
            at++;
        }
        return at < members.length && viewOf[members[at]] != null ? members[at] : Dependencies.NONE;
    }
}
