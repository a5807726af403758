package dev.anachron.teach.grade;

import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.load.course.Lab;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Content;
import dev.anachron.result.JUnitXml;
import dev.anachron.result.Rendering;
import dev.anachron.result.ResultFolder;
import dev.anachron.result.WholeFile;
import dev.anachron.run.Shell;
import dev.anachron.search.shrink.Specimen;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The files of a grade: for build servers, for Gradescope and for the student. */
public record GradeFiles(Path folder) {
    /** The folder of the first failure's result. */
    public Path failure() {
        return folder.resolve(Grade.Hint.SCENARIO);
    }

    /** Fails if the files could not be written. */
    public void check() throws CannotWriteException {
        ResultFolder.check(failure(), Grade.Hint.SCENARIO);
    }

    public void writePoints(Lab lab, Grade grade) throws CannotWriteException {
        WholeFile.at(folder.resolve("results.json"))
                .write(Content.of(gradescope(grade).pretty()));
        WholeFile.at(folder.resolve("junit.xml")).write(junit(lab, grade));
    }

    /** The file of a failure that has no result. */
    public Path scenario() {
        return folder.resolve(Grade.Hint.SCENARIO + ".yaml");
    }

    public void write(Lab lab, Grade grade) throws CannotWriteException {
        writePoints(lab, grade);
        if (grade.hint().yaml().isEmpty()) {
            scenario().toFile().delete();
        } else {
            WholeFile.at(scenario()).write(Content.of(grade.hint().yaml()));
        }
        Specimen run = grade.hint().run();
        if (run != null) {
            run.write(failure(), Rendering.PAGE, Shell.found(failure()));
        } else if (Files.exists(failure())) {
            ResultFolder.delete(failure(), Grade.Hint.SCENARIO); // that of an earlier attempt
        }
    }

    /** See "Output format" in Gradescope's Autograder Specifications. */
    private static JsonObject gradescope(Grade grade) {
        JsonObject results = new JsonObject()
                .put("score", grade.points())
                .put(
                        "output",
                        (grade.repeats()
                                        ? ""
                                        : "These points depend on chance: a run did not repeat.\n")
                                + String.join("\n", grade.hint().lines()))
                .put("output_format", "text")
                .put("test_output_format", "text");
        JsonArray tests = results.putArray("tests");
        for (Grade.Mark mark : grade.marks()) {
            tests.add(new JsonObject()
                    .put("name", mark.task().title())
                    .put("score", mark.points())
                    .put("max_score", mark.task().points())
                    .put("status", mark.solved() ? "passed" : "failed")
                    .put("output", mark.cause()));
        }
        return results;
    }

    private static Content junit(Lab lab, Grade grade) {
        List<JUnitXml.Test> tests = new ArrayList<>();
        List<String> hint = grade.hint().lines();
        for (Grade.Mark mark : grade.marks()) {
            if (mark.solved()) {
                tests.add(JUnitXml.Test.passed(mark.task().title()));
            } else {
                List<String> cause = mark.cause().lines().toList();
                tests.add(new JUnitXml.Test(
                        mark.task().title(),
                        JUnitXml.Outcome.FAILED,
                        cause.get(0),
                        hint.isEmpty() ? cause : hint));
                hint = List.of();
            }
        }
        return JUnitXml.of(lab.name(), List.of(new JUnitXml.Suite(lab.name(), "lab", tests)));
    }

    /** The folder of one student among others. */
    public static GradeFiles of(Path all, String student) {
        return new GradeFiles(all.resolve(URLEncoder.encode(student, StandardCharsets.UTF_8)
                .replace("*", "%2A")
                .replaceFirst("^\\.", "%2E")));
    }
}
