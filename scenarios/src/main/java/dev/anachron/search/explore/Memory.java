package dev.anachron.search.explore;

import dev.anachron.check.invariant.Guard.Breach;

import org.jspecify.annotations.Nullable;

/**
 * What the promise checks remember of all facts so far, such as past leaders. It is a part of each
 * state of the search.
 */
final class Memory {
    final long code;
    /** The previous data; null before the first note. */
    final @Nullable Memory before;

    final Notes notes;
    /** The promise that the last notes broke; null if all hold. */
    final @Nullable Breach breach;
    /** The data after other notes, as far as they were needed. */
    final Numbered<Memory> next = new Numbered<>();

    Memory(long code, @Nullable Memory before, Notes notes, @Nullable Breach breach) {
        this.code = code;
        this.before = before;
        this.notes = notes;
        this.breach = breach;
    }
}
