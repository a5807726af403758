package dev.anachron.answer;

/**
 * A sentence that a generated answer may have.
 *
 * @param role as in {@link Answer.Part}
 * @param size the number of sentences in the text; only a cause has more than one
 * @param addsRule whether it is a cause that ends with the rule behind its mechanism
 */
record AnswerSentence(String text, Rank rank, String role, int size, boolean addsRule) {
    AnswerSentence(String text, Rank rank, String role) {
        this(text, rank, role, 1, false);
    }

    /** Whether the terminal leaves it out below the table. */
    boolean repeatsTable() {
        return role.equals(Answer.Part.TABLE) && rank != Rank.GRAVEST;
    }

    /** The most important comes first. */
    enum Rank {
        /** The first result, a violation or a long outage. */
        ESSENTIAL,
        /** What the question asks about, or a remark without which the result would flatter. */
        NEEDED,
        /** The good news of a cure, or a further step. It never displaces a doubt. */
        WANTED,
        /** One of the wordings of the cause. An answer always has one, if there is any. */
        CAUSE,
        /** The result of a script's last step, which the picture may not show. */
        LAST_STEP,
        /** The fault without which the harm does not happen, if another sentence gives the cause. */
        FAULT,
        EXTRA,
        /** Whether the gravest harms occurred. It comes on top if the subject of a question is unknown, even below the table. */
        GRAVEST,
        /** What other variants share and what they cost. It always comes on top, and displaces nothing. */
        COMPARISON
    }
}
