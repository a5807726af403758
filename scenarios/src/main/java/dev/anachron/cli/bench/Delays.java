package dev.anachron.cli.bench;

import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;

/**
 * Random delays for benchmarks of event queues, drawn in advance, so that all queues get the same
 * ones and none spends time on random numbers. They are exponential with a mean of one second, in
 * whole nanoseconds, which a {@code double} can hold exactly. A queue filled with them is in its
 * steady state from the start, since the rest of an exponential delay is exponential, too.
 */
public final class Delays {
    private static final int SIZE = 1 << 16;

    private final RandomStream random = RandomStream.root(1).child("delays");
    private final long[] nanos = new long[SIZE];
    private int next;

    public Delays() {
        for (int i = 0; i < SIZE; i++) {
            nanos[i] = draw();
        }
    }

    /**
     * A new delay for filling a queue, since a million from the table would have many equal ones.
     */
    public long draw() {
        return 1 + (long) random.exponential((double) SimTime.SECOND);
    }

    /** The next delay of the table, which is repeated. */
    public long next() {
        return nanos[next++ & (SIZE - 1)];
    }
}
