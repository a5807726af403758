package dev.anachron.scenario;

import dev.anachron.subject.Subject;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The texts and slides that a scenario's author wrote for its report, besides the story, and which
 * of them a user's changes have outdated.
 *
 * @param answer the answer to the question, in sentences with values from runs;
 *     {@link Subject#NONE} to derive it
 * @param about the measure or promise that the question is about; {@link Subject#NONE} to derive it
 * @param questions questions to readers about what will happen
 * @param changed the variants with another set-up or seed than the author knew; the scenario as
 *     written has an empty name
 * @param unanswered the changed variants for which the author's answer may be false
 * @param slides the pictures that the author asks for
 * @param outdatedStories the stories of the changed variants, by their names
 */
public record Told(
        List<Sentence> answer,
        Subject about,
        List<Question> questions,
        List<String> changed,
        List<String> unanswered,
        List<AimedSlide> slides,
        SortedMap<String, String> outdatedStories) {
    public static final Told NOTHING =
            new Told(List.of(), Subject.NONE, List.of(), List.of(), List.of(), List.of());

    public Told {
        answer = List.copyOf(answer);
        questions = List.copyOf(questions);
        changed = List.copyOf(changed);
        unanswered = List.copyOf(unanswered);
        slides = List.copyOf(slides);
        outdatedStories = Collections.unmodifiableSortedMap(new TreeMap<>(outdatedStories));
    }

    /** The texts without outdated stories. */
    public Told(
            List<Sentence> answer,
            Subject about,
            List<Question> questions,
            List<String> changed,
            List<String> unanswered,
            List<AimedSlide> slides) {
        this(answer, about, questions, changed, unanswered, slides, new TreeMap<>());
    }

    /** A copy that also has the stories which the variants had before they were changed. */
    public Told withOutdated(SortedMap<String, String> stories) {
        return new Told(answer, about, questions, changed, unanswered, slides, stories);
    }

    /** The texts after some variants were changed, without the questions about these. */
    public Told after(List<String> changed, List<String> unanswered) {
        List<Question> valid = questions.stream()
                .filter(question -> !changed.contains(question.variant()))
                .toList();
        return new Told(answer, about, valid, changed, unanswered, slides);
    }

    /**
     * A question to a reader who has seen a run up to some moment.
     *
     * @param variant the variant; empty for the scenario as written
     * @param atNanos the moment; negative for the decisive one
     * @param ask the question
     * @param choices the possible answers
     * @param right the correct answer
     * @param reason the explanation
     * @param decidedNanos the moment that shows the answer; negative if the page finds it
     */
    public record Question(
            String variant,
            long atNanos,
            String ask,
            List<String> choices,
            String right,
            String reason,
            long decidedNanos) {
        /** The moment at which a promise breaks. */
        public static final long DECISIVE = -1;

        public Question {
            choices = List.copyOf(choices);
        }
    }
}
