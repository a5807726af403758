package dev.anachron.page;

import java.util.List;

/**
 * The links from a page of a course to the other pages of its lesson, and to the next lesson.
 *
 * @param number the place of the lesson in the course, from 1; 0 for a page outside a course
 * @param lessons the number of lessons in the course
 * @param lesson the address of the lesson
 * @param report the file of its scenario's report
 * @param exercises the file of its exercises; empty if it has none
 * @param challenge the file of its next "Break it" exercise; empty if it has none
 * @param next the address of the next lesson; empty after the last one
 * @param order the names of the course's results, in the order in which they are copied
 */
public record LessonLinks(
        int number,
        int lessons,
        String lesson,
        String report,
        String exercises,
        String challenge,
        String next,
        List<String> order) {
    /** For a page outside a course. */
    public static final LessonLinks NONE = new LessonLinks(0, 0, "", "", "", "", "", List.of());
}
