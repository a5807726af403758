package dev.anachron.search.hunt;

import dev.anachron.spi.FailureMode;
import dev.anachron.spi.Spelling;

import java.util.List;
import java.util.Set;

/** A kind of fault that a hunt can cause. Its name is the kind's key in {@code faults}. */
public enum Disruption {
    PARTITION(10),
    HOLD(8),
    CRASH(6),
    RESTART(4),
    POWER_CUT(1),
    TIMEOUT(8),
    PAUSE(3),
    LOSS(4),
    DELAY(4),
    DUPLICATE(3),
    REORDER(1),
    CLOCK(2),
    DISK(1),
    MEMBERSHIP(5),
    TRANSFER(3),
    BYZANTINE(15);

    /** How often it is drawn, compared with the others. */
    final int weight;

    Disruption(int weight) {
        this.weight = weight;
    }

    /** As scenarios write it. */
    public String text() {
        return Spelling.of(this);
    }

    boolean isWithin(Set<FailureMode> tolerated) {
        return tolerated.containsAll(
                switch (this) {
                    case PARTITION, LOSS -> List.of(FailureMode.LOSS);
                    case HOLD, REORDER -> List.of(FailureMode.DELAY, FailureMode.REORDERING);
                    case CRASH, RESTART, POWER_CUT -> List.of(FailureMode.CRASH);
                    case TIMEOUT, CLOCK -> List.of(FailureMode.WRONG_CLOCKS);
                    case PAUSE, DELAY, DISK -> List.of(FailureMode.DELAY);
                    case DUPLICATE -> List.of(FailureMode.DUPLICATION);
                    case MEMBERSHIP, TRANSFER -> List.of(FailureMode.RECONFIGURATION);
                    case BYZANTINE -> List.of(FailureMode.TRAITORS);
                });
    }

    boolean isOfMessages() {
        return this == HOLD
                || this == LOSS
                || this == DELAY
                || this == DUPLICATE
                || this == REORDER;
    }

    boolean lasts() {
        return this != RESTART && this != TIMEOUT && this != MEMBERSHIP && this != TRANSFER;
    }
}
