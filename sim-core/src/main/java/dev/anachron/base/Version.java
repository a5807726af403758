package dev.anachron.base;

import org.jspecify.annotations.Nullable;

/**
 * A place in a replicated history. Each write has a version, and so has the state that a client has
 * seen.
 *
 * @param epoch the epoch (term, view, ballot) in which the entry was created
 * @param position its index in the order
 */
public record Version(long epoch, long position) implements Comparable<Version> {
    /** Less than the version of every write. */
    public static final Version NONE = new Version(0, 0);

    /** Compares positions, then epochs. */
    @Override
    public int compareTo(Version other) {
        int byPosition = Long.compare(position, other.position);
        return byPosition != 0 ? byPosition : Long.compare(epoch, other.epoch);
    }

    /**
     * Whether this version is certainly earlier: in one log, an earlier entry has a lower position
     * and no later epoch. Entries of diverged logs are not ordered, and each position has one
     * entry.
     */
    public boolean precedes(Version other) {
        return position < other.position && epoch <= other.epoch;
    }

    /** The later of two. */
    public Version max(Version other) {
        return compareTo(other) >= 0 ? this : other;
    }

    /**
     * Written out, since Java starts a record's own methods slowly, and checkers call them for
     * every operation.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Version version
                && position == version.position
                && epoch == version.epoch;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(epoch) + Long.hashCode(position);
    }

    /** As in the literature on Raft: {@code 7@2}; without epochs, {@code 7}. */
    @Override
    public String toString() {
        return appendTo(new StringBuilder()).toString();
    }

    StringBuilder appendTo(StringBuilder text) {
        text.append(position);
        return epoch == 0 && position > 0 ? text : text.append('@').append(epoch);
    }
}
