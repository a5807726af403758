package dev.anachron.picture.view;

/** The form of a run's first picture. */
public enum PictureKind {
    /** There is no picture, or a {@code report.json} of format 4 did not store its kind. */
    UNKNOWN,
    /** A lane per node, with the messages of some requests. */
    ARROWS,
    /** The space-time diagram of one request. */
    MESSAGES,
    LOGS,
    VERSIONS,
    TRANSACTIONS,
    OUTAGE,
    STEPS,
    /** A bar per operation of a recorded history. */
    HISTORY
}
