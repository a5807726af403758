package dev.anachron.spark;

import dev.anachron.run.sweep.SweepJob;
import dev.anachron.run.sweep.Trials;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** What an executor is sent once, and reads once. */
final class Baggage implements Serializable {
    private static final long serialVersionUID = 1L;

    private final SweepJob errand;
    private transient @Nullable Trials trials;

    Baggage(SweepJob errand) {
        this.errand = errand;
    }

    synchronized Trials trials() {
        Trials read = trials == null ? Trials.of(errand) : trials;
        trials = read;
        return read;
    }
}
