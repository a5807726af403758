package dev.anachron.explain.copy;

/** The cause that a part of a story has given for the loss of a change. */
enum LossCause {
    /** The part has not explained a loss. */
    UNKNOWN,
    /** Nodes had the change, and then forgot, discarded or replaced it. */
    DROPPED,
    /** The change lost against a write that already had its greater version number. */
    EARLIER_WRITE_WON,
    /** The change lost against a write that got its version number later. */
    LATER_WRITE_WON;

    boolean isKnown() {
        return this != UNKNOWN;
    }

    boolean isOtherWrite() {
        return this == EARLIER_WRITE_WON || this == LATER_WRITE_WON;
    }
}
