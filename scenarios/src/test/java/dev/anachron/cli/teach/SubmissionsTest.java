package dev.anachron.cli.teach;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as students hand them in. */
class SubmissionsTest {
    private static final Path LAB = Path.of("../docs/labs/backup-store");
    private static final Path SOLUTION = LAB.resolve("step-1/BackupStore.java");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"sam.java", "Raft (1).java"})
    void aFileMayHaveAnyName(String name) throws IOException {
        assertThat(grade(Files.copy(SOLUTION, folder.resolve(name)))).contains("10 of 10 points");
    }

    @Test
    void aZipOfSourcesIsGradedAlsoInAFolder() throws IOException {
        zip(Map.of(
                "L\u00f6sung\\Store.java",
                Files.readString(SOLUTION),
                "__MACOSX/._Store.java",
                "implements Protocol"));
        assertThat(grade(folder)).contains("10 of 10 points");
    }

    @Test
    void anErrorNamesItsFileInTheZip() throws IOException {
        assertThat(grade(zip(Map.of("A.java", "class A { C c; }"))))
                .contains("sam.zip: it does not compile: A.java:1:11:");
    }

    @Test
    void noEntryLeavesItsFolder() throws IOException {
        Path outside = folder.resolve("A.java");
        String up = "../" + folder.getFileName() + "/A.java";
        for (String name : new String[] {outside.toString(), up, up.replace('/', '\\')}) {
            assertThat(grade(zip(Map.of(name, "")))).contains("is outside its folder");
        }
        assertThat(outside).doesNotExist();
    }

    @Test
    void aHugeOrDamagedZipGetsNoPoints() throws IOException {
        String half = " ".repeat(25_000_001);
        assertThat(grade(zip(Map.of("a.py", half, "b.py", half)))).contains("more than 50 MB");
        assertThat(grade(zip(IntStream.rangeClosed(0, 10_000)
                        .boxed()
                        .collect(Collectors.toMap(i -> i + ".py", i -> "")))))
                .contains("more than 10000 entries");
        assertThat(grade(Files.writeString(folder.resolve("sam.zip"), "PK")))
                .contains("cannot be unpacked");
        assertThat(folder.resolve("out/results.json")).content().contains("\"score\" : 0");
    }

    private Path zip(Map<String, String> entries) throws IOException {
        Path file = folder.resolve("sam.zip");
        try (ZipOutputStream zip = new ZipOutputStream(
                new BufferedOutputStream(Files.newOutputStream(file)),
                StandardCharsets.ISO_8859_1)) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return file;
    }

    private String grade(Path code) {
        Ran ran = Ran.of(
                "grade",
                LAB.resolve("lab.yaml").toString(),
                "--with=" + code,
                "--student=sam",
                "--task=1",
                "--out=" + folder.resolve("out"));
        return (ran.out() + ran.err()).replaceAll("\\s+", " ");
    }
}
