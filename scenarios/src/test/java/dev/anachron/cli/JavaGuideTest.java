package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The programs that run a scenario from Java print what the manual states. */
@Tag("long")
class JavaGuideTest {
    @Test
    void theProgramCountsTheStaleReadsOfTheReadme(@TempDir Path folder) throws Exception {
        String guide = Files.readString(Path.of("../docs/guide/java.md"));
        Files.writeString(folder.resolve("Stale.java"), block(guide, "java"));
        Files.writeString(
                folder.resolve("stale.yaml"),
                block(Files.readString(Path.of("../README.md")), "yaml"));

        Ran ran = Java.current()
                .run(
                        folder,
                        Map.of(),
                        List.of("-cp", System.getProperty("java.class.path"), "Stale.java"));

        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(guide).contains("prints `" + ran.out().strip() + "`");
    }

    /** It needs Python. */
    @Test
    void theExampleCountsTheMessagesOfAProgram(@TempDir Path folder) throws Exception {
        Path examples = Path.of("../docs/examples");
        String program = Files.readString(examples.resolve("Messages.java"));
        assertThat(program).contains("duration: 20s");
        Files.writeString(
                folder.resolve("Messages.java"),
                program.replace("duration: 20s", "duration: 20ms"));
        Files.copy(examples.resolve("store.py"), folder.resolve("store.py"));

        Ran ran = Java.current()
                .run(
                        folder,
                        Map.of(),
                        List.of(
                                "-cp",
                                System.getProperty("java.class.path"),
                                "Messages.java",
                                "store.py"));

        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(ran.out().lines())
                .hasSize(5)
                .allMatch(line -> line.matches("[1-9]\\d* messages per second"));
    }

    private static String block(String page, String language) {
        return page.split("```" + language + "\n", -1)[1].split("```", -1)[0];
    }
}
