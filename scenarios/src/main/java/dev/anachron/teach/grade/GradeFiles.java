package dev.anachron.teach.grade;

import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.load.course.Lab;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Content;
import dev.anachron.result.JUnitXml;
import dev.anachron.result.JsonTree;
import dev.anachron.result.ListedFolder;
import dev.anachron.result.Rendering;
import dev.anachron.result.ResultFolder;
import dev.anachron.search.shrink.Specimen;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/**
 * Writes a student's grade into a folder: points for Gradescope, JUnit XML for build servers, and a
 * log and the first failure for the student.
 */
public record GradeFiles(Path folder) {
    public static final String TABLE = "grades.csv";
    private static final String KIND = "a grade";
    private static final String POINTS = "results.json";
    private static final String JUNIT = "junit.xml";
    private static final String LOG = "grade.log";
    private static final String SCENARIO = Grade.Hint.SCENARIO + ".yaml";
    private static final List<String> NAMES = List.of(POINTS, JUNIT, LOG, SCENARIO);

    /** The folder of the first failure's result. */
    public Path failure() {
        return folder.resolve(Grade.Hint.SCENARIO);
    }

    /**
     * Throws if the files may not be written, for example because they would replace foreign ones.
     */
    public void check() throws CannotWriteException {
        guardedFolder().check(List.of(POINTS, JUNIT, SCENARIO));
        ResultFolder.check(failure(), Grade.Hint.SCENARIO);
    }

    /** As {@link #check}, for a student of a class, who also gets a log. */
    public void checkWithLog() throws CannotWriteException {
        check();
        guardedFolder().check(List.of(LOG));
    }

    private ListedFolder guardedFolder() {
        return new ListedFolder(folder, KIND, hasGrade() ? NAMES : List.of());
    }

    /** Whether the folder has Anachron's points, and not another program's file of that name. */
    private boolean hasGrade() {
        try {
            return JsonTree.of(Files.readString(points())).has("test_output_format");
        } catch (IOException | JacksonException e) {
            return false;
        }
    }

    /** The folder with the table of a class, and with a folder for each student. */
    public static ListedFolder ofClass(Path classFolder) {
        boolean graded = Stream.ofNullable(classFolder.toFile().listFiles())
                .flatMap(Stream::of)
                .anyMatch(student -> new GradeFiles(student.toPath()).hasGrade());
        return new ListedFolder(classFolder, KIND, graded ? List.of(TABLE) : List.of());
    }

    /** The file with the points, for Gradescope. */
    public Path points() {
        return folder.resolve(POINTS);
    }

    public void deletePoints() throws CannotWriteException {
        guardedFolder().delete(POINTS);
    }

    public void writePoints(Lab lab, Grade grade) throws CannotWriteException {
        guardedFolder().write(POINTS, Content.of(gradescope(grade).pretty()));
        guardedFolder().write(JUNIT, junit(lab, grade));
    }

    public Path log() {
        return folder.resolve(LOG);
    }

    public void writeLog(Content printed) throws CannotWriteException {
        guardedFolder().write(LOG, printed);
    }

    /** The file with the failing scenario, which is written if there is no run to show. */
    public Path scenario() {
        return folder.resolve(SCENARIO);
    }

    public void write(Lab lab, Grade grade) throws CannotWriteException {
        writePoints(lab, grade);
        if (grade.hint().yaml().isEmpty()) {
            guardedFolder().delete(SCENARIO);
        } else {
            guardedFolder().write(SCENARIO, Content.of(grade.hint().yaml()));
        }
        Specimen run = grade.hint().run();
        if (run != null) {
            run.write(failure(), Rendering.PAGE);
        } else if (Files.exists(failure())) {
            ResultFolder.delete(failure(), Grade.Hint.SCENARIO); // an earlier attempt left it
        }
    }

    /** See "Output format" in Gradescope's Autograder Specifications. */
    private static JsonObject gradescope(Grade grade) {
        String chance =
                grade.repeats() ? "" : "These points depend on chance: a run did not repeat.\n";
        JsonObject results = new JsonObject()
                .put("score", grade.points())
                .put("output", chance + String.join("\n", grade.hint().lines()))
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
                        cause.getFirst(),
                        hint.isEmpty() ? cause : hint));
                hint = List.of();
            }
        }
        return JUnitXml.of(lab.name(), List.of(new JUnitXml.Suite(lab.name(), "lab", tests)));
    }

    /** The folder of one student among others. */
    public static GradeFiles of(Path classFolder, String student) {
        return new GradeFiles(classFolder.resolve(URLEncoder.encode(student, StandardCharsets.UTF_8)
                .replace("*", "%2A")
                .replaceFirst("^\\.", "%2E")));
    }
}
