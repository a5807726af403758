package dev.anachron.bench.mutation;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Hunts are improved with one half of the mutants, so only the other half can measure them. */
enum Half {
    DEVELOPMENT,
    UNSEEN;

    static Half of(String id) {
        return (hash(id).getLeastSignificantBits() & 1) == 0 ? DEVELOPMENT : UNSEEN;
    }

    /** The key of a random order, which does not depend on the half or on other mutants. */
    static long rank(String id) {
        return hash(id).getMostSignificantBits();
    }

    private static UUID hash(String id) {
        return UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8));
    }
}
