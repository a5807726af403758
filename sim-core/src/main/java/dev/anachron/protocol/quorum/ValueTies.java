package dev.anachron.protocol.quorum;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.base.Version;

/**
 * The setting {@code ties: value}: of two versions with one number, a delete wins, and else the
 * greater value (Cassandra, Cells.resolveRegular).
 *
 * <p>Checkers order writes by their versions, so this class encodes the value's rank in the
 * version's epoch: (rank + 1) * 1000 + the coordinator's place among the nodes. The value 7 from n2
 * has the epoch 8002.
 */
final class ValueTies {
    /** The limit of nodes in a cluster, and so of a coordinator's place among them. */
    private static final long MAX_NODES = 1000;

    /**
     * Only this many bytes of a value count for its rank, since the report's JavaScript keeps an
     * epoch exactly only up to 2^53.
     */
    private static final int RANKED_BYTES = 5;

    private static final int WIDE_CHARACTER = 0xFF;

    private static final long RANK_LIMIT = 1L << (Byte.SIZE * RANKED_BYTES);

    private ValueTies() {}

    static Version ranked(Version version, Command command, Value value) {
        long rank = rank(command instanceof Command.Remove ? Value.NIL : value);
        return new Version((rank + 1) * MAX_NODES + version.epoch(), version.position());
    }

    /** Values are compared by their bytes, so a negative number is greater than a positive one. */
    private static long rank(Value value) {
        if (value.equals(Value.NIL)) {
            return RANK_LIMIT + 1;
        }
        if (value instanceof Value.Int whole) {
            return whole.number() >= 0
                    ? Math.min(whole.number(), RANK_LIMIT / 2)
                    : Math.max(RANK_LIMIT + whole.number(), RANK_LIMIT / 2);
        }
        long rank = 0;
        String text = text(value);
        int nextByte = 0;
        for (int i = 0; i < RANKED_BYTES; i++) {
            // All wide characters share one rank, so what follows them must not count.
            nextByte = nextByte == WIDE_CHARACTER
                    ? WIDE_CHARACTER
                    : i < text.length() ? Math.min(text.charAt(i), WIDE_CHARACTER) : 0;
            rank = (rank << Byte.SIZE) | nextByte;
        }
        return rank;
    }

    /**
     * Compares two versions as the store does. Long values that begin alike have one rank, and the
     * rest of them decides.
     */
    static int compare(Sibling sibling, Sibling other) {
        Version first = sibling.version();
        Version second = other.version();
        int byValue = 0;
        if (isTie(first, second)
                && (first.epoch() - 1) / MAX_NODES == (second.epoch() - 1) / MAX_NODES) {
            byValue = sibling.value() instanceof Value.Int a && other.value() instanceof Value.Int b
                    ? Long.compareUnsigned(a.number(), b.number())
                    : text(sibling.value()).compareTo(text(other.value()));
        }
        return byValue != 0 ? byValue : first.compareTo(second);
    }

    /** Whether their values decide between two versions. */
    static boolean isTie(Version version, Version other) {
        return version.position() == other.position()
                && version.epoch() > MAX_NODES
                && other.epoch() > MAX_NODES;
    }

    private static String text(Value value) {
        return value instanceof Value.Text text ? text.content() : value.text();
    }
}
