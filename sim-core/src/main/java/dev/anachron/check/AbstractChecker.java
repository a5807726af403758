package dev.anachron.check;

/** A checker with a fixed name and promise. */
public abstract class AbstractChecker implements Checker {
    private final String name;
    private final String promise;

    protected AbstractChecker(String name, String promise) {
        this.name = name;
        this.promise = promise;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final String promise() {
        return promise;
    }
}
