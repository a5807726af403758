package dev.anachron.check.order;

/** The changes that a read should include and cannot include all together. */
final class Lack {
    final int[] changes;

    /** Further operations that the proof needs. */
    final int[] grounds;

    Lack(int[] changes, int[] grounds) {
        this.changes = changes;
        this.grounds = grounds;
    }
}
