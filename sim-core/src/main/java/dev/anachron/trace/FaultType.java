package dev.anachron.trace;

/** What a fault does, for code that treats some faults differently from others. */
public enum FaultType {
    PARTITION("partition"),
    LOSS("loss of messages"),
    DELAY("delay"),
    JAM("jam"),
    HOLD("hold"),
    REORDERING("reordering"),
    DUPLICATION("duplication"),
    CORRUPTION("corruption"),
    BANDWIDTH("limit of bandwidth"),
    SPARING("sparing of messages"),
    CRASH("crash"),
    POWER_CUT("power cut"),
    RESTART("restart"),
    ROLLING_RESTART("rolling restart"),
    UPGRADE("upgrade"),
    PAUSE("pause"),
    GARBAGE_COLLECTION("garbage collection"),
    SLOWNESS("slowness"),
    FAILOVERS("series of failovers"),
    TIMEOUT("early timeout"),
    DISK("disk fault"),
    CLOCK("clock fault"),
    BYZANTINE("Byzantine fault"),
    TRANSFER("hand-over"),
    MEMBERSHIP("addition to the cluster"),
    REMOVAL("removal from the cluster"),
    /** No fault of the scenario: a node has crashed by its own exception. */
    EXCEPTION("exception"),
    /** A fault that does not say. */
    OTHER("fault");

    private final String noun;

    FaultType(String noun) {
        this.noun = noun;
    }

    /** The name of this type of fault in a sentence, without an article. */
    public String noun() {
        return noun;
    }
}
