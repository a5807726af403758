package dev.anachron.check;

import dev.anachron.subject.Promise;

/** A checker that needs the trace of a run, and so cannot judge a history from a file. */
public abstract class TraceChecker extends AbstractChecker {

    protected TraceChecker(Promise promise, String definition) {
        super(promise, definition);
    }

    @Override
    public final boolean needsTrace() {
        return true;
    }
}
