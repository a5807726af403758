package dev.anachron.base;

/**
 * Ignores the words, times and unnamed values of a description, so that a subclass handles only the
 * other parts.
 */
public abstract class SimpleDescriptionVisitor implements Description {
    protected SimpleDescriptionVisitor() {}

    @Override
    public Description word(String word) {
        return this;
    }

    @Override
    public Description value(long number) {
        return this;
    }

    @Override
    public Description value(String text) {
        return this;
    }

    @Override
    public Description serial(long number) {
        return this;
    }

    @Override
    public Description instant(long atNanos) {
        return this;
    }

    @Override
    public Description span(long nanos) {
        return this;
    }
}
