package dev.anachron.check.order.predecessor;

import dev.anachron.check.Verdict;
import dev.anachron.check.order.dependency.ClientOrder;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.Incidence;
import dev.anachron.check.order.graph.Order;
import dev.anachron.check.order.inference.ReadsOfGrowingObjects;
import dev.anachron.check.order.verdict.Witness;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds a read of a list, a text or a set that shows a change without its predecessor (see {@link
 * PredecessorRule}), or ahead of it: a client appended a and then b, but a read shows [b].
 * Different reads need not include each other: that is the demand of other models.
 */
final class ShownPredecessors {
    /** The steps for all reads; only long histories of many objects need more. */
    private static final long MAX_STEPS = 400_000_000;

    private static final int LACKING = Integer.MAX_VALUE;

    private final Order demanded;
    private final Dependencies deps;

    /** By change, its place in the current read. All items of a set have the same one. */
    private final int[] place;

    private long work;

    private ShownPredecessors(Order demanded) {
        this.demanded = demanded;
        this.deps = demanded.dependencies();
        this.place = new int[deps.size()];
        Arrays.fill(place, LACKING);
    }

    /**
     * A breach, or the reason why it is undecided; null if all reads are right.
     *
     * @param demanded the order of changes that the rule demands, without a cycle
     */
    static @Nullable Verdict missing(Order demanded, PredecessorRule rule) {
        Dependencies deps = demanded.dependencies();
        Verdict found =
                deps.knowledge().opaque() ? ItemPredecessors.missing(deps.history(), rule) : null;
        if (!deps.knowledge().shown()) {
            return found;
        }
        ShownPredecessors shown = new ShownPredecessors(demanded);

        ClientOrder clients = deps.clientOrder();
        for (int client = 0; found == null && client < clients.clients(); client++) {
            int[] reads = clients.select(client, deps::shows);
            if (reads.length > 0 && !shown.fitOneView(reads, rule)) {
                found = rule == PredecessorRule.EARLIER_CHANGES && !clients.anyOpen()
                        ? shown.breachOfWriterOrder(reads)
                        : shown.breachOfOrder(reads);
                found = found == null ? shown.acrossLists(reads) : found;
            }
        }
        return found;
    }

    /**
     * Whether one view gives all reads of a session. That proves them right, and takes only one
     * pass.
     */
    private boolean fitOneView(int[] reads, PredecessorRule rule) {
        Order view = rule == PredecessorRule.EARLIER_CHANGES
                ? demanded.copy()
                : demanded.copy().withObjects();
        ReadsOfGrowingObjects.between(view, reads);
        return view.sorted() != null;
    }

    private @Nullable Verdict breachOfWriterOrder(int[] reads) {
        for (int read : reads) {
            mark(read);
            for (int change : deps.shown(read)) {
                int before = deps.previousChange(change);
                if (before >= 0 && place[before] > place[change]) {
                    return breach(read, change, before);
                }
            }
            unmark(read);
        }
        return null;
    }

    private @Nullable Verdict breachOfOrder(int[] reads) {
        int[] sorted = Objects.requireNonNull(demanded.sorted());
        Incidence in = demanded.byEnd();
        // By operation, the change up to it that comes last in the read, or is lacking.
        int[] last = new int[demanded.size()];
        for (int read : reads) {
            mark(read);
            int remaining = deps.shown(read).length;
            for (int at = 0; remaining > 0; at++) {
                int node = sorted[at];
                last[node] = lastBefore(node, in, last);
                if (!demanded.isJunction(node)
                        && deps.isChange(node)
                        && deps.object(node) == deps.object(read)) {
                    if (last[node] >= 0 && place[last[node]] > place[node]) {
                        return breach(read, node, last[node]);
                    }
                    last[node] = node;
                    remaining -= place[node] == LACKING ? 0 : 1;
                }
            }
            unmark(read);
            if (work > MAX_STEPS) {
                return Verdict.unknown(
                        "Undecided: it takes too long to work out what each read should have shown.");
            }
        }
        return null;
    }

    private int lastBefore(int node, Incidence in, int[] last) {
        int found = demanded.previous(node) < 0 ? Dependencies.NONE : last[demanded.previous(node)];
        for (int at = in.begin(node); at < in.end(node); at++) {
            int candidate = last[demanded.from(in.edge(at))];
            found = candidate >= 0 && (found < 0 || place[candidate] > place[found])
                    ? candidate
                    : found;
        }
        work += 1L + in.end(node) - in.begin(node);
        return found;
    }

    private @Nullable Verdict acrossLists(int[] reads) {
        Order order = demanded.with(ReadsOfGrowingObjects.listed(deps, reads));
        return order.sorted() == null ? Witness.circular(order) : null;
    }

    private void mark(int read) {
        int[] shown = deps.shown(read);
        for (int at = 0; at < shown.length; at++) {
            place[shown[at]] = deps.inOrder(deps.object(read)) ? at : 0;
        }
    }

    private void unmark(int read) {
        for (int change : deps.shown(read)) {
            place[change] = LACKING;
        }
    }

    private Verdict breach(int read, int change, int predecessor) {
        Order order = demanded.copy();
        order.add(change, predecessor, read);
        return Witness.circular(order);
    }
}
