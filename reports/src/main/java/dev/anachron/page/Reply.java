package dev.anachron.page;

import dev.anachron.answer.Answer;

import java.util.List;

/** An {@link Answer} as a page stores it. */
public record Reply(String word, List<Answer.Part> parts, String more) {
    /** This value is used for a page of an earlier version. */
    public static final Reply NONE = new Reply("", List.of(), "");

    static Reply of(Answer answer) {
        return new Reply(answer.word(), answer.parts(), answer.more());
    }

    /** The main sentences, without the first word and the additional ones. */
    public String sentence() {
        return new Answer("", parts, "").text();
    }

    String withoutCaveats() {
        return new Answer(word, parts, "").text();
    }

    /** The whole answer. */
    public String text() {
        return (withoutCaveats() + " " + more).strip();
    }
}
