package dev.anachron.check.order.inference;

import dev.anachron.base.BinarySearch;
import dev.anachron.check.IntList;
import dev.anachron.check.SearchResult;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.order.dependency.ChangesByChain;
import dev.anachron.check.order.dependency.ClientOrder;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.Clocks;
import dev.anachron.check.order.graph.Order;
import dev.anachron.check.order.verdict.ConstrainingReads;
import dev.anachron.check.order.verdict.Witness;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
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
 *
 * <p>An open client has one view for all its connections. Its overlapping operations are first
 * tried in the order of their answers. If that fails, a search tries the other orders.
 */
public final class Views {
    private static final String TOOK_TOO_LONG =
            "Undecided: working out what follows from the reads took too long.";

    private static final int MAX_ROUNDS = 40;
    private static final int MAX_EDGES = 40_000_000;
    /** The operations times chains of all searches together, which bounds their time. */
    private static final long MAX_SEARCH_SIZE = 1_000_000_000;

    /** In place of a number of pasts: the read cannot be right in any view. */
    private static final int IMPOSSIBLE = -1;

    private final Dependencies deps;
    private final Order changes;
    private final Clocks clocks;
    private final ChangesByChain writers;
    private final int chainCount;
    private final int[] emptyPast;
    /** By operation, its place in an order of all changes that fits the edges found so far. */
    private int[] rank;
    /** By place in the session, the past of the operation. */
    private int[][] pasts = {};

    /** The answered operations of the client that is judged, in the order that is tried. */
    private int[] session = {};

    /** By operation of that client, its index in {@link #session}. */
    private final int[] index;

    /**
     * By place in the session, that of the last earlier read of the same object; negative for none.
     */
    private int[] lastRead = {};

    /** The chains of that client's connections, as a list and by chain. */
    private int[] connections = {};

    private final boolean[] isOwn;

    /**
     * By operation, one more than {@link #ownBefore}; 0 until that is asked. Only for an open
     * client.
     */
    private int[] knownBefore = {};

    private long searchSize;
    /** By place in the session, the past of a read when it was last judged. */
    private int[][] judgedPasts = {};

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
        this.deps = changes.dependencies();
        this.changes = changes;
        this.clocks = clocks;
        this.writers = deps.writers();
        this.chainCount = deps.chains().length;
        this.emptyPast = new int[chainCount];
        this.index = new int[deps.size()];
        this.isOwn = new boolean[chainCount];
        this.rank = ranks(sorted);
    }

    /**
     * The verdict if some session has no view, or if this took too long to find out; null if each
     * session has one.
     *
     * @param known the order that a client must see, regardless of its reads
     */
    public @Nullable Verdict missing(IntFunction<Order> known) {
        // Reads that show several changes determine the order so far that pasts are not needed.
        int[] everyClient = IntStream.range(0, deps.clientOrder().clients()).toArray();
        return deps.knowledge().shown()
                ? missingBySaturation(known, everyClient)
                : missingByPasts(known);
    }

    private @Nullable Verdict missingBySaturation(IntFunction<Order> known, int[] clients) {
        Verdict undecided = null;
        for (int client : clients) {
            Verdict missing = deps.clientOrder().isOpen(client) && searchSize > MAX_SEARCH_SIZE
                    ? Verdict.unknown(TOOK_TOO_LONG)
                    : saturated(known.apply(client), client);
            if (missing != null && missing.status() == Status.INVALID) {
                return missing;
            }
            undecided = undecided == null ? missing : undecided;
        }
        return undecided;
    }

    /** Without a cycle there is a view, unless overlapping reads of registers leave a choice. */
    private @Nullable Verdict saturated(Order order, int client) {
        ClientOrder clients = deps.clientOrder();
        int[] binding = ConstrainingReads.binding(deps, client);
        boolean choice = clients.isOpen(client) && binding.length > 0;
        ReadsOfGrowingObjects.around(order, clients.select(client, deps::shows));
        Saturation.Outcome outcome =
                new Saturation(order, binding, choice).run(MAX_ROUNDS, MAX_EDGES);
        if (outcome == Saturation.Outcome.CIRCULAR) {
            return Witness.circular(order);
        } else if (!choice) {
            return outcome == Saturation.Outcome.OPEN ? Verdict.unknown(TOOK_TOO_LONG) : null;
        }
        searchSize += (long) deps.size() * chainCount;
        InterleavingSearch search =
                new InterleavingSearch(order, i -> clients.isAnswerOf(client, i));
        return switch (search.run(InterleavingSearch.budget(deps, InterleavingSearch.STEPS))) {
            case FITS -> null;
            case OPEN -> Verdict.unknown(TOOK_TOO_LONG);
            case NONE ->
                Verdict.invalid(
                        "No order of the changes gives all that "
                                + deps.operation(binding[0]).client().owner() + " read.",
                        Witness.evidence(deps, deps.select(order::within)));
        };
    }

    private @Nullable Verdict missingByPasts(IntFunction<Order> known) {
        ClientOrder clients = deps.clientOrder();
        boolean undecided = false;
        int[] firstEdge = new int[clients.clients() + 1];
        IntList doubted = new IntList();
        int broken = Dependencies.NONE;
        int judgedClients = 0;
        while (judgedClients < clients.clients() && broken < 0) {
            int client = judgedClients++;
            SearchResult result = judge(client);
            if (result != SearchResult.FITS) {
                before.cut(firstEdge[client]);
                reads.cut(firstEdge[client]);
                if (clients.isOpen(client)) {
                    doubted.add(client);
                } else if (result == SearchResult.NONE) {
                    broken = client;
                } else {
                    undecided = true;
                }
            }
            firstEdge[judgedClients] = before.size();
        }
        // Usually one order fits the edges of all clients. If not, each is checked by itself.
        boolean together = fitsOneOrder(0, before.size());
        for (int client = 0; !together && client < judgedClients; client++) {
            if (!fitsOneOrder(firstEdge[client], firstEdge[client + 1])) {
                if (!clients.isOpen(client)) {
                    return broken(known.apply(client), client);
                }
                doubted.add(client);
            }
        }
        if (broken >= 0) {
            return broken(known.apply(broken), broken);
        }
        Verdict missing = missingBySaturation(known, doubted.toArray());
        return missing == null && undecided ? Verdict.unknown(TOOK_TOO_LONG) : missing;
    }

    private Verdict broken(Order order, int client) {
        new Saturation(order, ConstrainingReads.binding(deps, client), false)
                .run(Integer.MAX_VALUE, Integer.MAX_VALUE);
        return Witness.circular(order);
    }

    /** More work than any history of ordinary shape needs. */
    private long budget() {
        return 64L * deps.size() + 50_000_000;
    }

    private int[] ranks(int[] sorted) {
        int[] ranks = new int[deps.size()];
        for (int i = 0; i < sorted.length; i++) {
            if (sorted[i] < ranks.length) {
                ranks[sorted[i]] = i;
            }
        }
        return ranks;
    }

    /**
     * Finds the past of each operation of a session. Whether the edges found form a cycle is
     * checked later, by {@link #fitsOneOrder}.
     */
    private SearchResult judge(int client) {
        lineUp(client);
        for (int at = 0; at < session.length; at++) {
            if (ownBefore(session[at]) > at) {
                return SearchResult.NONE;
            }
        }
        pasts = new int[session.length][];
        judgedPasts = new int[session.length][];
        judgedSince = new int[session.length];
        work = 0;
        startPasts();
        boolean changed = true;
        while (changed) {
            changed = false;
            for (int at = 0; at < session.length; at++) {
                if (deps.binds(session[at])) {
                    int raised = applyRead(at);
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

    /**
     * Puts a client's operations in the order of their answers, but an own change before the read
     * that saw it.
     */
    private void lineUp(int client) {
        ClientOrder clients = deps.clientOrder();
        int[] answers = clients.answers(client);
        for (int chain : connections) {
            isOwn[chain] = false;
        }
        connections = Arrays.stream(answers)
                .filter(operation -> deps.place(operation) == 1)
                .map(deps::chain)
                .toArray();
        for (int chain : connections) {
            isOwn[chain] = true;
        }
        knownBefore = new int[connections.length > 1 ? deps.size() : 0];
        for (int answer : answers) {
            index[answer] = Dependencies.NONE;
        }
        session = new int[answers.length];
        int placed = 0;
        for (int answer : answers) {
            int source = deps.source(answer);
            if (source >= 0
                    && isOwn[deps.chain(source)]
                    && index[source] < 0
                    && !clients.precedes(answer, source)) {
                index[source] = placed;
                session[placed++] = source;
            }
            if (index[answer] < 0) {
                index[answer] = placed;
                session[placed++] = answer;
            }
        }
    }

    /**
     * How many operations at the start of {@link #session} it takes to include all of them that
     * precede this operation.
     */
    private int ownBefore(int operation) {
        if (knownBefore.length > 0 && knownBefore[operation] > 0) {
            return knownBefore[operation] - 1;
        }
        int length = 0;
        for (int chain : connections) {
            int place = clocks.before(operation, chain);
            length = place == 0
                    ? length
                    : Math.max(length, index[deps.chains()[chain][place - 1]] + 1);
        }
        if (knownBefore.length > 0) {
            knownBefore[operation] = length + 1;
        }
        return length;
    }

    /** As {@link #ownBefore}, but with the change itself. */
    private int ownUpTo(int change) {
        return isOwn[deps.chain(change)] ? index[change] + 1 : ownBefore(change);
    }

    /** Starts with the past that follows from the changes that the session saw. */
    private void startPasts() {
        int[] past = new int[chainCount];
        Map<Integer, Integer> byObject = new LinkedHashMap<>();
        lastRead = new int[session.length];
        for (int at = 0; at < session.length; at++) {
            Integer last =
                    deps.binds(session[at]) ? byObject.put(deps.object(session[at]), at) : null;
            lastRead[at] = last == null ? Dependencies.NONE : last;
            past = learnt(past, deps.source(session[at]));
            past = deps.isChange(session[at]) ? withPast(past, session[at]) : past;
            pasts[at] = past;
        }
    }

    private int[] learnt(int[] past, int source) {
        if (source < 0 || isOwn[deps.chain(source)] || clocks.covered(past, source)) {
            return past;
        }
        int[] more = past.clone();
        clocks.learn(more, source);
        return more;
    }

    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    private int[] withPast(int[] past, int change) {
        int[] more = past;
        int[] before = clocks.vector(change);
        for (int chain = 0; chain < chainCount; chain++) {
            if (more[chain] < before[chain] && !isOwn[chain]) {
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
    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    private int applyRead(int at) {
        int read = session[at];
        int source = deps.source(read);
        if (judgedPasts[at] == pasts[at] && (source < 0 || isFirstAfter(judgedSince[at], source))) {
            return 0;
        }
        if (source >= 0 && ownUpTo(source) > at) {
            return IMPOSSIBLE;
        }
        int since = source < 0 ? 0 : firstAfter(source, at);
        judgedPasts[at] = pasts[at];
        judgedSince[at] = since;
        int raised = 0;
        int object = deps.object(read);
        int sourceChain = source < 0 ? Dependencies.NONE : deps.chain(source);
        int[] settled = source < 0 ? emptyPast : clocks.vector(source);
        work += writers.end(object) - writers.begin(object);
        for (int slot = writers.begin(object); slot < writers.end(object); slot++) {
            int chain = writers.chain(slot);
            int last = lastInPast(
                    at, slot, chain == sourceChain ? deps.place(source) : settled[chain]);
            if (last < 0 || wasOverwritten(last, lastRead[at])) {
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
     * Whether an earlier read already puts a change before the one that it saw, which needs no
     * second edge.
     */
    private boolean wasOverwritten(int change, int at) {
        int chain = deps.chain(change);
        return at >= 0
                && change != deps.source(session[at])
                && (isOwn[chain] ? index[change] < at : pasts[at][chain] >= deps.place(change));
    }

    /**
     * The last change of a slot in the past of an operation; {@link Dependencies#NONE} if its place
     * in the chain is at most {@code settled}.
     */
    private int lastInPast(int at, int slot, int settled) {
        int chain = writers.chain(slot);
        int known = isOwn[chain] ? ownPlace(chain, at) : pasts[at][chain];
        int place = known <= settled ? 0 : writers.placeUpTo(slot, known);
        return place <= settled ? Dependencies.NONE : deps.chains()[chain][place - 1];
    }

    /** How many operations of an own chain come before an index of {@link #session}. */
    private int ownPlace(int chain, int at) {
        int[] all = deps.chains()[chain];
        return connections.length == 1
                ? at
                : BinarySearch.first(0, all.length, i -> index[all[i]] >= at);
    }

    /** The first operation of the session that comes after the change, by its index. */
    private int firstAfter(int change, int at) {
        int chain = deps.chain(change);
        if (isOwn[chain]) {
            return index[change];
        }
        return BinarySearch.first(0, at, i -> pasts[i][chain] >= deps.place(change));
    }

    /** Whether no earlier operation of the session comes after the change by now. */
    private boolean isFirstAfter(int at, int change) {
        int chain = deps.chain(change);
        return at == 0 || isOwn[chain] || pasts[at - 1][chain] < deps.place(change);
    }

    /**
     * Adds a change and its past to the pasts of some of the session's operations. False if the
     * change comes after one of these.
     */
    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    private boolean raise(int from, int until, int change) {
        raisedNow = 0;
        boolean isOwnChange = isOwn[deps.chain(change)];
        if (ownUpTo(change) > from) {
            return false;
        }
        int at = from;
        while (at < until && !has(pasts[at], change, isOwnChange)) {
            int[] old = pasts[at];
            int[] more = old.clone();
            merge(more, change, isOwnChange);
            while (at < until && pasts[at] == old) {
                pasts[at++] = more;
                work++;
            }
            work += chainCount;
            raisedNow++;
        }
        return true;
    }

    private boolean has(int[] past, int change, boolean isOwnChange) {
        if (!isOwnChange && past[deps.chain(change)] < deps.place(change)) {
            return false;
        }
        int[] changePast = clocks.vector(change);
        for (int chain = 0; chain < chainCount; chain++) {
            if (past[chain] < changePast[chain] && !isOwn[chain] && chain != deps.chain(change)) {
                return false;
            }
        }
        return true;
    }

    private void merge(int[] past, int change, boolean isOwnChange) {
        int[] changePast = clocks.vector(change);
        for (int chain = 0; chain < chainCount; chain++) {
            if (past[chain] < changePast[chain] && !isOwn[chain] && chain != deps.chain(change)) {
                past[chain] = changePast[chain];
            }
        }
        if (!isOwnChange) {
            past[deps.chain(change)] = Math.max(past[deps.chain(change)], deps.place(change));
        }
    }

    /** Whether some order of changes fits these edges. */
    private boolean fitsOneOrder(int from, int until) {
        boolean fits = true;
        for (int edge = from; edge < until; edge++) {
            fits &= rank[before.get(edge)] < rank[deps.source(reads.get(edge))];
        }
        if (fits) {
            return true;
        }
        Order edges = Order.empty(deps);
        for (int edge = from; edge < until; edge++) {
            int read = reads.get(edge);
            edges.add(before.get(edge), deps.source(read), read);
        }
        int[] sorted = changes.with(edges).sorted();
        if (sorted != null) {
            rank = ranks(sorted);
        }
        return sorted != null;
    }
}
