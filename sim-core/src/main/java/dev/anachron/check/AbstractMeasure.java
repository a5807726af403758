package dev.anachron.check;

/** A measure with a fixed name, unit and summary. */
public abstract class AbstractMeasure implements Measure {
    private final String name;
    private final String unit;
    private final String summary;

    /** A measure of a plain number. */
    protected AbstractMeasure(String name, String summary) {
        this(name, "", summary);
    }

    protected AbstractMeasure(String name, String unit, String summary) {
        this.name = name;
        this.unit = unit;
        this.summary = summary;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final String summary() {
        return summary;
    }

    @Override
    public final String unit() {
        return unit;
    }
}
