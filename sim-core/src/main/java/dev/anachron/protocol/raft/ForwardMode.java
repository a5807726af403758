package dev.anachron.protocol.raft;

/** What a follower does with a request that needs the leader. */
enum ForwardMode {
    /** The follower names the leader to the client (section 8). */
    NONE,
    /** The follower asks the leader, and passes its answer on (dissertation, section 6.2). */
    RELAY,
    /**
     * The follower has the leader append a change or confirm a read index, and answers from its own
     * state (dissertation, section 6.4).
     */
    PROPOSE
}
