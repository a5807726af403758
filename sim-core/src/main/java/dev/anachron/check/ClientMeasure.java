package dev.anachron.check;

/**
 * A measure that can also be had for one client, group or region: {@code latency.read.p99@europe}.
 */
public interface ClientMeasure extends Measure {
    /** The number for the clients of this name; for all if it is empty. */
    double measure(Dossier run, String clients);

    @Override
    default double measure(Dossier run) {
        return measure(run, "");
    }

    @Override
    default boolean followsWindow() {
        return true;
    }
}
