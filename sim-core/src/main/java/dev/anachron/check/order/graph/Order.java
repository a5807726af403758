package dev.anachron.check.order.graph;

import dev.anachron.check.IntList;
import dev.anachron.check.order.dependency.ClientOrder;
import dev.anachron.check.order.dependency.Dependencies;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A partial order of operations: the order of each session, and edges that are added one by one. An
 * edge may have a reason: the read whose answer would be wrong if the edge were reversed.
 *
 * <p>The nodes of the graph are the operations, and then the junctions of {@link ClientOrder}.
 */
public final class Order {
    /**
     * The reason of an edge that needs none: one operation saw the other, or the store applied them
     * in this order.
     */
    public static final int GIVEN = -1;

    /** The reason of an edge that follows from a client's own order. */
    static final int OWN = -2;

    private final Dependencies deps;
    /** By operation, whether it belongs to this order. */
    private final boolean[] within;

    private final int[] previous;
    private final int[] next;
    private boolean sessions;
    private int junctions;
    private final IntList from = new IntList();
    private final IntList to = new IntList();
    private final IntList reasons = new IntList();

    private Order(Dependencies deps, boolean[] within, boolean sessions) {
        this.deps = deps;
        this.within = within;
        this.sessions = sessions;
        this.previous = new int[deps.size()];
        this.next = new int[deps.size()];
        Arrays.fill(previous, Dependencies.NONE);
        Arrays.fill(next, Dependencies.NONE);
        if (sessions) {
            for (int[] chain : deps.chains()) {
                link(chain);
            }
            deps.clientOrder().linkOpen(ownEdges(), this::within);
        }
    }

    private void link(int[] chain) {
        if (chain.length == 0) {
            return;
        }
        int start = deps.lastUpTo(deps.after(chain[0]), this::within);
        int last = Dependencies.NONE;
        for (int operation : chain) {
            if (within[operation]) {
                previous[operation] = last;
                if (last >= 0) {
                    next[last] = operation;
                } else if (start >= 0) {
                    add(start, operation, GIVEN);
                }
                last = operation;
            }
        }
    }

    /** This order as a graph to which edges of a client's own order are added. */
    public ClientOrder.Graph ownEdges() {
        return new ClientOrder.Graph() {
            @Override
            public int junction() {
                return Order.this.junction();
            }

            @Override
            public void add(int before, int after) {
                Order.this.add(before, after, OWN);
            }
        };
    }

    /** All operations, each session in order. */
    public static Order ofSessions(Dependencies deps) {
        return new Order(deps, everything(deps.size()), true);
    }

    /**
     * All operations, each after the previous one of its session and after the change that it saw.
     */
    public static Order causal(Dependencies deps) {
        Order order = ofSessions(deps);
        for (int i = 0; i < deps.size(); i++) {
            if (deps.source(i) >= 0) {
                order.add(deps.source(i), i, GIVEN);
            }
        }
        return order.withShown();
    }

    /**
     * Adds an edge from each change to the reads that show it among others, as reads of lists and
     * sets do. The order must include the order of each session.
     */
    public Order withShown() {
        for (int session = 0; session < deps.sessions() && deps.knowledge().shown(); session++) {
            addShown(deps.chains()[session]);
        }
        return this;
    }

    public static boolean[] everything(int size) {
        boolean[] all = new boolean[size];
        Arrays.fill(all, true);
        return all;
    }

    /**
     * The view of one client: its own operations and the changes of all others, each session in
     * order.
     */
    public static Order ofView(Dependencies deps, int client) {
        int[] ofClient = deps.clientOrder().select(client, _ -> true);
        boolean[] within = deps.change.clone();
        for (int operation : ofClient) {
            within[operation] = true;
        }
        Order order = new Order(deps, within, true);
        for (int operation : ofClient) {
            if (deps.source(operation) >= 0) {
                order.add(deps.source(operation), operation, GIVEN);
            }
        }
        for (int operation : ofClient) {
            if (deps.knowledge().shown() && deps.place(operation) == 1) {
                order.addShown(deps.chains()[deps.chain(operation)]);
            }
        }
        return order;
    }

    /**
     * Adds an edge from each change to the first read that shows it. Later reads of the chain
     * need none, since they come after the first.
     */
    private void addShown(int[] chain) {
        boolean[] sortedCount = new boolean[deps.size()];
        for (int read : chain) {
            for (int change : deps.shown(read)) {
                if (!sortedCount[change]) {
                    sortedCount[change] = true;
                    add(change, read, GIVEN);
                }
            }
        }
    }

    /** All changes, each session in order. */
    public static Order ofChanges(Dependencies deps) {
        return new Order(deps, deps.change, true);
    }

    /** All operations, without any order yet. */
    public static Order empty(Dependencies deps) {
        return new Order(deps, everything(deps.size()), false);
    }

    /** Adds the order in which the store applied the changes of each object, if it is known. */
    public Order withStore() {
        return withStore(_ -> true);
    }

    /**
     * Adds the store's order of the changes of counters, lists and sets: a read of these returns
     * the result of all changes before it, not only of the last one.
     */
    public Order withSums() {
        return withStore(object -> !deps.isRegister(object));
    }

    private Order withStore(IntPredicate objects) {
        for (int i = 0; i < deps.storeBefore.length; i++) {
            if (objects.test(deps.object(deps.storeBefore[i]))) {
                add(deps.storeBefore[i], deps.storeAfter[i], GIVEN);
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
        for (int change = 0; change < deps.size(); change++) {
            if (deps.previousChange(change) >= 0 && objects.test(deps.object(change))) {
                add(deps.previousChange(change), change, OWN);
            }
        }
        IntPredicate changes = i -> deps.isChange(i) && objects.test(deps.object(i));
        deps.clientOrder().linkOpen(ownEdges(), deps::object, changes, changes);
        return this;
    }

    /**
     * Puts what an open client has read before its later operations. A conditional change counts as
     * a read of the change that it found.
     */
    public Order withReadsOfOpenClients() {
        deps.clientOrder().linkOpen(ownEdges(), _ -> 0, i -> !deps.isChange(i), _ -> true);
        for (int client = 0; client < deps.clientOrder().clients(); client++) {
            if (deps.clientOrder().isOpen(client)) {
                linkFoundChanges(deps.clientOrder().steps(client));
            }
        }
        return this;
    }

    /**
     * Puts the change that a conditional change found before the client's later operations. A step
     * {@code ~i} is the answer of i.
     */
    private void linkFoundChanges(int[] steps) {
        int latest = Dependencies.NONE;
        for (int step : steps) {
            if (step >= 0 && latest >= 0) {
                add(latest, step, OWN);
            } else if (step < 0 && deps.isChange(~step) && deps.source(~step) >= 0) {
                int junction = junction();
                add(deps.source(~step), junction, ~step);
                if (latest >= 0) {
                    add(latest, junction, OWN);
                }
                latest = junction;
            }
        }
    }

    /** This order as one of all operations, so that edges to the others can be added. */
    public Order amongAll() {
        Order all = empty(deps);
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
        return with(new Order(deps, within, false));
    }

    /** This order and the edges of another one over the same operations. */
    public Order with(Order other) {
        Order both = new Order(deps, within, false);
        both.sessions = sessions;
        System.arraycopy(previous, 0, both.previous, 0, previous.length);
        System.arraycopy(next, 0, both.next, 0, next.length);
        both.addAll(this);
        both.addAll(other);
        return both;
    }

    private void addAll(Order other) {
        for (int edge = 0; edge < other.edges(); edge++) {
            add(shifted(other.from(edge)), shifted(other.to(edge)), other.why(edge));
        }
        junctions += other.junctions;
    }

    /**
     * The number that a node of another order gets in this one: its junctions come after those of
     * this order.
     */
    private int shifted(int node) {
        return isJunction(node) ? node + junctions : node;
    }

    /** A new node that is no operation. */
    public int junction() {
        return deps.size() + junctions++;
    }

    public boolean isJunction(int node) {
        return node >= deps.size();
    }

    /** The number of operations and junctions. */
    public int size() {
        return deps.size() + junctions;
    }

    public void add(int before, int after, int reason) {
        from.add(before);
        to.add(after);
        reasons.add(reason);
    }

    /** Adds an edge from each of these operations to the next. */
    public void addPath(int[] operations, int reason) {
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
        return reasons.get(edge);
    }

    public Dependencies dependencies() {
        return deps;
    }

    public boolean within(int node) {
        return isJunction(node) || within[node];
    }

    /** Whether an operation comes before the later ones of its client. */
    public boolean keepsSession(int operation) {
        return sessions && within[operation];
    }

    /**
     * The previous operation of its session in this order; {@link Dependencies#NONE} for the first.
     */
    public int previous(int node) {
        return isJunction(node) ? Dependencies.NONE : previous[node];
    }

    public int next(int node) {
        return isJunction(node) ? Dependencies.NONE : next[node];
    }

    public Incidence byEnd() {
        return new Incidence(size(), to);
    }

    public Incidence byStart() {
        return new Incidence(size(), from);
    }

    /** The operations and junctions in a topological order; null if there is a cycle. */
    public int @Nullable [] sorted() {
        if (junctions == 0) {
            return sorted(within, next, from, to);
        }
        boolean[] members = Arrays.copyOf(within, size());
        int[] successors = Arrays.copyOf(next, size());
        Arrays.fill(members, deps.size(), size(), true);
        Arrays.fill(successors, deps.size(), size(), Dependencies.NONE);
        return sorted(members, successors, from, to);
    }

    /**
     * Sorts the operations {@code within} by their successors in a session and by further edges.
     */
    public static int @Nullable [] sorted(boolean[] within, int[] next, IntList from, IntList to) {
        int size = within.length;
        Incidence out = new Incidence(size, from);
        int[] waitingFor = new int[size];
        int members = 0;
        for (int i = 0; i < size; i++) {
            members += within[i] ? 1 : 0;
            if (next[i] >= 0) {
                waitingFor[next[i]]++;
            }
        }
        for (int edge = 0; edge < to.size(); edge++) {
            waitingFor[to.get(edge)]++;
        }
        int[] sorted = new int[members];
        int sortedCount = 0;
        for (int i = 0; i < size; i++) {
            if (within[i] && waitingFor[i] == 0) {
                sorted[sortedCount++] = i;
            }
        }
        for (int done = 0; done < sortedCount; done++) {
            int now = sorted[done];
            if (next[now] >= 0 && --waitingFor[next[now]] == 0) {
                sorted[sortedCount++] = next[now];
            }
            for (int at = out.begin(now); at < out.end(now); at++) {
                int later = to.get(out.edge(at));
                if (--waitingFor[later] == 0) {
                    sorted[sortedCount++] = later;
                }
            }
        }
        return sortedCount == members ? sorted : null;
    }
}
