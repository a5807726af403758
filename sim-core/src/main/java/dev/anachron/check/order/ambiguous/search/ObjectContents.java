package dev.anachron.check.order.ambiguous.search;

/**
 * Applies operations to objects for a {@link SerializationSearch}. What an object holds is encoded
 * as a number. Equal contents of one object have the same number, so the search can compare its
 * states quickly.
 */
sealed interface ObjectContents permits SetContents, ValueContents {
    /** What every object holds at first. */
    int INITIAL = 0;

    /** Whether an operation can come next if its object holds this. */
    boolean allows(int held, int operation);

    /** What the object holds after an operation that is allowed. */
    int after(int held, int operation);
}
