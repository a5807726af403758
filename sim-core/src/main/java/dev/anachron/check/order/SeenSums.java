package dev.anachron.check.order;

import dev.anachron.check.Operations;
import dev.anachron.history.Operation;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds changes that the reads of a counter may have seen, if clients only add to it: the first few
 * changes of each session, and with each change all that its client had seen before it. The order
 * of additions does not matter to their sum, so such a choice proves causal consistency and causal
 * convergence.
 */
final class SeenSums {
    /** Steps of the search for one read. */
    private static final int STEPS = 20_000;

    /** How many earlier views the search for one read starts from. */
    private static final int VIEWS = 60;

    /** The work for all reads together, since each step copies a number for each client. */
    private static final long WORK = 500_000_000;

    private final WorkBudget work = new WorkBudget(WORK);
    private final Dependencies on;
    /**
     * Whether a client continues to see what it saw before and its own changes. Otherwise only its
     * later changes come after what it saw.
     */
    private final boolean lasting;

    /** By operation, how many operations of each chain its client had seen, including this one. */
    private final int[][] known;

    /** By operation, all that its client knew once it had the answer; null until that is asked. */
    private final int[][] answered;

    /** By client, the view of the read that was judged last. */
    private final int[][] lastRead;

    /** By chain and place, the sum of the changes up to there. */
    private final long[][] sums;

    /** Views that were found, by their sum. */
    private final TreeMap<Long, int[]> views = new TreeMap<>();

    private int steps;

    private SeenSums(Dependencies on, boolean lasting) {
        this.on = on;
        this.lasting = lasting;
        this.known = new int[on.size()][];
        this.answered = new int[on.size()][];
        this.lastRead = new int[on.clientOrder().clients()][];
        this.sums = new long[on.chains().length][];
        for (int chain = 0; chain < sums.length; chain++) {
            int[] members = on.chains()[chain];
            sums[chain] = new long[members.length + 1];
            for (int i = 0; i < members.length; i++) {
                sums[chain][i + 1] = sums[chain][i] + Operations.delta(on.operation(members[i]));
            }
        }
    }

    /** Whether such changes were found. If not, they may still exist. */
    static boolean found(Dependencies on, boolean lasting) {
        return GrowingCounter.isOnlyObject(on)
                && (long) on.size() * on.chains().length <= 20_000_000
                && new SeenSums(on, lasting).all();
    }

    private boolean all() {
        views.put(0L, new int[sums.length]);
        for (int now : inTime()) {
            if (!findView(now)) {
                return false;
            }
        }
        return true;
    }

    /** Finds what an operation has seen; false if no view has the sum that was read. */
    private boolean findView(int now) {
        int[] before = upTo(on.clientOrder().lastBefore(now));
        if (before == null) {
            return false;
        }
        int[] view = before.clone();
        view[on.chain(now)] = on.place(now);
        if (!on.isChange(now)) {
            int client = on.clientOrder().client(now);
            // One order of the changes must give all reads of a client, even those that overlap.
            view = lasting && lastRead[client] != null ? joined(view, lastRead[client]) : view;
            int[] found = view(view, Operations.sum(on.operation(now)));
            if (found == null) {
                return false;
            }
            view = lasting ? found : joined(view, found);
            lastRead[client] = view;
        }
        known[now] = view;
        return true;
    }

    /** What a client knew with an answer; null if a read up to there has no view yet. */
    private int @Nullable [] upTo(int answer) {
        IntList missing = new IntList();
        int now = answer;
        while (now >= 0 && answered[now] == null) {
            missing.add(now);
            now = on.clientOrder().previousAnswer(now);
        }
        int[] all = now < 0 ? new int[sums.length] : answered[now];
        while (missing.size() > 0) {
            now = missing.removeLast();
            if (known[now] == null) {
                return null;
            }
            all = joined(all, known[now]);
            answered[now] = all;
        }
        return all;
    }

    /**
     * Sorts changes by their invocation and reads by their answer, because a read may have seen
     * changes that began while it ran.
     */
    private int[] inTime() {
        long[] moments = new long[on.size()];
        long[] ranks = new long[on.size()];
        for (int i = 0; i < moments.length; i++) {
            Operation operation = on.operation(i);
            moments[i] = on.isChange(i) ? operation.invokedNanos() : operation.returnedNanos();
            ranks[i] = Long.MAX_VALUE;
        }
        for (int client = 0; lasting && client < lastRead.length; client++) {
            moveOvertaken(client, moments, ranks);
        }
        return IntStream.range(0, on.size())
                .boxed()
                .sorted(Comparator.<Integer>comparingLong(i -> moments[i])
                        .thenComparingLong(i -> ranks[i]))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    /** Views only grow, so a read comes before the first answer to its client that had a greater sum. */
    private void moveOvertaken(int client, long[] moments, long[] ranks) {
        TreeMap<Long, Long> firstAt = new TreeMap<>();
        for (int read : on.clientOrder().answers(client)) {
            if (!on.isChange(read)) {
                long sum = Operations.sum(on.operation(read));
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
            sum += sums[chain][view[chain]];
        }
        return sum;
    }

    /**
     * Finds a view with the wanted sum. It starts from views with smaller sums, closest first, and
     * then from what the client must see.
     */
    private int @Nullable [] view(int[] least, long wanted) {
        int tries = 0;
        steps = 0;
        for (int[] view : views.headMap(wanted, true).descendingMap().values()) {
            if (tries++ == VIEWS) {
                break;
            }
            int[] from = lasting ? joined(least, view) : view;
            int[] found = grown(from, wanted - sum(from));
            if (found != null) {
                views.putIfAbsent(wanted, found);
                return found;
            }
        }
        return grown(least, wanted - sum(least));
    }

    /**
     * Extends a view by changes with the missing sum. The oldest come first, each with all that its
     * client had seen.
     */
    private int @Nullable [] grown(int[] view, long missing) {
        if (missing <= 0) {
            return missing == 0 ? view : null;
        }
        int[] next = new int[view.length];
        int count = 0;
        for (int chain = 0; chain < view.length; chain++) {
            int change = next(chain, view[chain]);
            if (change >= 0) {
                next[count++] = change;
            }
        }
        int[] oldestFirst = Arrays.copyOf(next, count);
        Arrays.sort(oldestFirst);
        for (int change : oldestFirst) {
            work.spend(view.length);
            if (++steps > STEPS || work.exhausted()) {
                return null;
            }
            int[] more = joined(view, known[change]);
            int[] found = grown(more, missing - (sum(more) - sum(view)));
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private int next(int chain, int place) {
        int[] members = on.chains()[chain];
        int at = place;
        while (at < members.length && !on.isChange(members[at])) {
            at++;
        }
        return at < members.length && known[members[at]] != null ? members[at] : Dependencies.NONE;
    }
}
