package dev.anachron.cli.teach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anachron.Sample;
import dev.anachron.cli.Ran;
import dev.anachron.load.course.Lab;
import dev.anachron.load.course.LabReader;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.store.TraceStores;
import dev.anachron.teach.grade.Grade;
import dev.anachron.teach.grade.Grading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The Raft lab, with solutions in three languages. {@code -Danachron.students=20} grades them under
 * more names.
 */
@Sample.OneTestIn(3)
class RaftLabTest {
    private static final Path LAB = Path.of("../docs/labs/raft");
    private static final Path SOLUTIONS = Path.of("src/test/resources/dev/anachron/cli/raft-lab");

    @TempDir
    Path folder;

    /**
     * With a secret, programs are confined. Wrong programs keep the practice seeds, for which their
     * causes are known.
     */
    private String secret = "";

    @Test
    @Tag("long")
    void theSolutionInJavaGetsAllPoints() throws IOException {
        assertAllPoints(java(text -> text));
    }

    @Test
    @Tag("long")
    void theSolutionInPythonGetsAllPoints() throws IOException {
        assertAllPoints(python(text -> text));
    }

    @Test
    @Tag("long")
    void theSolutionInGoGetsAllPointsAndItsStarterNone() throws IOException {
        assumeTrue(System.getProperty("anachron.go") != null, "no Go is named");
        Path sources = Files.createDirectory(folder.resolve("go"));
        for (Path file : List.of(
                LAB.resolve("go/go.mod"),
                LAB.resolve("go/node.go"),
                SOLUTIONS.resolve("raft.go"))) {
            Files.copy(file, sources.resolve(file.getFileName()));
        }
        assertAllPoints(sources);
        assertThat(grade(LAB.resolve("go"), "ann").out()).contains("\n0 of 100 points");
    }

    @ParameterizedTest
    @ValueSource(strings = {"python/raft.py", "java/Raft.java"})
    @Tag("long")
    void aStarterGetsNoPoints(String starter) throws IOException {
        assertThat(grade(LAB.resolve(starter), "ann").out())
                .contains("\n0 of 100 points", "Expected availability", "but it was 0%");
    }

    @Test
    @Tag("long")
    void aWrongProgramIsToldItsDecision() throws Exception {
        assertThat(firstFailure(python(text -> text.replace("self.vote in (None, src) and", ""))))
                .contains("one-vote-per-term", "but it had voted for");
    }

    @Test
    @Tag("long")
    void faultlessFactsDoNotMakeUpForWrongAnswers() throws Exception {
        assertThat(firstFailure(
                        java(text -> text.replace("store.put(key,", "store.putIfAbsent(key,"))))
                .contains("2a.", "linearizability is violated");
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource(
            delimiter = '|',
            value = {
                "System.exit(3); | ended with exit code 3",
                "while (term >= 0) System.out.println(term); | floods",
                "while (term >= 0) {} | hangs",
                "log.firstKey(); | NoSuchElementException"
            })
    @Sample.OneRowIn(4)
    void aJavaProgramFailsWithItsCauseAndLine(String statement, String cause) throws Exception {
        assertThat(firstFailure(java(text -> text.replace("votes.clear();", statement))))
                .contains(cause, "in onTimer (Raft.java:");
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({
        "mistakes.txt, 1",
        "later-mistakes.txt, 1",
        "missed-mistakes.txt, 5",
        "variations.txt, 10"
    })
    @EnabledIfSystemProperty(named = "anachron.mistakes", matches = ".+")
    void mistakesLosePointsAndVariationsNone(String file, int passing) throws Exception {
        Lab lab = LabReader.read(LAB.resolve("lab.yaml"));
        // Seeds do not depend on the order, and most mistakes fail a quick task.
        Lab huntsLast = new Lab(
                lab.name(),
                lab.secret(),
                lab.tasks().stream()
                        .sorted(Comparator.comparing(task -> task.hunt() != null))
                        .toList());
        List<String> passed = new ArrayList<>();
        for (String row : Files.readAllLines(SOLUTIONS.resolve(file))) {
            String name = row.split(" \\| ", -1)[0];
            if (!row.startsWith("#")
                    && (file + " " + name).matches(System.getProperty("anachron.mistakes"))) {
                OwnProtocols own = OwnProtocols.from(List.of(changed(file, name)), List.of());
                try (own;
                        TraceStores stores = TraceStores.temporary()) {
                    Grading.of(huntsLast, "ann", stores, mark -> {
                        if (!mark.solved()) {
                            throw new CancellationException(
                                    mark.task().title() + ": " + mark.cause());
                        }
                    });
                    passed.add(name);
                    System.out.println("## " + name + ": all points");
                } catch (CancellationException lost) {
                    System.out.println("## " + name + ": " + lost.getMessage());
                    assertThat(file).as(name).endsWith("mistakes.txt");
                }
            }
        }
        assertThat(passed).hasSizeLessThanOrEqualTo(passing);
    }

    private Path changed(String file, String name) throws IOException {
        String[] cells = Files.readAllLines(SOLUTIONS.resolve(file)).stream()
                .filter(row -> row.startsWith(name))
                .findFirst()
                .orElseThrow()
                .replace("\\n", "\n")
                .split(" \\| ", -1);
        return python(text -> {
            String code = text;
            for (int i = 1; i < cells.length; i += 2) {
                assertThat(code).containsOnlyOnce(cells[i]);
                code = code.replace(cells[i], cells[i + 1]);
            }
            return code;
        });
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({
        "counts replies of an old term, 2c, a quorum is 3 of 5",
        "counts votes of an old term, 1c, a quorum is 3 of 5",
        "truncates at each append, 2b, which it had acknowledged",
        "forgets the last term, 5c, election-restriction is violated",
        "does not save a truncation, 3c, linearizability is violated",
        "does not save its vote, 3c, before its crash",
        "demands both, 2d, did not recover in time",
        "does not answer a snapshot, 5d, did not recover in time"
    })
    @Sample.OneRowIn(4)
    void aClassicMistakeIsNamed(String mistake, String task, String cause) throws Exception {
        assertThat(grade(changed("mistakes.txt", mistake), "ann", "--task", task)
                        .out())
                .contains("\n0 of 5 points", cause);
    }

    /** The program would end with an error at its first message after the wrong step. */
    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"5b", "1b"})
    void aTaskEndsAtItsFirstBrokenRule(String task) throws IOException {
        Path code = python(
                text -> text.replace("self.log = {}", "self.log = {}; self.wrong = False")
                        .replace(
                                "        if body[\"type\"] in",
                                "        assert not self.wrong\n        if body[\"type\"] in")
                        .replace(
                                "if self.term_at(index) != entry[\"term\"]:",
                                "self.wrong |= self.term_at(index) == entry[\"term\"] and body['previous'] + len(body['entries']) < self.last()\n            if True:"));
        assertThat(grade(code, "ann", "--task", task).out())
                .contains("\n0 of 5 points", "violated the rule acknowledged-entries-stay")
                .doesNotContain("AssertionError", "chance");
    }

    @Test
    @Tag("long")
    void aFixedLeaderIsToldThatNoOtherWasElected() throws Exception {
        assertThat(grade(
                                python(text -> text.replace(
                                        "set_timer(\"timer\", random",
                                        "self.me == 'n1' and set_timer(\"timer\", random")),
                                "ann",
                                "--task",
                                "2a")
                        .out())
                .contains("No new leader was elected after the leader was cut off");
    }

    @Test
    @Tag("long")
    void factsWithoutRaftEarnNothing() throws Exception {
        assertThat(grade(
                                joined(
                                        "not-raft.py",
                                        text -> text,
                                        LAB.resolve("python/raft.py"),
                                        "# Plumbing"),
                                "ann")
                        .out())
                .contains("\n0 of 100 points", "has no services", "by messages");
        assertThat(grade(changed("mistakes.txt", "answers writes"), "ann", "--task", "2a")
                        .out())
                .containsPattern("acknowledges c\\d's write .*which is in no committed entry");
    }

    @Test
    @Tag("long")
    void noVariableSurvivesACrash() throws Exception {
        assertThat(grade(
                                python(
                                        text -> "starts = []\n"
                                                + text.replace(
                                                        "self.log = {}",
                                                        "self.log = {}; starts.append(me); assert starts == [me]")),
                                "ann",
                                "--task",
                                "3a")
                        .out())
                .contains("10 of 10 points");
    }

    @Test
    @Tag("long")
    void aSolutionThatWaitsByItselfStillGetsItsPoints() throws Exception {
        assertThat(grade(
                                joined(
                                        "raft.py",
                                        text -> text,
                                        SOLUTIONS.resolve("plumbing-with-select.py"),
                                        "# Plumbing"),
                                "ann",
                                "--task",
                                "3a")
                        .out())
                .contains("10 of 10 points")
                .doesNotContain("chance");
    }

    private void assertAllPoints(Path solution) throws IOException {
        secret = "\nsecret: two boats";
        for (int i = 1; i <= Integer.getInteger("anachron.students", 1); i++) {
            Ran ran = grade(solution, "student" + i);
            assertThat(ran.out())
                    .as(ran.err())
                    .contains("100 of 100 points")
                    .doesNotContain("chance");
        }
    }

    /** In the sample, each task has one seed and each hunt a few runs. */
    private Path lab() throws IOException {
        Path copy = Files.createDirectories(folder.resolve("lab"));
        try (Stream<Path> files = Files.list(LAB)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String text = Files.readString(file).replace("\ntasks:", secret + "\ntasks:");
                Files.writeString(
                        copy.resolve(file.getFileName()),
                        Sample.isActive()
                                ? text.replaceAll("runs: \\d+", "runs: 8")
                                        .replaceAll("seeds: \\d+", "seeds: 1")
                                        .replace(".yaml }", ".yaml, seeds: 1 }")
                                : text);
            }
        }
        return copy.resolve("lab.yaml");
    }

    private Ran grade(Path code, String student, String... more) throws IOException {
        return Ran.of(Stream.concat(
                        Stream.of(
                                "grade",
                                lab().toString(),
                                "--with",
                                code.toString(),
                                "--student",
                                student,
                                "--out",
                                folder.resolve("out").toString()),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    /** The first failed task with its hint; empty if there is none. */
    private static String firstFailure(Path code) throws Exception {
        Lab lab = LabReader.read(LAB.resolve("lab.yaml"));
        OwnProtocols own = OwnProtocols.from(List.of(code), List.of());
        try (own;
                TraceStores stores = TraceStores.temporary()) {
            for (Lab.Task task : lab.tasks()) {
                Grade grade = Grading.of(
                        new Lab(lab.name(), lab.secret(), List.of(task)),
                        "ann",
                        stores,
                        mark -> {});
                if (grade.points() == 0) {
                    return task.title() + "\n" + String.join("\n", grade.hint().lines());
                }
            }
        }
        return "";
    }

    private Path python(UnaryOperator<String> change) throws IOException {
        return joined("raft.py", change, LAB.resolve("python/raft.py"), "# Plumbing");
    }

    private Path java(UnaryOperator<String> change) throws IOException {
        return joined("Raft.java.txt", change, LAB.resolve("java/Raft.java"), "// Plumbing");
    }

    private Path joined(String solution, UnaryOperator<String> change, Path starter, String mark)
            throws IOException {
        String whole = Files.readString(starter);
        return Files.writeString(
                folder.resolve(starter.getFileName()),
                change.apply(Files.readString(SOLUTIONS.resolve(solution)))
                        + whole.substring(whole.indexOf(mark)));
    }
}
