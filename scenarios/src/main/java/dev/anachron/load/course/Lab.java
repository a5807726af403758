package dev.anachron.load.course;

import dev.anachron.load.Source;
import dev.anachron.load.nemesis.RandomFaultKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A lab of a course: scenarios with points, which students do not see.
 *
 * @param name the lab's name
 * @param secret determines the seeds, together with the student's name
 * @param tasks the tasks, each of which builds on the ones before
 */
public record Lab(String name, String secret, List<Task> tasks) {
    /** Stands in for a missing secret. Copies of the shipped labs may still name it. */
    static final String NO_SECRET = "change these words";

    public Lab {
        tasks = List.copyOf(tasks);
    }

    /**
     * A scenario with points, which are awarded if its expectations are met with every seed.
     *
     * @param title the title for students
     * @param seeds the number of runs
     * @param hunt follows these runs, and must find nothing; null for none
     */
    public record Task(
            String title,
            long points,
            int seeds,
            Source scenario,
            @Nullable HuntPlan hunt) {}

    /** A hunt with a fixed number of runs. An empty list leaves the choice to the hunt. */
    public record HuntPlan(long runs, List<RandomFaultKind> faults, List<Integer> nodes) {}

    /** Whether the lab has no secret, so that its points do not count. */
    public boolean isForPractice() {
        return secret.isBlank() || secret.strip().equalsIgnoreCase(NO_SECRET);
    }

    /** The points of all tasks. */
    public long points() {
        return tasks.stream().mapToLong(Task::points).sum();
    }
}
