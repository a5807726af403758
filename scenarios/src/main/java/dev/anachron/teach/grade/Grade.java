package dev.anachron.teach.grade;

import dev.anachron.load.course.Lab;

import java.util.List;

/**
 * The result of a student's protocol.
 *
 * @param marks the result of each task
 * @param hint how the first failed task can go wrong, one line each; empty if none failed
 * @param repeats whether the protocol did the same when a run was repeated; otherwise the points
 *     depend on chance
 */
public record Grade(List<Mark> marks, List<String> hint, boolean repeats) {
    public Grade {
        marks = List.copyOf(marks);
        hint = List.copyOf(hint);
    }

    /**
     * The result of a task.
     *
     * @param points all points of the task, or none
     */
    public record Mark(Lab.Task task, long points) {}

    /** The points for all tasks. */
    public long points() {
        return marks.stream().mapToLong(Mark::points).sum();
    }
}
