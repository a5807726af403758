package dev.anachron.check.order.ambiguous;

import dev.anachron.check.order.ambiguous.search.Serialization;
import dev.anachron.check.order.dependency.Dependencies;

import java.util.List;

/**
 * What a session guarantee (Terry and others, 1994) demands of the changes that a read includes.
 */
public enum Guarantee {
    /** A read includes the changes that the earlier reads of its client included. */
    MONOTONIC_READS,
    /** A read includes the changes that its client had made. */
    READ_YOUR_WRITES,
    /** With each change, a read includes the earlier changes of the same client. */
    MONOTONIC_WRITES,
    /** Some changes give the read's answer; nothing more is demanded. */
    WRITTEN_VALUES;

    /**
     * The serializations, one per session, that prove the guarantee. If one is missing, that
     * refutes it only for registers.
     */
    List<Serialization> views(Dependencies whole) {
        return switch (this) {
            case MONOTONIC_READS -> Serialization.ofReads(whole);
            case READ_YOUR_WRITES -> Serialization.ofOwnChanges(whole);
            case MONOTONIC_WRITES, WRITTEN_VALUES -> Serialization.ofWrites(whole);
        };
    }
}
