package dev.anachron.spi;

/**
 * A rule that each single step of a consensus protocol keeps. A mistake breaks one long before a
 * client is harmed.
 */
public enum StepRule {
    TERMS_NEVER_FALL("A node's term never falls, also across a restart."),
    PROMISES_NEVER_FALL(
            "A node never goes below a term or ballot that it has promised or accepted, also across a restart."),
    ONE_VOTE_PER_TERM("A node votes for at most one candidate in a term."),
    /** Raft, section 5.4.1. */
    ELECTION_RESTRICTION(
            "A node votes only for a candidate whose log is at least as up to date as its own."),
    ELECTED_BY_QUORUM("A node leads only after a quorum has voted for it in that term."),
    COMMITTED_ON_QUORUM("A committed entry is stored by a quorum, and stays there."),
    /** Raft, section 5.4.2. */
    COMMITTED_IN_OWN_TERM(
            "A leader commits up to an entry of its own term, unless all nodes have the entry."),
    ACKNOWLEDGED_ENTRIES_STAY(
            "What a node has acknowledged survives a restart, and only a later term removes it."),
    TRUE_MATCH_INDEX("A follower has the entries that the latest leader believes it to have."),
    /** Raft, section 8. It is not checked with wrong clocks, which may break a lease. */
    READS_SEE_COMMITS(
            "A leader that answers a strong read knows of all commits before the request."),
    /** Raft dissertation, section 6.4. */
    READS_CONFIRMED_BY_QUORUM(
            "A leader answers a strong read only when it has heard a quorum since the request."),
    /** Raft dissertation, section 4.1, as corrected on raft-dev in July 2015. */
    SAFE_RECONFIGURATION(
            "A leader changes members one step at a time: jointly, or by one node after a commit in its own term."),
    CHOSEN_BY_QUORUM("A chosen value was accepted by a quorum in one ballot."),
    /** "Paxos Made Simple", P2a. */
    SAFE_PROPOSALS(
            "A ballot is used once and has one value, and higher ballots keep a value that a quorum has accepted."),
    ONE_STATE_PER_POSITION("Replicas that have applied the same entries have the same state."),
    /**
     * Raft dissertation, section 6.3. The entries for one request must have equal contents, and
     * those for different requests must not.
     */
    EXECUTED_ONCE("A request that is in the log twice is executed once.");

    private final String sentence;
    private final String text = Spelling.of(this);

    StepRule(String sentence) {
        this.sentence = sentence;
    }

    /** As {@code expect} names it. */
    public String text() {
        return text;
    }

    /** The rule in one sentence. */
    public String sentence() {
        return sentence;
    }
}
