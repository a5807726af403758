package dev.anachron.workload.coordination;

/** The known mistakes of clients that coordinate themselves, which a scenario can switch on. */
public enum Bug {
    WATCH_FIRST(
            "Every candidate watches the first node, not the one before its own, so that each change of leader wakes them all."),
    LEAD_WHEN_TOLD(
            "A candidate leads as soon as the node before its own is gone, without looking whether its own is the lowest now."),
    CREATE_AGAIN(
            "A client whose connection broke before the answer creates a second node without looking for the first, and waits behind itself."),
    FORGET_RELEASE(
            "A client whose connection broke while it released the lock takes it for released, although its node is still there.");

    private final String mistake;

    Bug(String mistake) {
        this.mistake = mistake;
    }

    /** The mistake, in one sentence. */
    public String mistake() {
        return mistake;
    }
}
