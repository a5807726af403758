package dev.anachron.protocol.transactions;

/** The mistakes that a scenario can switch on. */
public enum Bug {
    NO_FIRST_COMMITTER_WINS(
            "Commits a transaction although another one has changed the same object since its snapshot (Berenson and others, 1995, section 4.2)."),
    OWN_SNAPSHOTS(
            "Each node takes its part of a snapshot when the transaction first asks it, so that the parts are of different moments."),
    SHORT_READ_LOCKS(
            "Releases each read lock as soon as the object is read, not when the transaction ends (Berenson and others, 1995, section 2.3)."),
    FORGET_COMMITTED_READERS(
            "Forgets what a transaction has read when it commits, although others that overlap with it are still running (README-SSI)."),
    NO_COMMIT_WAIT(
            "With 'timestamps: clocks', commits before the time of the commit is past on all clocks (Spanner, 2012, section 4.2.1)."),
    FORGET_DECISION(
            "The coordinator sends its decision without logging it, and after a crash takes the transaction for aborted (two-phase commit)."),
    FORGET_VOTE(
            "A participant votes without logging its vote, and after a crash knows nothing of the transaction (two-phase commit).");

    private final String mistake;

    Bug(String mistake) {
        this.mistake = mistake;
    }

    /** The mistake, in one sentence. */
    public String mistake() {
        return mistake;
    }
}
