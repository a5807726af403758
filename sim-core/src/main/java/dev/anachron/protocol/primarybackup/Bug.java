package dev.anachron.protocol.primarybackup;

/** Rules that a scenario may switch off, to show what they are for. */
public enum Bug {
    PROMOTE_LONGEST_LOG("The longest log is promoted, whatever the epoch of its last entry."),
    NO_BACKUPS_AFTER_PROMOTION(
            "A promoted node knows of no backups, so what it acknowledges has no copy."),
    ACK_HALF("Half of the backups, rounded down, count as all of them."),
    TOKEN_WITHOUT_EPOCH(
            "What a session has seen is compared with a replica by position alone, without the epoch."),
    GAPPY_TOKEN(
            "What a session has seen is compared with the furthest entry that a replica received, although earlier ones may be missing.");

    private final String mistake;

    Bug(String mistake) {
        this.mistake = mistake;
    }

    /** The mistake, in one sentence. */
    public String mistake() {
        return mistake;
    }
}
