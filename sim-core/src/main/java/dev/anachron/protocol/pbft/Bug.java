package dev.anachron.protocol.pbft;

/**
 * Rules of the paper that a scenario can break. The broken form is in {@link Rules}, beside the
 * rule.
 */
public enum Bug {
    SMALL_QUORUM(
            "A quorum is f+1 replicas, so that two quorums may have only a liar in common (section 3)."),
    BELIEVE_ONE_REPLY("A client believes the first reply, from whichever replica (section 4.1)."),
    NO_COMMIT_PHASE(
            "A replica executes a request as soon as it is prepared, although the next view may not know of it"
                    + " (section 4.2)."),
    NO_CERTIFICATES(
            "A view change does not list the requests that prepared in earlier views (section 4.4)."),
    BOTH_VIEWS(
            "A replica that has sent a view change still takes part in the old view (section 4.4)."),
    ANY_PROGRESS(
            "The execution of any request stops the timer, so that a primary can ignore one client for ever"
                    + " (section 4.4)."),
    SAME_TIMEOUT(
            "The next primary gets no more time than the last one, however slow the network is (section 4.5.2).");

    private final String mistake;

    Bug(String mistake) {
        this.mistake = mistake;
    }

    /** The mistake, with the section of the paper. */
    public String mistake() {
        return mistake;
    }
}
