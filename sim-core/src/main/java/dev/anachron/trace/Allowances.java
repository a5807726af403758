package dev.anachron.trace;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * For each operation of a run, the time that the network and the disks normally need for its
 * answer.
 */
public final class Allowances {
    /** Nothing is known about the way of the answers, as in a recorded history. */
    public static final Allowances NONE = new Allowances(new long[0]);

    private final long[] nanos;

    /** @param nanos by the number of the operation */
    public Allowances(long[] nanos) {
        this.nanos = nanos.clone();
    }

    /** The allowance of the operation with this number; 0 if it is unknown. */
    public long nanos(int operation) {
        return operation >= 0 && operation < nanos.length ? nanos[operation] : 0;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Allowances same && Arrays.equals(nanos, same.nanos);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(nanos);
    }

    @Override
    public String toString() {
        return Arrays.toString(nanos);
    }
}
