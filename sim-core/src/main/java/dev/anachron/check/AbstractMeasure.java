package dev.anachron.check;

/** A measure with a fixed name and summary. */
public abstract class AbstractMeasure implements Measure {
    private final String name;
    private final String summary;

    protected AbstractMeasure(String name, String summary) {
        this.name = name;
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
}
