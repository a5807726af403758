package dev.anachron.teach.grade;

import dev.anachron.load.course.Lab;
import dev.anachron.search.shrink.Specimen;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a student's protocol.
 *
 * @param marks the result of each task
 * @param hint an example of the first failure
 * @param repeats whether the protocol did the same when a run was repeated; otherwise the points
 *     depend on chance
 */
public record Grade(List<Mark> marks, Hint hint, boolean repeats) {
    public Grade {
        marks = List.copyOf(marks);
    }

    /** The points so far, which stand if the grading is stopped. */
    public static Grade soFar(Lab lab, List<Mark> marks) {
        List<Mark> all = new ArrayList<>(marks);
        for (Lab.Task task : lab.tasks().subList(marks.size(), lab.tasks().size())) {
            all.add(new Mark(task, "The grading was stopped before this task had ended."));
        }
        return new Grade(all, Hint.NONE, true);
    }

    /** No points, for code that cannot be run. */
    public static Grade unusable(Lab lab, String why) {
        return new Grade(
                lab.tasks().stream()
                        .map(task -> new Mark(task, "The code cannot be run."))
                        .toList(),
                new Hint(why.lines().toList(), null),
                true);
    }

    /**
     * The result of a task.
     *
     * @param cause why it failed; empty if it is solved
     */
    public record Mark(Lab.Task task, String cause) {
        public boolean solved() {
            return cause.isEmpty();
        }

        /** All points of the task, or none. */
        public long points() {
            return solved() ? task.points() : 0;
        }
    }

    /**
     * A failure for the student.
     *
     * @param run the run that the lines describe; null if there is none
     * @param yaml the failing scenario, if its run could not be made; otherwise empty
     */
    public record Hint(List<String> lines, @Nullable Specimen run, String yaml) {
        Hint(List<String> lines, @Nullable Specimen run) {
            this(lines, run, "");
        }

        /** The name of the run's scenario. */
        public static final String SCENARIO = "first-failure";

        static final Hint NONE = new Hint(List.of(), null);
    }

    /** The points for all tasks. */
    public long points() {
        return marks.stream().mapToLong(Mark::points).sum();
    }
}
