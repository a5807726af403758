package dev.anachron.check.txn;

import dev.anachron.base.Value;

/** One write or append of a run. Equal values of two writes are two of these. */
public final class Write {
    /** The value that a transaction without an answer computed, if no client read it. */
    static final Value UNKNOWN = new Value.Word("?");

    final String key;
    final boolean appends;
    /** The place of this write among the writes of its transaction. */
    final int index;
    /** The number of statements {@code only if} before it that may have ended its transaction. */
    final int guards;

    /** Whether the write's value was {@link #UNKNOWN} before any read was looked at. */
    final boolean computed;

    Value value;
    /**
     * The place of the written value among the values of its object, according to the store; 0 if
     * it is not known.
     */
    long version;
    /** Whether a client read the write. */
    boolean seen;

    int id;
    /** The number of the written value among the {@link Names} of values, once it has one. */
    int name;

    Write(String key, boolean appends, Value value, int index, int guards) {
        this.key = key;
        this.appends = appends;
        this.value = value;
        this.computed = value.equals(UNKNOWN);
        this.index = index;
        this.guards = guards;
    }

    /** A number from 1 that no other write has. It grows with the store's versions of an object. */
    public int id() {
        return id;
    }
}
