package dev.anachron.load.course;

import dev.anachron.load.Source;
import dev.anachron.spi.Spelling;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A course: scenarios in teaching order, and which data needs which level of consistency.
 *
 * @param title the name of the course
 * @param lessons in teaching order
 * @param challenges the "Break it" exercises
 * @param levels by name of a scenario, how much it asks of its readers; the others are
 *     {@link Level#SECOND}
 * @param choices kinds of data
 */
public record Syllabus(
        String title,
        List<Lesson> lessons,
        List<Challenge> challenges,
        SortedMap<String, Level> levels,
        List<Choice> choices) {
    public Syllabus {
        lessons = List.copyOf(lessons);
        challenges = List.copyOf(challenges);
        choices = List.copyOf(choices);
    }

    /** The difficulty of a scenario. */
    public enum Level {
        FIRST,
        SECOND,
        ADVANCED;

        public String word() {
            return Spelling.of(this);
        }
    }

    /**
     * A lesson about one scenario.
     *
     * @param scenario the name of the lesson's scenario
     * @param part the part of the course that begins with this lesson; empty if it belongs to the
     *     one before
     * @param teaches what readers know afterwards
     * @param start the variant in which the exercises begin; empty for the scenario as written
     * @param exercises for readers who have seen it
     * @param questions for an exam or an interview
     * @param steps the lesson's {@link LessonScript}; null if the lesson is the scenario's own
     *     questions
     */
    public record Lesson(
            String scenario,
            String part,
            String teaches,
            String start,
            List<Exercise> exercises,
            List<Question> questions,
            @Nullable Source steps) {
        public Lesson {
            questions = List.copyOf(questions);
            exercises = List.copyOf(exercises);
        }
    }

    /**
     * A question with its answer.
     *
     * @param scenario whose run proves the answer
     * @param variant of that scenario; empty for the whole page
     */
    public record Question(String ask, String answer, String scenario, String variant) {}

    /**
     * A kind of data, and the level of consistency that it needs.
     *
     * @param data for example likes
     * @param need what an old value, or no answer, would do
     * @param level the name of the level
     */
    public record Choice(String data, String need, String level) {}

    /** The difficulty of this scenario. */
    public Level level(String scenario) {
        return levels.getOrDefault(scenario, Level.SECOND);
    }
}
