package dev.anachron.check.order;

import java.util.List;

/** What a session guarantee (Terry and others, 1994) demands of the changes that a read includes. */
public enum Guarantee {
    /** Those that the earlier reads of its client included. */
    MONOTONIC_READS,
    /** Those that its client had made. */
    READ_YOUR_WRITES,
    /** With each change, the earlier ones of the same client. */
    MONOTONIC_WRITES,
    /** Nothing but that some changes give its answer. */
    WRITTEN_VALUES;

    /** One serialization per session. These prove the guarantee, but only registers need them. */
    List<Serialization> views(Dependencies whole) {
        return switch (this) {
            case MONOTONIC_READS -> Serialization.ofReads(whole);
            case READ_YOUR_WRITES -> Serialization.ofOwnChanges(whole);
            case MONOTONIC_WRITES, WRITTEN_VALUES -> Serialization.ofWrites(whole);
        };
    }
}
