package dev.anachron.protocol.quorum;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.base.Version;

/**
 * The setting {@code ties: value}: of two versions with one number, a delete wins, and else the greater value (Cassandra,
 * Cells.resolveRegular).
 *
 * <p>Checkers and stories order writes by their versions, so the value's rank goes into the version, before the
 * coordinator's place: the value 7 from n2 has the epoch 8002.
 */
final class ValueTies {
    /** As many as a cluster can have nodes. */
    private static final long PLACES = 1000;

    /** Pages keep an epoch exactly only up to 2^53. */
    private static final int RANKED_BYTES = 5;

    private static final int WIDE = 0xFF;

    private static final long GREATEST = 1L << (Byte.SIZE * RANKED_BYTES);

    private ValueTies() {}

    static Version ranked(Version version, Command command, Value value) {
        long rank = rank(command instanceof Command.Remove ? Value.NIL : value);
        return new Version((rank + 1) * PLACES + version.epoch(), version.position());
    }

    /** Values are compared by their bytes, so a negative number is greater than a positive one. */
    private static long rank(Value value) {
        if (value.equals(Value.NIL)) {
            return GREATEST + 1;
        }
        if (value instanceof Value.Int whole) {
            return whole.number() >= 0
                    ? Math.min(whole.number(), GREATEST / 2)
                    : Math.max(GREATEST + whole.number(), GREATEST / 2);
        }
        long rank = 0;
        String text = text(value);
        int last = 0;
        for (int i = 0; i < RANKED_BYTES; i++) {
            // All wide characters share one rank, so what follows them must not count.
            last = last == WIDE ? WIDE : i < text.length() ? Math.min(text.charAt(i), WIDE) : 0;
            rank = (rank << Byte.SIZE) | last;
        }
        return rank;
    }

    /** Compares two versions as the store does. Long values that begin alike have one rank, and the rest of them decides. */
    static int compare(Sibling sibling, Sibling other) {
        Version first = sibling.version();
        Version second = other.version();
        int byValue = 0;
        if (isTie(first, second) && (first.epoch() - 1) / PLACES == (second.epoch() - 1) / PLACES) {
            byValue = sibling.value() instanceof Value.Int a && other.value() instanceof Value.Int b
                    ? Long.compareUnsigned(a.number(), b.number())
                    : text(sibling.value()).compareTo(text(other.value()));
        }
        return byValue != 0 ? byValue : first.compareTo(second);
    }

    /** Whether their values decide between two versions. */
    static boolean isTie(Version version, Version other) {
        return version.position() == other.position()
                && version.epoch() > PLACES
                && other.epoch() > PLACES;
    }

    private static String text(Value value) {
        return value instanceof Value.Text text ? text.content() : value.text();
    }
}
