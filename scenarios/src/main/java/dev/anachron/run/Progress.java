package dev.anachron.run;

import dev.anachron.scenario.Scenario;

/** Receives the progress of a simulation. */
public interface Progress {
    /** Ignores the progress. */
    Progress NONE = new Progress() {};

    /** Called before the first run. */
    default void begins(Scenario scenario) {}

    /** The variant at this index, from 0, begins. */
    default void starts(int index, int count, Scenario.Variant variant) {}

    /** Called now and then while a variant runs, with the time that it has reached. */
    default void reached(int index, int count, Scenario.Variant variant, long nanos) {}

    default void ended(int index, int count, Simulated simulated) {}

    /** The runs are judged from now on. */
    default void judges() {}

    /** The runs are judged, and further runs look for the causes. */
    default void blames() {}

    /** Judging and blaming have ended. */
    default void judged() {}
}
