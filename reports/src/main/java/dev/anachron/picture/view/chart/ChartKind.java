package dev.anachron.picture.view.chart;

/** The names and the place of a chart, whether it shows one variant or compares all. */
public abstract class ChartKind {
    private final Chart.Section section;
    private final String name;
    private final String title;
    private final String caption;

    ChartKind(Chart.Section section, String name, String title, String caption) {
        this.section = section;
        this.name = name;
        this.title = title;
        this.caption = caption;
    }

    /** The file's name without its ending, for example {@code latency}. */
    public final String name() {
        return name;
    }

    public final String title() {
        return title;
    }

    /** An explanation of the picture in one or two sentences. */
    public final String caption() {
        return caption;
    }

    /**
     * The section of the page that shows the chart. A comparison is with all other charts, or in
     * none.
     */
    public final Chart.Section section() {
        return section;
    }
}
