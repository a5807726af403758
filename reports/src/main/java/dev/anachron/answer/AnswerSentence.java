package dev.anachron.answer;

/**
 * A sentence that a generated answer may have.
 *
 * @param role as in {@link Answer.Part}
 */
record AnswerSentence(String text, Rank rank, String role) {
    /** The most important comes first. */
    enum Rank {
        /** The first result, a violation or a long outage. */
        ESSENTIAL,
        /** What the question asks about, or a remark without which the result would flatter. */
        NEEDED,
        /** The good news of a cure, or a further step. It never displaces a doubt. */
        WANTED,
        CAUSE,
        EXTRA
    }
}
