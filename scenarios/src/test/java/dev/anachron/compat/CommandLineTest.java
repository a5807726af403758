package dev.anachron.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts that were written for an earlier release find its commands, options and files. */
@Tag("slow")
class CommandLineTest {
    private static final Path RELEASE = Archives.ALL.resolve("a291d62");

    @TempDir
    private Path folder;

    @Test
    void everyCommandHasItsOptions() throws IOException {
        for (String line : Files.readAllLines(RELEASE.resolve("options.txt"))) {
            List<String> words = List.of(line.split(" ", -1));
            Ran help = Ran.of("help", words.get(0));
            assertThat(help.code()).as(line).isZero();
            assertThat(help.out().split("[^a-z-]+", -1))
                    .containsAll(words.subList(1, words.size()));
        }
    }

    @Test
    void aRunWritesEveryFile() throws IOException {
        Path result = folder.resolve("result");
        Ran ran =
                Ran.of("run", RELEASE.resolve("kept.yaml").toString(), "--out", result.toString());
        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(Files.readAllLines(RELEASE.resolve("files.txt")))
                .isNotEmpty()
                .allSatisfy(file -> assertThat(result.resolve(file)).isNotEmptyFile());
    }

    @Test
    void aLabIsGraded() throws IOException {
        Path lab = Archives.unpacked("a291d62", "own", folder).resolve("lab");
        Ran ran = Ran.of(
                "grade",
                lab.resolve("lab.yaml").toString(),
                "--with",
                lab.resolve("BackupStore.java").toString(),
                "--student",
                "alice");
        assertThat(ran.code()).as(ran.out() + ran.err()).isZero();
    }
}
