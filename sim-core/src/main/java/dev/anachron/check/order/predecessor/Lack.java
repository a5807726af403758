package dev.anachron.check.order.predecessor;

/**
 * Why a read is wrong: it must include all of these changes, but its answer shows that at least one
 * is missing.
 */
final class Lack {
    final int[] changes;

    /** Further operations that the proof needs. */
    final int[] grounds;

    Lack(int[] changes, int[] grounds) {
        this.changes = changes;
        this.grounds = grounds;
    }
}
