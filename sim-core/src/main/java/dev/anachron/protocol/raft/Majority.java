package dev.anachron.protocol.raft;

import java.util.Arrays;

/**
 * Computes for a leader the highest number that a majority of servers has reached: with log indexes
 * 7, 5 and 2, that is 5. The numbers only grow, so it is enough to count the servers beyond the
 * last result. The result changes only when these are a majority.
 */
final class Majority {
    /** The numbers of the other servers, and last that of the leader if it is a member. */
    final long[] reached;

    private final int others;
    private long highest = -1;
    /** How many of the others have reached more than {@link #highest}. */
    private int beyond;

    /**
     * Prepares to count.
     *
     * @param others the number of members except the leader, each at 0 or more
     * @param withLeader whether the leader is a member
     */
    Majority(int others, boolean withLeader) {
        this.others = others;
        this.reached = new long[others + (withLeader ? 1 : 0)];
        this.beyond = others;
    }

    /** One of the others has come from one number to another. */
    void grows(long from, long to) {
        if (from <= highest && to > highest) {
            beyond++;
        }
    }

    /** Whether the result is out of date. */
    boolean hasGrown(long ofLeader) {
        int leader = reached.length > others && ofLeader > highest ? 1 : 0;
        return 2 * (beyond + leader) > reached.length;
    }

    /** Computes the result again, from the numbers of the others in {@link #reached}. */
    void count(long ofLeader) {
        if (reached.length > others) {
            reached[others] = ofLeader;
        }
        Arrays.sort(reached);
        int majority = reached.length / 2 + 1;
        highest = reached[reached.length - majority];
        beyond = 0;
        while (beyond < reached.length && reached[reached.length - 1 - beyond] > highest) {
            beyond++;
        }
        if (reached.length > others && ofLeader > highest) {
            beyond--;
        }
    }

    /** The result; 0 if there are no members. */
    long highest() {
        return reached.length == 0 ? 0 : highest;
    }
}
