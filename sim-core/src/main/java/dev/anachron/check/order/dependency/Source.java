package dev.anachron.check.order.dependency;

/**
 * The source of an operation is the number of the change that it saw, or one of these negative
 * numbers.
 */
public final class Source {
    /**
     * No operation. A plain change has this source, since its answer depends on no other change.
     */
    public static final int NONE = -1;

    /** The source of a read that found the initial state. */
    public static final int INITIAL = -2;

    /** The source of a read whose answer does not tell which change it saw. */
    public static final int UNKNOWN = -3;

    /** The source of a read of a value that was never written. */
    public static final int THIN_AIR = -4;

    /** The source of a read of a list, a text or a set that tells all changes that it saw. */
    public static final int SHOWN = -6;

    private Source() {}
}
