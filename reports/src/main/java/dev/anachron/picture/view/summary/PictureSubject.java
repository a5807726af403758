package dev.anachron.picture.view.summary;

import dev.anachron.base.Counts;
import dev.anachron.explain.Claim;
import dev.anachron.explain.CoordinationClaim;

import java.util.List;

/**
 * What the picture of a run is about: a wrong operation and the one that it missed, wrong actions
 * of nodes, or a typical operation.
 *
 * @param kind the kind of error
 * @param wrong the number of the wrong operation; -1 for none
 * @param missed the number of the operation that it did not see; without an error, that of the
 *     operation to show; -1 for none
 * @param sinceNanos the beginning of the error; earlier events appear only in the strip
 * @param extent the number of errors in words, if they are counted: {@code 3 lost writes}
 * @param feats the error as actions of nodes, if it does not concern an operation
 */
public record PictureSubject(
        Kind kind, int wrong, int missed, long sinceNanos, String extent, List<Feat> feats) {

    /** A run without an error. */
    public static final PictureSubject GOOD =
            new PictureSubject(Kind.NOTHING, FilmRecords.NONE, FilmRecords.NONE, 0, "");

    public PictureSubject {
        feats = List.copyOf(feats);
    }

    /** An error that concerns an operation, or none. */
    public PictureSubject(Kind kind, int wrong, int missed, long sinceNanos, String extent) {
        this(kind, wrong, missed, sinceNanos, extent, List.of());
    }

    /** An error that the actions of nodes show. */
    public static PictureSubject of(List<Feat> feats) {
        return new PictureSubject(Kind.NOTHING, FilmRecords.NONE, FilmRecords.NONE, 0, "", feats);
    }

    /** Whether the subject is a typical operation, without an error. */
    boolean isTypical() {
        return wrong < 0 && missed >= 0;
    }

    /** Whether an operation is the wrong one or the one that it missed. */
    boolean isAbout(FilmRecords.DrawnOperation call) {
        return call.id() == wrong || call.id() == missed;
    }

    /**
     * This subject, or that of a read from a client's outdated copy if the story has one. Only the
     * story knows which write the copy lacked.
     */
    PictureSubject toldBy(List<Claim> story) {
        for (Claim claim : story) {
            if (claim instanceof CoordinationClaim.OldCopy old) {
                return new PictureSubject(
                        Kind.OLD, old.operation().id(), old.write().id(), sinceNanos, extent);
            }
        }
        return this;
    }

    /**
     * An action of a node.
     *
     * @param decided the value that the node decided; empty for other actions
     * @param wrong why the action is an error; empty if it is none
     * @param cause the input that the node was handling
     */
    public record Feat(
            long atNanos, String node, String caption, String decided, String wrong, int cause) {}

    /** The ways in which an operation can be wrong. */
    public enum Kind {
        NOTHING("", "", ""),
        /** A read returned a value that had been replaced. */
        OLD("old!", "stale read", "stale reads"),
        /**
         * A read returned a value older than an earlier read did, though neither value was
         * certainly replaced.
         */
        BACK("went back!", "answer older than before", "answers older than before"),
        /** A read returned several values, where a single copy would have one. */
        SEVERAL("several values!", "answer with several values", "answers with several values"),
        /** A read returned a value that no order of all operations explains. */
        IMPOSSIBLE("fits no order!", "answer that fits no order", "answers that fit no order"),
        /** Two reads after the last change returned different values. */
        APART("copies differ!", "answer that differs", "answers that differ"),
        /** A change took effect although it should have been refused. */
        LATE("too late!", "late write", "late writes"),
        /** A client waited long for its answer, which is correct. */
        WAITED("after a long wait!", "long wait", "long waits"),
        /** A transaction was not isolated from others. */
        MIXED("not isolated!", "transaction not isolated", "transactions not isolated"),
        /** Two clients were told that they had got the same thing. */
        TWICE("already taken!", "taken twice", "taken twice"),
        /** A deletion had no effect in the end. */
        RETURNED("back again!", "deleted item back", "deleted items back"),

        /** An acknowledged write is gone. */
        LOST("gone!", "lost write", "lost writes");

        private final String cry;
        private final String singular;
        private final String plural;

        Kind(String cry, String singular, String plural) {
            this.cry = cry;
            this.singular = singular;
            this.plural = plural;
        }

        /** The words with which a caption names the error. */
        public String cry() {
            return cry;
        }

        /** The number with its noun; {@code additions} if all these errors are about additions. */
        String count(long number, boolean additions) {
            if (additions && (this == LOST || this == LATE)) {
                return Counts.of(number, this == LOST ? "lost addition" : "late addition");
            }
            return Counts.of(number, singular, plural);
        }

        /** Whether the request is wrong, not its answer. */
        boolean ofRequest() {
            return this == LATE || this == MIXED || this == TWICE;
        }

        /** Whether the answer to a read is wrong. */
        boolean ofRead() {
            return switch (this) {
                case OLD, BACK, SEVERAL, IMPOSSIBLE, APART, RETURNED -> true;
                default -> false;
            };
        }
    }
}
