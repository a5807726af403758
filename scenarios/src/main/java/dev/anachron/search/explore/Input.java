package dev.anachron.search.explore;

import dev.anachron.spi.Timer;

/** An event that can happen to a party. */
sealed interface Input {
    /** The party starts for the first time. */
    record Started() implements Input {}

    /** A message arrives. */
    record Taken(Envelope envelope) implements Input {}

    /** A timer fires, at any time. */
    record Fired(Timer timer) implements Input {}

    /**
     * The party crashes and starts again. The downtime needs no separate states: the party could
     * only miss messages, which is the same as if they arrive later or never.
     */
    record Restarted() implements Input {}
}
