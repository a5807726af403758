package dev.anachron.check.invariant;

import dev.anachron.history.Operation;

/**
 * Tells {@link Durability} which changes survive at the end of a run, on nodes that are up and on
 * the disks of nodes that are down.
 */
interface Remains {
    /** Whether an acknowledged change, or something that overwrote it, is there and will remain. */
    boolean has(Operation write);

    /** The end of a sentence that describes the present value in place of an acknowledged write. */
    String without(Operation lost);

    /** Whether no node recorded what it holds. */
    boolean isUnknown();
}
