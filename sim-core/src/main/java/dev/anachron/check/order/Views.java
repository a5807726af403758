package dev.anachron.check.order;

import dev.anachron.base.BinarySearch;
import dev.anachron.check.SearchResult;
import dev.anachron.check.Verdict;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether each session has a view: an order of all changes in which the session's own reads
 * are right. It looks for the bad patterns <i>CyclicHB</i> and <i>WriteHBInitRead</i> of Bouajjani,
 * Enea, Guerraoui and Hamza ("On verifying causal consistency", POPL 2017, section 5), with a
 * happened-before relation for each session.
 *
 * <p>The past of an operation is what must come before it in the session's view, as a vector clock.
 * If a read returned the value of write w, but its past contains another write v to the same
 * object, then v comes before w. So v also belongs to the past of everything after w. This repeats
 * until no past grows:
 *
 * <pre>
 *   c1   write x=1
 *   c2   write x=2
 *   c3   read x → 1    read x → 2    read x → 1
 *
 *   c3's second read has write x=1 in its past and returned 2:   x=1 comes before x=2
 *   c3's third read has write x=2 in its past and returned 1:    x=2 comes before x=1, a cycle
 * </pre>
 *
 * Sessions are judged separately. One pass takes the length of the session times the number of
 * chains, and two passes are usually enough.
 */
public final class Views {
    private static final String TOOK_TOO_LONG =
            "Undecided: working out what follows from the reads took too long.";

    private static final int ROUNDS = 40;
    private static final int EDGES = 40_000_000;
    /** A read cannot be right in any view. */
    private static final int IMPOSSIBLE = -1;

    private final Dependencies on;
    private final Order changes;
    private final Clocks clocks;
    private final Writers writers;
    private final int width;
    private final int[] nothing;
    /** By operation, its place in an order of all changes that fits the edges found so far. */
    private int[] rank;
    /** By place in the session, the past of the operation. */
    private int[][] pasts = {};

    private int[] own = {};
    /** By place in the session, the past of a read when it was last judged. */
    private int[][] judged = {};

    /**
     * By place in the session, the first operation after the change that the read saw, when it was
     * last judged.
     */
    private int[] judgedSince = {};
    /**
     * The edges found: each change in {@code before} comes before the one that the read at the same
     * index saw.
     */
    private final IntList before = new IntList();

    private final IntList reads = new IntList();
    private long work;
    /** How many pasts the last call of {@link #raise} extended. */
    private int raisedNow;

    /**
     * Prepares to judge sessions by an order of changes without a cycle.
     *
     * @param sorted the operations of the order, topologically sorted
     */
    public Views(Order changes, int[] sorted, Clocks clocks) {
        this.on = changes.dependencies();
        this.changes = changes;
        this.clocks = clocks;
        this.writers = on.writers();
        this.width = on.chains().length;
        this.nothing = new int[width];
        this.rank = ranks(sorted);
    }

    /**
     * The verdict if some session has no view, or if this took too long to find out; null if each
     * session has one.
     *
     * @param known the order that a session must see, regardless of its reads
     */
    public @Nullable Verdict missing(IntFunction<Order> known) {
        return on.knowledge().shown() ? missingBySaturation(known) : missingByPasts(known);
    }

    /**
     * Reads that show several changes determine the order so far that only cycles are left to look
     * for.
     */
    private @Nullable Verdict missingBySaturation(IntFunction<Order> known) {
        boolean open = false;
        for (int session = 0; session < on.sessions(); session++) {
            Order order = known.apply(session);
            ReadsOfGrowingObjects.around(order, on.select(session, on::shows));
            Saturation.Outcome outcome =
                    new Saturation(order, Reads.binding(on, session), false).run(ROUNDS, EDGES);
            if (outcome == Saturation.Outcome.CIRCULAR) {
                return Witness.circular(order);
            }
            open |= outcome == Saturation.Outcome.OPEN;
        }
        return open ? Verdict.unknown(TOOK_TOO_LONG) : null;
    }

    private @Nullable Verdict missingByPasts(IntFunction<Order> known) {
        boolean open = false;
        int[] firstEdge = new int[on.sessions() + 1];
        int broken = Dependencies.NONE;
        int session = 0;
        while (session < on.sessions() && broken < 0) {
            switch (judge(session)) {
                case NONE -> broken = session;
                case OPEN -> {
                    open = true;
                    before.cut(firstEdge[session]);
                    reads.cut(firstEdge[session]);
                }
                case FITS -> {}
            }
            firstEdge[++session] = before.size();
        }
        int circular = circular(firstEdge, broken < 0 ? session : broken);
        int first = circular < 0 ? broken : circular;
        if (first >= 0) {
            return broken(known.apply(first), first);
        }
        return open ? Verdict.unknown(TOOK_TOO_LONG) : null;
    }

    /**
     * The first session whose edges form a cycle. Usually one order fits the edges of all sessions.
     * Only if there is none, each session is checked by itself.
     */
    private int circular(int[] firstEdge, int sessions) {
        if (ordered(0, firstEdge[sessions])) {
            return Dependencies.NONE;
        }
        for (int session = 0; session < sessions; session++) {
            if (!ordered(firstEdge[session], firstEdge[session + 1])) {
                return session;
            }
        }
        return Dependencies.NONE;
    }

    private Verdict broken(Order order, int session) {
        new Saturation(order, Reads.binding(on, session), false)
                .run(Integer.MAX_VALUE, Integer.MAX_VALUE);
        return Witness.circular(order);
    }

    /** More work than any history of ordinary shape needs. */
    private long budget() {
        return 64L * on.size() + 50_000_000;
    }

    private int[] ranks(int[] sorted) {
        int[] ranks = new int[on.size()];
        for (int i = 0; i < sorted.length; i++) {
            ranks[sorted[i]] = i;
        }
        return ranks;
    }

    /**
     * Finds the past of each operation of a session. Whether the edges found form a cycle is
     * checked later, by {@link #circular}.
     */
    private SearchResult judge(int session) {
        own = on.chains()[session];
        pasts = new int[own.length][];
        judged = new int[own.length][];
        judgedSince = new int[own.length];
        work = 0;
        startPasts();
        boolean changed = true;
        while (changed) {
            changed = false;
            for (int at = 0; at < own.length; at++) {
                if (on.binds(own[at])) {
                    int raised = demand(at);
                    if (raised == IMPOSSIBLE) {
                        return SearchResult.NONE;
                    }
                    changed |= raised > 0;
                }
            }
            if (work > budget()) {
                return SearchResult.OPEN;
            }
        }
        return SearchResult.FITS;
    }

    /** Starts with the past that follows from the changes that the session saw. */
    private void startPasts() {
        int[] past = new int[width];
        for (int at = 0; at < own.length; at++) {
            past = learnt(past, at, on.source(own[at]));
            past = on.isChange(own[at]) ? withPast(past, own[at]) : past;
            pasts[at] = past;
        }
    }

    private int[] learnt(int[] past, int at, int source) {
        if (source < 0 || on.chain(source) == on.chain(own[at]) || clocks.covered(past, source)) {
            return past;
        }
        int[] more = past.clone();
        clocks.learn(more, source);
        return more;
    }

    private int[] withPast(int[] past, int change) {
        int[] more = past;
        int[] before = clocks.vector(change);
        int mine = on.chain(change);
        for (int chain = 0; chain < width; chain++) {
            if (more[chain] < before[chain] && chain != mine) {
                more = more == past ? past.clone() : more;
                more[chain] = before[chain];
            }
        }
        return more;
    }

    /**
     * Puts the changes of the object in a read's past before the change that the read saw.
     *
     * @return how many pasts grew, or {@link #IMPOSSIBLE}
     */
    private int demand(int at) {
        int read = own[at];
        int source = on.source(read);
        if (judged[at] == pasts[at] && (source < 0 || isFirstAfter(judgedSince[at], source))) {
            return 0;
        }
        if (source >= 0 && clocks.before(source, on.chain(read)) > at) {
            return IMPOSSIBLE;
        }
        int since = source < 0 ? 0 : firstAfter(source, at);
        judged[at] = pasts[at];
        judgedSince[at] = since;
        int raised = 0;
        int object = on.object(read);
        int sourceChain = source < 0 ? Dependencies.NONE : on.chain(source);
        int[] settled = source < 0 ? nothing : clocks.vector(source);
        work += writers.end(object) - writers.begin(object);
        for (int slot = writers.begin(object); slot < writers.end(object); slot++) {
            int chain = writers.chain(slot);
            int last =
                    lastInPast(at, slot, chain == sourceChain ? on.place(source) : settled[chain]);
            if (last < 0) {
                continue;
            }
            if (source < 0 || clocks.precedes(source, last) || !raise(since, at, last)) {
                return IMPOSSIBLE;
            }
            before.add(last);
            reads.add(read);
            raised += raisedNow;
        }
        return raised;
    }

    /**
     * The last change of a slot in the past of an operation; {@link Dependencies#NONE} if its place
     * in the chain is at most {@code settled}.
     */
    private int lastInPast(int at, int slot, int settled) {
        int chain = writers.chain(slot);
        int known = chain == on.chain(own[at]) ? at : pasts[at][chain];
        int place = known <= settled ? 0 : writers.placeUpTo(slot, known);
        return place <= settled ? Dependencies.NONE : on.chains()[chain][place - 1];
    }

    /** The first operation of the session that comes after the change, by its index. */
    private int firstAfter(int change, int at) {
        int chain = on.chain(change);
        if (chain == on.chain(own[0])) {
            return on.place(change) - 1;
        }
        return BinarySearch.first(0, at, i -> pasts[i][chain] >= on.place(change));
    }

    /** Whether no earlier operation of the session comes after the change by now. */
    private boolean isFirstAfter(int at, int change) {
        int chain = on.chain(change);
        return at == 0 || chain == on.chain(own[0]) || pasts[at - 1][chain] < on.place(change);
    }

    /**
     * Adds a change and its past to the pasts of some of the session's operations. False if the
     * change comes after one of these.
     */
    private boolean raise(int from, int until, int change) {
        raisedNow = 0;
        int session = on.chain(own[0]);
        boolean mine = on.chain(change) == session;
        int ownBefore = mine ? on.place(change) : clocks.before(change, session);
        if (ownBefore > from) {
            return false;
        }
        int at = from;
        while (at < until && !has(pasts[at], change, mine)) {
            int[] old = pasts[at];
            int[] more = old.clone();
            merge(more, change, mine);
            while (at < until && pasts[at] == old) {
                pasts[at++] = more;
                work++;
            }
            work += width;
            raisedNow++;
        }
        return true;
    }

    private boolean has(int[] past, int change, boolean mine) {
        if (!mine && past[on.chain(change)] < on.place(change)) {
            return false;
        }
        int[] changePast = clocks.vector(change);
        for (int chain = 0; chain < width; chain++) {
            if (past[chain] < changePast[chain]
                    && chain != on.chain(own[0])
                    && chain != on.chain(change)) {
                return false;
            }
        }
        return true;
    }

    private void merge(int[] past, int change, boolean mine) {
        int[] changePast = clocks.vector(change);
        for (int chain = 0; chain < width; chain++) {
            if (past[chain] < changePast[chain]
                    && chain != on.chain(own[0])
                    && chain != on.chain(change)) {
                past[chain] = changePast[chain];
            }
        }
        if (!mine) {
            past[on.chain(change)] = Math.max(past[on.chain(change)], on.place(change));
        }
    }

    /** Whether some order of changes fits these edges. */
    private boolean ordered(int from, int until) {
        boolean fits = true;
        for (int edge = from; edge < until; edge++) {
            fits &= rank[before.get(edge)] < rank[on.source(reads.get(edge))];
        }
        if (fits) {
            return true;
        }
        Order edges = Order.empty(on);
        for (int edge = from; edge < until; edge++) {
            int read = reads.get(edge);
            edges.add(before.get(edge), on.source(read), read);
        }
        int[] sorted = changes.with(edges).sorted();
        if (sorted != null) {
            rank = ranks(sorted);
        }
        return sorted != null;
    }
}
