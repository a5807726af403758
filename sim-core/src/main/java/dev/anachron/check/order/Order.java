package dev.anachron.check.order;

import java.util.Arrays;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A partial order of operations: the order of each session, and edges that are added one by one. An
 * edge may have a reason: the read whose answer would be wrong if the edge were reversed.
 */
public final class Order {
    /**
     * The reason of an edge that needs none: one operation saw the other, or the store applied them
     * in this order.
     */
    public static final int GIVEN = -1;

    /** The reason of an edge between two consecutive changes of one object by one client. */
    static final int OWN = -2;

    private final Dependencies on;
    private final boolean[] within;
    private final int[] previous;
    private final int[] next;
    private boolean sessions;
    private final IntList from = new IntList();
    private final IntList to = new IntList();
    private final IntList why = new IntList();

    private Order(Dependencies on, boolean[] within, boolean sessions) {
        this.on = on;
        this.within = within;
        this.sessions = sessions;
        this.previous = new int[on.size()];
        this.next = new int[on.size()];
        Arrays.fill(previous, Dependencies.NONE);
        Arrays.fill(next, Dependencies.NONE);
        if (sessions) {
            for (int[] chain : on.chains()) {
                link(chain);
            }
        }
    }

    private void link(int[] chain) {
        if (chain.length == 0) {
            return;
        }
        int last = on.lastUpTo(on.after(chain[0]), this::within);
        if (last >= 0 && within[chain[0]]) {
            add(last, chain[0], GIVEN);
        }
        last = Dependencies.NONE;
        for (int operation : chain) {
            if (within[operation]) {
                previous[operation] = last;
                if (last >= 0) {
                    next[last] = operation;
                }
                last = operation;
            }
        }
    }

    /**
     * All operations, each after the previous one of its session and after the change that it saw.
     */
    public static Order causal(Dependencies on) {
        Order order = new Order(on, everything(on.size()), true);
        for (int i = 0; i < on.size(); i++) {
            if (on.source(i) >= 0) {
                order.add(on.source(i), i, GIVEN);
            }
        }
        return order.withShown();
    }

    /**
     * Adds an edge from each change to the reads that show it among others, as reads of lists and
     * sets do. The order must include the order of each session.
     */
    public Order withShown() {
        for (int session = 0; session < on.sessions() && on.knowledge().shown(); session++) {
            addShown(session);
        }
        return this;
    }

    static boolean[] everything(int size) {
        boolean[] all = new boolean[size];
        Arrays.fill(all, true);
        return all;
    }

    /**
     * The view of one session: its own operations and the changes of all others, each session in
     * order.
     */
    public static Order ofView(Dependencies on, int session) {
        boolean[] within = on.change.clone();
        for (int own : on.chains()[session]) {
            within[own] = true;
        }
        Order order = new Order(on, within, true);
        order.addSources(session);
        return order;
    }

    private void addSources(int session) {
        for (int own : on.chains()[session]) {
            if (on.source(own) >= 0) {
                add(on.source(own), own, GIVEN);
            }
        }
        addShown(session);
    }

    /**
     * Adds an edge from each change to the first read that shows it. Later reads of the session
     * need none, since they come after the first.
     */
    private void addShown(int session) {
        boolean[] known = new boolean[on.knowledge().shown() ? on.size() : 0];
        for (int own : on.chains()[session]) {
            for (int change : on.shown(own)) {
                if (!known[change]) {
                    known[change] = true;
                    add(change, own, GIVEN);
                }
            }
        }
    }

    /** All changes, each session in order. */
    public static Order ofChanges(Dependencies on) {
        return new Order(on, on.change, true);
    }

    /** All operations, without any order yet. */
    public static Order empty(Dependencies on) {
        return new Order(on, everything(on.size()), false);
    }

    /** Adds the order in which the store applied the changes of each object, if it is known. */
    public Order withStore() {
        for (int i = 0; i < on.storeBefore.length; i++) {
            add(on.storeBefore[i], on.storeAfter[i], GIVEN);
        }
        return this;
    }

    /**
     * Adds the store's order of the changes of counters, lists and sets: a read of these returns the
     * result of all changes before it, not only of the last one.
     */
    public Order withSums() {
        for (int i = 0; i < on.storeBefore.length; i++) {
            if (!on.isRegister(on.object(on.storeBefore[i]))) {
                add(on.storeBefore[i], on.storeAfter[i], GIVEN);
            }
        }
        return this;
    }

    /**
     * Adds the order in which each client changed each object, but no order between different
     * objects.
     */
    public Order withObjects() {
        return withObjects(object -> true);
    }

    /** Adds the order in which each client changed each of some objects. */
    public Order withObjects(IntPredicate objects) {
        for (int change = 0; change < on.size(); change++) {
            if (on.previousChange(change) >= 0 && objects.test(on.object(change))) {
                add(on.previousChange(change), change, OWN);
            }
        }
        return this;
    }

    /** This order as one of all operations, so that edges to the others can be added. */
    Order amongAll() {
        Order all = empty(on);
        all.addAll(this);
        for (int operation = 0; operation < previous.length; operation++) {
            if (previous[operation] >= 0) {
                all.add(previous[operation], operation, GIVEN);
            }
        }
        return all;
    }

    /** A copy to which edges can be added. */
    public Order copy() {
        return with(new Order(on, within, false));
    }

    /** This order and the edges of another one over the same operations. */
    public Order with(Order other) {
        Order both = new Order(on, within, false);
        both.sessions = sessions;
        System.arraycopy(previous, 0, both.previous, 0, previous.length);
        System.arraycopy(next, 0, both.next, 0, next.length);
        both.addAll(this);
        both.addAll(other);
        return both;
    }

    private void addAll(Order other) {
        for (int edge = 0; edge < other.edges(); edge++) {
            add(other.from(edge), other.to(edge), other.why(edge));
        }
    }

    public void add(int before, int after, int reason) {
        from.add(before);
        to.add(after);
        why.add(reason);
    }

    /** Adds an edge from each of these operations to the next. */
    void addPath(int[] operations, int reason) {
        for (int i = 1; i < operations.length; i++) {
            add(operations[i - 1], operations[i], reason);
        }
    }

    public int edges() {
        return from.size();
    }

    public int from(int edge) {
        return from.get(edge);
    }

    public int to(int edge) {
        return to.get(edge);
    }

    public int why(int edge) {
        return why.get(edge);
    }

    public Dependencies dependencies() {
        return on;
    }

    boolean within(int operation) {
        return within[operation];
    }

    /** Whether an operation comes before the later ones of its client. */
    boolean keepsSession(int operation) {
        return sessions && within[operation];
    }

    /**
     * The previous operation of its session in this order; {@link Dependencies#NONE} for the first.
     */
    int previous(int operation) {
        return previous[operation];
    }

    int next(int operation) {
        return next[operation];
    }

    Incidence byEnd() {
        return new Incidence(on.size(), to);
    }

    public Incidence byStart() {
        return new Incidence(on.size(), from);
    }

    /** The operations in a topological order; null if there is a cycle. */
    public int @Nullable [] sorted() {
        return sorted(within, next, from, to);
    }

    /** Sorts the operations {@code within} by their successors in a session and by further edges. */
    static int @Nullable [] sorted(boolean[] within, int[] next, IntList from, IntList to) {
        int size = within.length;
        Incidence out = new Incidence(size, from);
        int[] open = new int[size];
        int members = 0;
        for (int i = 0; i < size; i++) {
            members += within[i] ? 1 : 0;
            if (next[i] >= 0) {
                open[next[i]]++;
            }
        }
        for (int edge = 0; edge < to.size(); edge++) {
            open[to.get(edge)]++;
        }
        int[] sorted = new int[members];
        int known = 0;
        for (int i = 0; i < size; i++) {
            if (within[i] && open[i] == 0) {
                sorted[known++] = i;
            }
        }
        for (int done = 0; done < known; done++) {
            int now = sorted[done];
            if (next[now] >= 0 && --open[next[now]] == 0) {
                sorted[known++] = next[now];
            }
            for (int at = out.begin(now); at < out.end(now); at++) {
                int later = to.get(out.edge(at));
                if (--open[later] == 0) {
                    sorted[known++] = later;
                }
            }
        }
        return known == members ? sorted : null;
    }
}
