package dev.anachron.picture.view;

/** The form of a run's first picture. */
public enum PictureKind {
    /** There is no picture, or a page of an earlier version does not say. */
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
