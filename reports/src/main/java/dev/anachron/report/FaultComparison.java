package dev.anachron.report;

/** What the other variants show about faults that struck and had no effect. */
public enum FaultComparison {
    /** There are no such faults, or they harmed no variant. */
    NONE,
    /** The faults harmed another variant. */
    WITHSTOOD,
    /** A variant that they may harm did not run. */
    OPEN
}
