package dev.anachron.client;

import dev.anachron.base.Version;
import dev.anachron.spi.Spelling;

/**
 * The guarantees that a session can demand of every read, from any replica (Terry and others,
 * 1994).
 */
public enum Guarantee {
    /** No guarantee. */
    NONE,
    /**
     * The client sees everything that it has read before: values never go backwards for this
     * client.
     */
    MONOTONIC_READS,
    /** The client sees its own latest write. */
    READ_YOUR_WRITES,
    /**
     * The client sees its earlier reads and writes, so everything on which its next operation may
     * depend.
     */
    CAUSAL;

    public String text() {
        return Spelling.of(this);
    }

    /** The version that the answering replica must have applied. */
    Version atLeast(Marker marker) {
        return switch (this) {
            case NONE -> Version.NONE;
            case MONOTONIC_READS -> marker.read();
            case READ_YOUR_WRITES -> marker.written();
            case CAUSAL -> marker.read().max(marker.written());
        };
    }
}
