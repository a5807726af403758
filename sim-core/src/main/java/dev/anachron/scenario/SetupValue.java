package dev.anachron.scenario;

/**
 * One setting of a set-up as reports show it in headings and legends, such as
 * {@code read-quorum: 2}. Settings known to have no effect get none.
 *
 * @param party the client, group or node that has it; empty for the whole cluster
 */
public record SetupValue(Rank rank, String party, String key, String value, Topic topic) {
    /** A value that is neither about reads nor a timing. */
    public SetupValue(Rank rank, String party, String key, String value) {
        this(rank, party, key, value, Topic.OTHER);
    }

    /** Decides which values a line loses if it is too long. */
    public enum Topic {
        /** The way in which clients read: it stays. */
        READS,
        /** A timeout or an interval: it goes first. */
        TIMING,
        OTHER
    }

    /**
     * Decides when a report shows the value. Each constant says what the value is, and then when it
     * is shown.
     */
    public enum Rank {
        /** The protocol or the number of nodes: always, and without its key. */
        NAME,
        /** N, R or W: always. */
        QUORUM,
        /** The main setting of a protocol: always. */
        MAIN,
        /** A default timeout that has grown with the distances: always. */
        GROWN,
        /**
         * The file states it about the store, its disks, clocks and regions, or the clients' reads.
         */
        STATED,
        /** The file states it about the load or the network: only if variants differ in it. */
        BACKGROUND,
        /** The file does not state it: only if another variant states something else. */
        DEFAULT,
        /** An empty list, as of bugs, or no restriction: only beside a variant that has some. */
        ABSENT,
        /** A part of the words for a fault, which is its party: only in a {@link FaultLine}. */
        FAULT
    }

    /** Whether both are values of the same thing. */
    public boolean isLike(SetupValue other) {
        return party.equals(other.party) && key.equals(other.key);
    }
}
