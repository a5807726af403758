package dev.anachron.protocol.paxos;

/**
 * The numbers of proposals. "Different proposers choose their numbers from disjoint sets of
 * numbers" (section 2.5): a ballot is a round and, in its last digit, the node whose round it is.
 * Ballot 21 is round 2 of the first node, and 13, round 1 of the third, is lower. Ten nodes and
 * more need two digits.
 */
final class Ballots {
    /** Before every ballot. */
    static final long NONE = 0;

    private final long scale;
    private final long node;

    /**
     * Creates the ballots of the node with this position, counted from 1. Position 0 is for a bug
     * in which nodes share ballots.
     */
    Ballots(int place, int nodes) {
        long enough = 10;
        while (enough <= nodes) {
            enough *= 10;
        }
        this.scale = enough;
        this.node = place;
    }

    /** This node's first ballot of a later round. */
    long above(long ballot) {
        return (ballot / scale + 1) * scale + node;
    }
}
