package dev.anachron.history;

/** The outcome of an operation for its client, in Jepsen's words. */
public enum Outcome {
    /** The operation took effect, and the client has the result. */
    OK,
    /** The operation certainly did not take effect. */
    FAIL,
    /** Unknown: the operation may have taken effect, may still do so, or never will. */
    INFO;

    public String text() {
        return switch (this) {
            case OK -> "ok";
            case FAIL -> "fail";
            case INFO -> "info";
        };
    }
}
