package dev.anachron.protocol.raft;

/** How a leader answers a strong read. */
enum ReadMode {
    /** From its own state, without a check. It may no longer be the leader. */
    LOCAL,
    /** After a round of heartbeats shows that it still leads (dissertation, section 6.4). */
    READ_INDEX,
    /** At once while no other leader can have been elected (dissertation, section 6.4.1). */
    LEASE,
    /** As an entry of the log, like a write. */
    LOG
}
