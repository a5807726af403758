package dev.anachron.check.txn;

import java.util.List;

/** The anomalies that are no cycles, named as in Elle (Kingsbury and Alvaro 2020), and the weakest levels that forbid each. */
enum Phenomenon {
    UNWRITTEN("a value that was never written", "read-uncommitted"),
    DUPLICATE_ELEMENTS("duplicate elements", "read-uncommitted"),
    ABORTED_READ("aborted read (G1a)", "read-committed"),
    DIRTY_UPDATE("dirty update", "read-committed"),
    INTERMEDIATE_READ("intermediate read (G1b)", "read-committed"),
    INCOMPATIBLE_ORDER("incompatible order", "read-committed"),
    FUTURE_READ("future read", "read-committed"),
    INTERNAL("internal anomaly", "read-atomic", "repeatable-read"),
    PHANTOM("phantom (PMP)", "read-atomic"),
    LOST_UPDATE("lost update", "cursor-stability");

    private final String text;

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<String> breaks;

    Phenomenon(String text, String... breaks) {
        this.text = text;
        this.breaks = List.of(breaks);
    }

    String text() {
        return text;
    }

    /** The weakest levels that forbid this phenomenon. */
    List<String> breaks() {
        return breaks;
    }

    /** Whether a level forbids this phenomenon, by itself or by a weaker one. */
    boolean violates(String level) {
        return breaks.contains(level)
                || breaks.stream()
                        .anyMatch(weaker -> Isolation.MAP.implied(level).contains(weaker));
    }
}
