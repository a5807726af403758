package dev.anachron.check.order;

import dev.anachron.check.Verdict;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds a read of a list, a text or a set that shows a change without its predecessor, or ahead of it.
 * Different reads need not include each other: that is the demand of other models.
 */
final class ShownPredecessors {
    /** The steps for all reads; only long histories of many objects need more. */
    private static final long STEPS = 400_000_000;

    private static final int LACKING = Integer.MAX_VALUE;

    private final Order demanded;
    private final Dependencies on;

    /** By change, its place in the current read. All items of a set have the same one. */
    private final int[] place;

    private long work;

    private ShownPredecessors(Order demanded) {
        this.demanded = demanded;
        this.on = demanded.dependencies();
        this.place = new int[on.size()];
        Arrays.fill(place, LACKING);
    }

    /**
     * A breach, or the reason why it is undecided; null if all reads are right.
     *
     * @param demanded the order of changes that the rule demands, without a cycle
     */
    static @Nullable Verdict missing(Order demanded, PredecessorRule rule) {
        Dependencies on = demanded.dependencies();
        Verdict found =
                on.knowledge().opaque() ? ItemPredecessors.missing(on.history(), rule) : null;
        if (!on.knowledge().shown()) {
            return found;
        }
        ShownPredecessors shown = new ShownPredecessors(demanded);

        ClientOrder clients = on.clientOrder();
        for (int client = 0; found == null && client < clients.clients(); client++) {
            int[] reads = clients.select(client, on::shows);
            if (reads.length > 0 && !shown.fitOneView(reads, rule)) {
                found = rule == PredecessorRule.EARLIER_CHANGES && !clients.anyOpen()
                        ? shown.ofWriters(reads)
                        : shown.ofOrder(reads);
                found = found == null ? shown.acrossLists(reads) : found;
            }
        }
        return found;
    }

    /** Whether one view gives all reads of a session. That proves them right, and takes only one pass. */
    private boolean fitOneView(int[] reads, PredecessorRule rule) {
        Order view = rule == PredecessorRule.EARLIER_CHANGES
                ? demanded.copy()
                : demanded.copy().withObjects();
        ReadsOfGrowingObjects.between(view, reads);
        return view.sorted() != null;
    }

    private @Nullable Verdict ofWriters(int[] reads) {
        for (int read : reads) {
            mark(read);
            for (int change : on.shown(read)) {
                int before = on.previousChange(change);
                if (before >= 0 && place[before] > place[change]) {
                    return breach(read, change, before);
                }
            }
            unmark(read);
        }
        return null;
    }

    private @Nullable Verdict ofOrder(int[] reads) {
        int[] sorted = Objects.requireNonNull(demanded.sorted());
        Incidence in = demanded.byEnd();
        // By operation, the change up to it that comes last in the read, or is lacking.
        int[] last = new int[demanded.size()];
        for (int read : reads) {
            mark(read);
            int left = on.shown(read).length;
            for (int at = 0; left > 0; at++) {
                int now = sorted[at];
                last[now] = lastBefore(now, in, last);
                if (!demanded.isJunction(now)
                        && on.isChange(now)
                        && on.object(now) == on.object(read)) {
                    if (last[now] >= 0 && place[last[now]] > place[now]) {
                        return breach(read, now, last[now]);
                    }
                    last[now] = now;
                    left -= place[now] == LACKING ? 0 : 1;
                }
            }
            unmark(read);
            if (work > STEPS) {
                return Verdict.unknown(
                        "Undecided: it takes too long to work out what each read should have shown.");
            }
        }
        return null;
    }

    private int lastBefore(int now, Incidence in, int[] last) {
        int found = demanded.previous(now) < 0 ? Dependencies.NONE : last[demanded.previous(now)];
        for (int at = in.begin(now); at < in.end(now); at++) {
            int candidate = last[demanded.from(in.edge(at))];
            found = candidate >= 0 && (found < 0 || place[candidate] > place[found])
                    ? candidate
                    : found;
        }
        work += 1L + in.end(now) - in.begin(now);
        return found;
    }

    private @Nullable Verdict acrossLists(int[] reads) {
        Order order = demanded.with(ReadsOfGrowingObjects.listed(on, reads));
        return order.sorted() == null ? Witness.circular(order) : null;
    }

    private void mark(int read) {
        int[] shown = on.shown(read);
        for (int at = 0; at < shown.length; at++) {
            place[shown[at]] = on.inOrder(on.object(read)) ? at : 0;
        }
    }

    private void unmark(int read) {
        for (int change : on.shown(read)) {
            place[change] = LACKING;
        }
    }

    private Verdict breach(int read, int change, int predecessor) {
        Order order = demanded.copy();
        order.add(change, predecessor, read);
        return Witness.circular(order);
    }
}
