package dev.anachron.check.linearizability;

import dev.anachron.base.Value;
import dev.anachron.history.Operation;

import org.jspecify.annotations.Nullable;

/**
 * What {@link Unaccounted} follows through a history: the whole value of a register, or whether a
 * collection has one item. It tells what each operation found and left, and has the words for that.
 */
sealed interface Aspect permits WholeValue, ItemWithin {
    /** The value that the operation found; null if its answer does not tell. */
    @Nullable
    Value found(Operation operation);

    /** A value that the operation certainly did not find; null if its answer does not tell. */
    @Nullable
    Value missed(Operation operation);

    /** The value directly after the operation; null if its answer does not tell. */
    @Nullable
    Value left(Operation operation);

    /** The value that the operation produces, if it changes the object; null if it cannot. */
    @Nullable
    Value makes(Operation operation);

    /** The value that the operation must find to take effect; null if it does not depend on one. */
    @Nullable
    Value takes(Operation operation);

    /** The initial value. */
    Value initial();

    /** {@code read x → 3}. */
    String text(Operation operation);

    /** The change that leaves this value, as a participle: {@code written 2}. */
    String leaving(Value value);

    /** A change that leaves any other value: {@code written anything else}. */
    String leavingAnythingBut(Value value);
}
