package dev.anachron.protocol.paxos;

/** Known mistakes: a scenario can break a rule of the paper to show why it is needed. */
public enum Bug {
    FORGET_PROMISE("An acceptor does not save what it promises (section 2.5).", ""),
    PROMISE_TWICE(
            "Ballots are rounds without a node, and an acceptor promises the same one to two proposers (section"
                    + " 2.2).",
            ""),
    REUSE_BALLOT(
            "After a restart a proposer counts from the beginning, with ballots that it has already used (section 2.5).",
            "phxpaxos #145"),
    COUNT_STALE_PROMISES(
            "A proposer counts promises that were given to an earlier ballot of its own (section 2.2).",
            "MyPaxos #18"),
    COUNT_REFUSALS("A proposer takes any answer for a promise, a refusal too (section 2.2).", ""),
    PROPOSE_OWN_VALUE(
            "A proposer proposes its own value, whatever acceptors have accepted (section 2.2, P2c).",
            ""),
    PROPOSE_MOST_FREQUENT(
            "A proposer takes the value that most acceptors report, not that of the highest ballot (section"
                    + " 2.2, P2c).",
            ""),
    MIX_BALLOTS("A learner adds up the acceptances of different ballots (section 2.3).", ""),
    NO_BACK_OFF("A refused proposer tries again at once (section 2.4).", ""),
    CREEP(
            "A refused proposer tries its own next round, not one above the ballot that it was told of (section"
                    + " 2.4).",
            ""),
    EXECUTE_PAST_GAPS(
            "A learner executes what is chosen without what comes before it (section 3).", "");

    private final String mistake;
    private final String seen;

    Bug(String mistake, String seen) {
        this.mistake = mistake;
        this.seen = seen;
    }

    /** The mistake, with the section of the paper. */
    public String mistake() {
        return mistake;
    }

    /** A project in which the mistake was found; empty if none is known. */
    public String seen() {
        return seen;
    }
}
