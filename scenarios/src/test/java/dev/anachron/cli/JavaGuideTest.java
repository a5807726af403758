package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program of the guide "Test in Java" prints the number that the guide states. */
@Tag("slow")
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

    private static String block(String page, String language) {
        return page.split("```" + language + "\n", -1)[1].split("```", -1)[0];
    }
}
