package dev.anachron.check;

import dev.anachron.subject.Family;

import org.jspecify.annotations.Nullable;

/** A measure whose description is fixed. Two such measures are equal if their keys are. */
public abstract class AbstractMeasure implements Measure {
    private final String key;
    private final String unit;
    private final Family family;
    private final MeasureWording words;
    private final String summary;

    /** A measure of a plain number. */
    protected AbstractMeasure(String key, Family family, MeasureWording words, String summary) {
        this(key, "", family, words, summary);
    }

    protected AbstractMeasure(
            String key, String unit, Family family, MeasureWording words, String summary) {
        this.key = key;
        this.unit = unit;
        this.family = family;
        this.words = words;
        this.summary = summary;
    }

    @Override
    public final String key() {
        return key;
    }

    @Override
    public final String unit() {
        return unit;
    }

    @Override
    public final Family family() {
        return family;
    }

    @Override
    public final MeasureWording words() {
        return words;
    }

    @Override
    public final String summary() {
        return summary;
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return other instanceof AbstractMeasure measure && measure.key.equals(key);
    }

    @Override
    public final int hashCode() {
        return key.hashCode();
    }
}
