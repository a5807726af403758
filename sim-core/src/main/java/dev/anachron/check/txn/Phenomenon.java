package dev.anachron.check.txn;

import dev.anachron.subject.Promise;

import java.util.List;

/**
 * The anomalies that are no cycles, named as in Elle (Kingsbury and Alvaro 2020), and the weakest
 * levels that forbid each.
 */
enum Phenomenon {
    UNWRITTEN("a value that was never written", Promise.READ_UNCOMMITTED),
    DUPLICATE_ELEMENTS("duplicate elements", Promise.READ_UNCOMMITTED),
    ABORTED_READ("aborted read (G1a)", Promise.READ_COMMITTED),
    DIRTY_UPDATE("dirty update", Promise.READ_COMMITTED),
    INTERMEDIATE_READ("intermediate read (G1b)", Promise.READ_COMMITTED),
    INCOMPATIBLE_ORDER("incompatible order", Promise.READ_COMMITTED),
    FUTURE_READ("future read", Promise.READ_COMMITTED),
    INTERNAL("internal anomaly", Promise.READ_ATOMIC, Promise.REPEATABLE_READ),
    PHANTOM("phantom (PMP)", Promise.READ_ATOMIC),
    LOST_UPDATE("lost update", Promise.CURSOR_STABILITY);

    private final String text;

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<Promise> breaks;

    Phenomenon(String text, Promise... breaks) {
        this.text = text;
        this.breaks = List.of(breaks);
    }

    String text() {
        return text;
    }

    /** The weakest levels that forbid this phenomenon. */
    List<Promise> breaks() {
        return breaks;
    }

    /** Whether a level forbids this phenomenon, by itself or by a weaker one. */
    boolean violates(Promise level) {
        return breaks.contains(level)
                || breaks.stream()
                        .anyMatch(weaker -> Isolation.MAP.implied(level).contains(weaker));
    }
}
