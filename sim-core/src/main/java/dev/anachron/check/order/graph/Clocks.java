package dev.anachron.check.order.graph;

import dev.anachron.check.order.dependency.Dependencies;

/**
 * Tells quickly whether one operation precedes another in an {@link Order}, by a vector clock for
 * each operation (Fidge 1988, Mattern 1989). A clock holds, for each chain (the operations of one
 * connection), the place of its last operation that came before this one. An operation that learnt
 * nothing new shares the clock of the one before it in its session.
 */
public final class Clocks {
    /** The numbers in all vectors together, which take two gigabytes. */
    private static final long NUMBERS_AT_MOST = 500_000_000;

    private final Dependencies deps;
    private final int[][] vectors;

    private Clocks(Order order) {
        this.deps = order.dependencies();
        this.vectors = new int[order.size()][];
    }

    /** Whether the clocks might need more memory than there usually is. */
    public static boolean tooLarge(Dependencies deps) {
        return (long) deps.size() * deps.chains().length > NUMBERS_AT_MOST;
    }

    /**
     * The clocks of an order without a cycle.
     *
     * @param sorted the operations of the order, topologically sorted
     */
    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    public static Clocks of(Order order, int[] sorted) {
        Clocks clocks = new Clocks(order);
        int[] nothing = new int[clocks.deps.chains().length];
        Incidence incoming = order.byEnd();
        for (int node : sorted) {
            int last = order.previous(node);
            int[] shared = last >= 0 ? clocks.vectors[last] : nothing;
            int[] vector = shared;
            for (int at = incoming.begin(node); at < incoming.end(node); at++) {
                int before = order.from(incoming.edge(at));
                if (order.isJunction(before) && includes(clocks.vectors[before], vector)) {
                    shared = clocks.vectors[before];
                    vector = shared;
                } else if (order.isJunction(before) || !clocks.clockHas(vector, before, node)) {
                    vector = vector == shared ? shared.clone() : vector;
                    clocks.learn(vector, before);
                }
            }
            clocks.vectors[node] = vector;
        }
        return clocks;
    }

    private boolean clockHas(int[] vector, int before, int node) {
        int chain = deps.chain(before);
        return (node < deps.size() && chain == deps.chain(node))
                ? deps.place(before) < deps.place(node)
                : vector[chain] >= deps.place(before);
    }

    /** Merges an operation, and everything that came before it, into a clock. */
    public void learn(int[] vector, int before) {
        int[] other = vectors[before];
        for (int chain = 0; chain < vector.length; chain++) {
            vector[chain] = Math.max(vector[chain], other[chain]);
        }
        if (before < deps.size()) {
            int ofBefore = deps.chain(before);
            vector[ofBefore] = Math.max(vector[ofBefore], deps.place(before));
        }
    }

    /** The clock of an operation. Its entry for the operation's own chain has no meaning. */
    public int[] vector(int operation) {
        return vectors[operation];
    }

    /** The place of the last operation in a chain that came before this one; 0 if there is none. */
    public int before(int operation, int chain) {
        return chain == deps.chain(operation)
                ? deps.place(operation) - 1
                : vectors[operation][chain];
    }

    public boolean precedes(int first, int second) {
        return before(second, deps.chain(first)) >= deps.place(first);
    }

    /** Whether a clock includes an operation and everything that came before it. */
    public boolean covered(int[] vector, int operation) {
        return vector[deps.chain(operation)] >= deps.place(operation)
                && includes(vector, vectors[operation]);
    }

    private static boolean includes(int[] vector, int[] other) {
        for (int chain = 0; chain < vector.length; chain++) {
            if (vector[chain] < other[chain]) {
                return false;
            }
        }
        return true;
    }
}
