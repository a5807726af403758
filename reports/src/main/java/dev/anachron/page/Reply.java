package dev.anachron.page;

import dev.anachron.answer.Answer;

import java.util.List;

/** An {@link Answer} as a page stores it. */
public record Reply(String word, List<Answer.Part> parts, String more) {
    static Reply of(Answer answer) {
        return new Reply(answer.word(), answer.parts(), answer.more());
    }

    /** The answers that get a line each. */
    public List<String> lines() {
        return parts.stream()
                .filter(part -> part.role().equals(Answer.Part.LINE))
                .map(part -> part.text().strip())
                .toList();
    }

    /** The answer without its lines and additional sentences. */
    String withoutCaveats() {
        return new Answer(word, parts, "").textWithout(Answer.Part.LINE);
    }

    /** The whole answer. */
    public String text() {
        return (new Answer(word, parts, "").text() + " " + more).strip();
    }
}
