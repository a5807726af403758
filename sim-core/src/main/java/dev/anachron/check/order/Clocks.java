package dev.anachron.check.order;

/**
 * A vector clock for each operation (Fidge 1988, Mattern 1989): for each chain, the place of its
 * last operation that came before this one. An operation that learnt nothing new shares the clock
 * of the one before it in its session.
 */
public final class Clocks {
    /** The numbers in all vectors together, which take two gigabytes. */
    private static final long NUMBERS_AT_MOST = 500_000_000;

    private final Dependencies on;
    private final int[][] vectors;

    private Clocks(Order order) {
        this.on = order.dependencies();
        this.vectors = new int[order.size()][];
    }

    /** Whether the clocks might need more memory than there usually is. */
    public static boolean tooLarge(Dependencies on) {
        return (long) on.size() * on.chains().length > NUMBERS_AT_MOST;
    }

    /**
     * The clocks of an order without a cycle.
     *
     * @param sorted the operations of the order, topologically sorted
     */
    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    public static Clocks of(Order order, int[] sorted) {
        Clocks clocks = new Clocks(order);
        int[] nothing = new int[clocks.on.chains().length];
        Incidence in = order.byEnd();
        for (int now : sorted) {
            int last = order.previous(now);
            int[] shared = last >= 0 ? clocks.vectors[last] : nothing;
            int[] vector = shared;
            for (int at = in.begin(now); at < in.end(now); at++) {
                int before = order.from(in.edge(at));
                if (order.isJunction(before) && includes(clocks.vectors[before], vector)) {
                    shared = clocks.vectors[before];
                    vector = shared;
                } else if (order.isJunction(before) || !clocks.holds(vector, before, now)) {
                    vector = vector == shared ? shared.clone() : vector;
                    clocks.learn(vector, before);
                }
            }
            clocks.vectors[now] = vector;
        }
        return clocks;
    }

    private boolean holds(int[] vector, int before, int now) {
        int chain = on.chain(before);
        return (now < on.size() && chain == on.chain(now))
                ? on.place(before) < on.place(now)
                : vector[chain] >= on.place(before);
    }

    /** Merges an operation, and everything that came before it, into a clock. */
    public void learn(int[] vector, int before) {
        int[] other = vectors[before];
        for (int chain = 0; chain < vector.length; chain++) {
            vector[chain] = Math.max(vector[chain], other[chain]);
        }
        if (before < on.size()) {
            int ofBefore = on.chain(before);
            vector[ofBefore] = Math.max(vector[ofBefore], on.place(before));
        }
    }

    /** The clock of an operation. Its entry for the operation's own chain has no meaning. */
    int[] vector(int operation) {
        return vectors[operation];
    }

    /** The place of the last operation in a chain that came before this one; 0 if there is none. */
    public int before(int operation, int chain) {
        return chain == on.chain(operation) ? on.place(operation) - 1 : vectors[operation][chain];
    }

    public boolean precedes(int first, int second) {
        return before(second, on.chain(first)) >= on.place(first);
    }

    /** Whether a clock includes an operation and everything that came before it. */
    public boolean covered(int[] vector, int operation) {
        return vector[on.chain(operation)] >= on.place(operation)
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
