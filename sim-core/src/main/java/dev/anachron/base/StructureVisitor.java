package dev.anachron.base;

/** Visits the structure of a description. It ignores words, times and plain values without a name. */
public abstract class StructureVisitor implements Description {
    protected StructureVisitor() {}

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
