package dev.anachron.protocol.labstore;

/** What is missing in the store of the lab. */
public enum Repair {
    /** Without this repair, a write succeeds although fewer than WRITE_QUORUM nodes have it. */
    WRITE_QUORUM_COUNTS("a write succeeds only if WRITE_QUORUM nodes have it"),
    /** Without this repair, a strong read returns the first value that is not empty. */
    NEWEST_ANSWER("a strong read returns the newest of the answers"),
    /** Without this repair, nothing is ever put on the list of pending writes. */
    PENDING_WRITES(
            "the list of pending writes is filled, so that a node that lacks a write does not answer"),
    /**
     * Without this repair, the leader removes an object, and followers are not told that it is
     * gone.
     */
    DELETES_ARE_SENT("followers are told what has been deleted");

    private final String effect;

    Repair(String effect) {
        this.effect = effect;
    }

    String effect() {
        return effect;
    }
}
