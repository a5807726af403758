package dev.anachron.teach.course;

import dev.anachron.library.Library;
import dev.anachron.load.Source;
import dev.anachron.load.course.Syllabus;
import dev.anachron.load.course.SyllabusReader;

/** A lecturer's syllabus, with the kinds of exercises that the built-in one lacks. */
public final class OwnCourse {
    private OwnCourse() {}

    public static Syllabus read() throws Exception {
        return SyllabusReader.read(
                Source.read("src/test/resources/course/own.yaml", "a syllabus"),
                new Library().names());
    }
}
