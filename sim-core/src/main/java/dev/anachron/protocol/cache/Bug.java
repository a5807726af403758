package dev.anachron.protocol.cache;

/** Mistakes of caches that a scenario can choose. */
public enum Bug {
    FORGET_AGE(
            "A cache takes for new what it has from another cache, so that the times to live of all layers add up."),
    RENEW_BY_GOSSIP(
            "An entry that another cache has, too, lives on without being fetched again, for ever if they go on"
                    + " talking."),
    KEEP_LATE_ANSWERS(
            "A cache keeps an answer that was on its way when the object changed, although it has been told of the"
                    + " change.");

    private final String mistake;

    Bug(String mistake) {
        this.mistake = mistake;
    }

    public String mistake() {
        return mistake;
    }
}
