package dev.anachron.check;

import dev.anachron.subject.Family;

/** A measure for the client, group or region of this name. */
public record SelectedMeasure(ClientMeasure whole, String clients) implements Measure {
    private static final char AT = '@';

    /** The name of a measure without its clients. */
    public static String wholeOf(String name) {
        return name.indexOf(AT) < 0 ? name : name.substring(0, name.indexOf(AT));
    }

    /** The clients in the name of a measure; empty for all. */
    public static String clientsOf(String name) {
        return name.indexOf(AT) < 0 ? "" : name.substring(name.indexOf(AT) + 1);
    }

    @Override
    public String key() {
        return whole.key() + AT + clients;
    }

    @Override
    public MeasureWording words() {
        return whole.words();
    }

    @Override
    public Family family() {
        return whole.family();
    }

    @Override
    public String summary() {
        return whole.summary() + " Only for " + clients + ".";
    }

    @Override
    public String unit() {
        return whole.unit();
    }

    @Override
    public double most() {
        return whole.most();
    }

    @Override
    public boolean moreIsBetter() {
        return whole.moreIsBetter();
    }

    @Override
    public double measure(Dossier run) {
        return whole.measure(run, clients);
    }

    @Override
    public boolean isLowerBound(Dossier run, String ofClients) {
        return whole.isLowerBound(run, clients);
    }

    @Override
    public FailureCount concerning(FailureCount reads, FailureCount writes) {
        return whole.concerning(reads, writes);
    }

    @Override
    public boolean countsFailures() {
        return whole.countsFailures();
    }

    @Override
    public boolean followsWindow() {
        return true;
    }
}
