package dev.anachron.spi;

import org.jspecify.annotations.Nullable;

/**
 * The consistency that a client demands of one operation. Each protocol offers its own levels
 * ({@link Service#reads()}) and defines them.
 *
 * @param text as scenarios write it
 */
public record ConsistencyLevel(String text) {
    /** The protocol's strongest read, or its usual write, as its settings define it. */
    public static final ConsistencyLevel STRONG = new ConsistencyLevel("strong");

    /** The value of the leader, which does not check that it still leads. */
    public static final ConsistencyLevel LEADER = new ConsistencyLevel("leader");

    /**
     * Like {@link #LEADER}, but without uncommitted changes, in a store whose other reads show
     * them.
     */
    public static final ConsistencyLevel COMMITTED = new ConsistencyLevel("committed");

    /** The newest value of a majority of the replicas, or of the number in the settings. */
    public static final ConsistencyLevel QUORUM = new ConsistencyLevel("quorum");

    /** A value that is no older than those the client's own session has written and read. */
    public static final ConsistencyLevel SESSION = new ConsistencyLevel("session");

    /** A value that is no older than the settings allow. */
    public static final ConsistencyLevel BOUNDED = new ConsistencyLevel("bounded");

    /** Any value that the asked replica has applied; a write is done when one replica has it. */
    public static final ConsistencyLevel EVENTUAL = new ConsistencyLevel("eventual");

    /** One replica in the coordinator's region. */
    public static final ConsistencyLevel LOCAL_ONE = new ConsistencyLevel("local-one");

    /** A majority of the replicas in the coordinator's region. */
    public static final ConsistencyLevel LOCAL_QUORUM = new ConsistencyLevel("local-quorum");

    /** A majority of the replicas, which agree by Paxos. */
    public static final ConsistencyLevel SERIAL = new ConsistencyLevel("serial");

    /** Whether this level counts only the replicas in the coordinator's region. */
    public boolean isLocal() {
        return equals(LOCAL_ONE) || equals(LOCAL_QUORUM);
    }

    /** Compares texts, and the same object first: this is called several times per request. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof ConsistencyLevel level && text.equals(level.text));
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }
}
