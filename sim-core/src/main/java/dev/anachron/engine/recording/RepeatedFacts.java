package dev.anachron.engine.recording;

import dev.anachron.base.Described;
import dev.anachron.base.Fingerprint;
import dev.anachron.spi.Fact;
import dev.anachron.trace.OmittedFacts;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the facts with which one node only repeats itself, as when it applies its log again after a
 * restart. Of a long row of them, the trace keeps the first and the last; else it would grow with
 * restarts times entries. A fact that differs from the node's last one at its position ends the
 * row, so the checkers see it.
 */
final class RepeatedFacts {
    /** The mark of a fact that the trace leaves out. */
    static final int OMITTED = -1;

    /** Shorter rows stay whole, so that the trace of a small example shows every step. */
    private static final int ROW_AT_LEAST = 64;

    private final Fingerprint fingerprint = new Fingerprint();
    private final Kind applied = new Kind();
    private final Kind chosen = new Kind();

    /** For the facts of the present handler; null while it has no long row. */
    private int @Nullable [] marks;

    private int factCount;

    /**
     * Takes the facts of one handler.
     *
     * @return for each fact {@link #OMITTED}, or the number of facts omitted before it; null if all
     *     are kept
     */
    int @Nullable [] take(Fact[] all, int count) {
        marks = null;
        factCount = count;
        for (int i = 0; i < count; i++) {
            switch (all[i]) {
                case Fact.Apply apply -> {
                    long hash = hash(apply, apply.content(), apply.command());
                    applied.take(i, apply.entry().position(), apply.effective() ? hash : ~hash);
                }
                case Fact.Chosen choice ->
                    chosen.take(
                            i,
                            choice.proposal().position(),
                            hash(choice, choice.value(), choice.command()));
                // Any other fact must find the state of the node as it was then.
                default -> endRows();
            }
        }
        endRows();
        return marks;
    }

    /** Contents may differ in fields that they do not describe. */
    private long hash(Fact fact, Described content, @Nullable Described command) {
        fingerprint.take(fact);
        fingerprint.mix(content.hashCode());
        fingerprint.mix(Objects.hashCode(command));
        return fingerprint.hash();
    }

    private void endRows() {
        applied.endRow();
        chosen.endRow();
    }

    /**
     * The facts of one class. It keeps only hashes, since a long run must be able to forget its
     * entries.
     */
    private final class Kind {
        /** By position; 0 for none. */
        private long[] hashes = {};

        private long highest;

        /** The places of the present row's facts among those of the handler. */
        private int[] row = {};

        private int length;
        private long lastInRow;

        void take(int place, long position, long hash) {
            if (!OmittedFacts.isRemembered(position, highest)) {
                endRows();
                return;
            }
            int at = (int) position;
            highest = Math.max(highest, position);
            if (at >= hashes.length) {
                hashes = Arrays.copyOf(hashes, at + at / 2 + 16);
            }
            if (hashes[at] != hash || hash == 0) {
                hashes[at] = hash;
                endRow();
                return;
            }
            if (position != lastInRow + 1) {
                endRow();
            }
            if (length == row.length) {
                row = Arrays.copyOf(row, 2 * length + 16);
            }
            row[length++] = place;
            lastInRow = position;
        }

        void endRow() {
            if (length >= ROW_AT_LEAST) {
                int[] found = marks == null ? new int[factCount] : marks;
                for (int i = 1; i < length - 1; i++) {
                    found[row[i]] = OMITTED;
                }
                found[row[length - 1]] = length - 2;
                marks = found;
            }
            length = 0;
        }
    }
}
