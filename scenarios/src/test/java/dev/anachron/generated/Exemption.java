package dev.anachron.generated;

/**
 * The reasons for which a judge demands less of a run or of one of its objects. The search counts
 * each.
 */
enum Exemption {
    /** An object got the commands of several types, so it has no definition to recount by. */
    MIXED_TYPES,
    /** A counter went down, and a request arrived twice: a small sum need not lack anything. */
    REPEATED_SUBTRACTION,
    /** The nodes' versions differ in what objects hold at first. */
    DIFFERENT_STARTS,
    /**
     * Faults or clients were still active shortly before the final reads, so a missing write may
     * yet come.
     */
    NOT_HEALED,
    /** No final read of an object was answered. */
    UNANSWERED,
    /** An answer may be forged, so it does not prove that a write was kept. */
    LIES,
    /**
     * A final read came from a copy that will not last, so it does not prove that a write was kept.
     */
    PASSING_COPY,
    /** A snapshot may be older than the final balances. */
    OLD_SNAPSHOT,
    /** The second run of a pair gave other answers, so its numbers may differ. */
    OTHER_RUN
}
