package dev.anachron.spi;

import java.util.List;
import java.util.stream.Stream;

/**
 * The rules of single steps that a protocol keeps despite all {@link FailureMode#BENIGN} failures,
 * and its quorums. They are checked on the {@link Fact}s and the {@link ConsensusState} of its
 * nodes.
 *
 * @param electionQuorum the number of votes or promises that a leader needs; 0 for a majority
 * @param commitQuorum the number of nodes that must have an entry, or confirm a read; 0 for a
 *     majority
 */
public record StepRules(List<StepRule> rules, int electionQuorum, int commitQuorum) {
    public static final StepRules NONE = new StepRules(List.of(), 0, 0);

    /** For a log that an elected leader orders, as in ZAB. */
    public static final StepRules LOG = NONE.with(
            StepRule.TERMS_NEVER_FALL,
            StepRule.PROMISES_NEVER_FALL,
            StepRule.ONE_VOTE_PER_TERM,
            StepRule.ELECTED_BY_QUORUM,
            StepRule.COMMITTED_ON_QUORUM,
            StepRule.ACKNOWLEDGED_ENTRIES_STAY,
            StepRule.TRUE_MATCH_INDEX,
            StepRule.ONE_STATE_PER_POSITION);

    /** Add {@link StepRule#READS_CONFIRMED_BY_QUORUM} unless leaders have leases. */
    public static final StepRules RAFT = LOG.with(
            StepRule.ELECTION_RESTRICTION,
            StepRule.COMMITTED_IN_OWN_TERM,
            StepRule.SAFE_RECONFIGURATION,
            StepRule.READS_SEE_COMMITS);

    /** No two proposers may have a ballot in common. */
    public static final StepRules PAXOS = NONE.with(
            StepRule.PROMISES_NEVER_FALL,
            StepRule.ACKNOWLEDGED_ENTRIES_STAY,
            StepRule.CHOSEN_BY_QUORUM,
            StepRule.SAFE_PROPOSALS,
            StepRule.ONE_STATE_PER_POSITION);

    public StepRules {
        rules = rules.stream().distinct().sorted().toList();
        if (electionQuorum < 0 || commitQuorum < 0) {
            throw new IllegalArgumentException(
                    "a quorum is negative; expected a number of nodes, or 0 for a majority");
        }
    }

    public StepRules with(StepRule... more) {
        return new StepRules(
                Stream.concat(rules.stream(), Stream.of(more)).toList(),
                electionQuorum,
                commitQuorum);
    }

    public StepRules without(StepRule rule) {
        return new StepRules(
                rules.stream().filter(stepRule -> stepRule != rule).toList(),
                electionQuorum,
                commitQuorum);
    }

    /** With other quorums than majorities, as in Flexible Paxos. */
    public StepRules withQuorums(int election, int commit) {
        return new StepRules(rules, election, commit);
    }
}
