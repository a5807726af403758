package dev.anachron.teach.course;

import dev.anachron.library.Library;
import dev.anachron.load.course.Syllabus;
import dev.anachron.load.course.SyllabusReader;
import dev.anachron.load.yaml.SourceFiles;

/** A lecturer's syllabus, with the kinds of exercises that the built-in one lacks. */
public final class OwnCourse {
    private OwnCourse() {}

    public static Syllabus read() throws Exception {
        return SyllabusReader.read(
                SourceFiles.read("src/test/resources/course/own.yaml", "a syllabus"),
                new Library().names());
    }
}
