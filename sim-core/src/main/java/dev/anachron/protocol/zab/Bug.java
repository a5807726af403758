package dev.anachron.protocol.zab;

/** The mistakes that a scenario can switch on. Each is beside its rule in {@link Rules}. */
public enum Bug {
    DIFF_WITHOUT_TRUNC(
            "A follower gets what it lacks, and keeps entries that the leader does not have."),
    ACKNOWLEDGE_BEFORE_SAVING("A follower acknowledges the leader's history before it is on disk."),
    NO_DISCOVERY(
            "A leader begins the epoch after its own last one without asking the others: phases 1 and 2 are left out."),
    IGNORE_OWN_VOTE("A node never finds that it is itself the one to lead."),
    ELECT_WITHOUT_QUORUM("A node decides on the votes that it has heard, however few."),
    COUNTER_GOES_ON(
            "The counter goes on from the last epoch, so that the numbers of an epoch run out."),
    ACKS_WITHOUT_SELF(
            "A leader needs acknowledgements from more than half of the others, and does not count itself."),
    NEW_LEADER_ENDS_SESSIONS(
            "A new leader, which has not heard of any client yet, takes all of them for silent and ends their sessions."),
    SERVER_BEHIND_TAKES_OVER(
            "A server takes over a client that has seen a newer state elsewhere, so that the client's reads go back."),
    FIRST_NODE_LEADS("A node takes the first node of the cluster for the leader, dead or alive."),
    FIRST_ADDRESS_LEADS(
            "A node takes the first name for the leader, but the names of others are addresses: http://n2 comes before n1.");

    private final String mistake;

    Bug(String mistake) {
        this.mistake = mistake;
    }

    /** The mistake, in one sentence. */
    public String mistake() {
        return mistake;
    }
}
