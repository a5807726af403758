package dev.anachron.search.parallel;

/** An engine cannot execute runs. The message tells users why. */
public final class EngineException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public EngineException(String message) {
        super(message);
    }
}
