package dev.anachron.cli.teach;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.cli.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code grade}, with the lab that comes with the program. */
@Tag("long")
@Sample.OneTestIn(2)
class GradeTest {
    private static final Path LAB = Path.of("../docs/labs/backup-store");

    @TempDir
    Path folder;

    private String grade(Path lab, Path source, String student) {
        StringWriter said = new StringWriter();
        PrintWriter to = new PrintWriter(said);
        String[] command = {
            "grade",
            lab.toString(),
            "--with",
            source.toString(),
            "--student",
            student,
            "--out",
            folder.resolve("out").toString()
        };
        Main.run(command, to, to);
        return said.toString();
    }

    private static Path step(int number) {
        return LAB.resolve("step-" + number).resolve("BackupStore.java");
    }

    @ParameterizedTest(name = "step {0}: {1} points")
    @CsvSource({"0, 0", "1, 10", "2, 30", "3, 60", "4, 100"})
    void eachStepIsWorthMore(int step, int points) {
        assertThat(grade(LAB.resolve("lab.yaml"), step(step), "alice"))
                .contains("· alice", "\n" + points + " of 100 points");
    }

    @Test
    void theHintIsASmallRunAndNotTheScenario() {
        String said = grade(LAB.resolve("lab.yaml"), step(2), "alice");
        assertThat(said)
                .contains("The first task that failed can go wrong like this:")
                .contains("linearizability is violated: ")
                .doesNotContain("every-write", "seed", "latency");
        assertThat(grade(LAB.resolve("lab.yaml"), step(2), "alice"))
                .as("the same again")
                .isEqualTo(said);
    }

    @Test
    void theHintTellsOfTheCrashThatLostTheWrite() {
        assertThat(grade(LAB.resolve("lab.yaml"), step(1), "alice"))
                .contains("n1 crashed.", "n1 restarted.")
                .doesNotContain("had not applied any entry");
    }

    @Test
    void aProtocolThatFailsGetsItsMessage() throws IOException {
        Path broken = folder.resolve("BackupStore.java");
        Files.writeString(
                broken,
                Files.readString(step(0))
                        .replace("-> {};", "-> { throw new IllegalStateException(\"oh\"); };"));
        assertThat(grade(LAB.resolve("lab.yaml"), broken, "alice"))
                .contains("0 of 100 points", "n1 failed handling Request", "oh in BackupStore")
                .containsPattern("\\(BackupStore\\.java:\\d+\\)");
    }

    @Test
    void aProtocolWithItsOwnRandomNumbersIsToldThatItsPointsDependOnChance() throws IOException {
        String right = Files.readString(step(4));
        Path random = folder.resolve("BackupStore.java");
        Files.writeString(random, right.replace("out.send(", "if (Math.random() < 0.5) out.send("));
        assertThat(grade(LAB.resolve("lab.yaml"), random, "alice"))
                .contains("These points depend on chance");
        assertThat(grade(LAB.resolve("lab.yaml"), step(4), "alice"))
                .doesNotContain("depend on chance");
    }

    @Test
    void mistakesInTheLabHaveTheirPlace() throws IOException {
        Path lab = folder.resolve("lab.yaml");
        Files.writeString(lab, """
                lab: Mistakes
                secret: x
                tasks:
                  - { title: One, scenario: ../../elsewhere.yaml }
                  - { title: Two, scenario: missing.yaml }
                  - { titel: Three, scenario: missing.yaml }
                """);
        assertThat(grade(lab, step(0), "alice"))
                .contains("lab.yaml:4:19: '../../elsewhere.yaml' is elsewhere; expected a scenario")
                .contains("lab.yaml:5:19: ", "missing.yaml: there is no such file")
                .contains("lab.yaml:6:7: unknown key 'titel'");
    }
}
