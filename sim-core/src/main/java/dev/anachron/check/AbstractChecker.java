package dev.anachron.check;

import dev.anachron.subject.Promise;

/** A checker with a fixed promise and definition. */
public abstract class AbstractChecker implements Checker {
    private final Promise promise;
    private final String definition;

    protected AbstractChecker(Promise promise, String definition) {
        this.promise = promise;
        this.definition = definition;
    }

    @Override
    public final Promise promise() {
        return promise;
    }

    @Override
    public final String definition() {
        return definition;
    }
}
