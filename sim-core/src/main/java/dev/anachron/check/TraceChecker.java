package dev.anachron.check;

/** A checker that needs the trace of a run, and so cannot judge a history from a file. */
public abstract class TraceChecker extends AbstractChecker {

    protected TraceChecker(String name, String promise) {
        super(name, promise);
    }

    @Override
    public final boolean needsTrace() {
        return true;
    }
}
