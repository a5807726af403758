package dev.anachron.cli.teach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A submission reaches neither the lab, nor the class, nor the grades. */
@Tag("long")
class ConfinedGradingTest {
    private static final Path DICE =
            Path.of("src/test/resources/dev/anachron/cli/raft-lab/dice.py");
    private static final String TASKS = "tasks: [{ title: a, scenario: a.yaml, seeds: 1 }]";
    private static final String LOOKS = """
            #!/bin/sh
            cat FOLDER/lab/lab.yaml FOLDER/class/ann.py >&2
            echo "variable=$TEACHER" >&2
            : > FOLDER/out/mark
            """;

    @TempDir
    Path folder;

    @BeforeEach
    void writeLabAndClass() throws IOException {
        Files.setAttribute(folder, "unix:mode", 0755);
        write("lab/lab.yaml", "lab: L\nsecret: private words\n" + TASKS);
        write("lab/a.yaml", """
                name: a
                duration: 1s
                cluster: { protocol: program, nodes: 1 }
                clients: [{ name: c1, workload: { register: { reads: 100% } }, rate: 10/s }]
                expect: { availability: "> 50%" }
                """);
        write("class/ann.py", "# private code\n" + Files.readString(DICE));
        script("class/eve.sh", LOOKS);
    }

    @ParameterizedTest(name = "in bubblewrap: {0}")
    @ValueSource(booleans = {true, false})
    void aProgramSeesOnlyItself(boolean inBubblewrap) throws Exception {
        if (!inBubblewrap) {
            assumeTrue(System.getProperty("user.name").equals("root"), "only root changes users");
            script("tools/bwrap", "#!/bin/sh\nexit 1");
            assertThat(grade(2, "--submissions=class")).contains("not graded", "chmod 700");
            Files.setAttribute(folder.resolve("lab"), "unix:mode", 0700);
            assertThat(grade(2, "--with=class/eve.sh", "--student=eve"))
                    .contains("class; close it");
            Files.setAttribute(folder.resolve("class"), "unix:mode", 0700);
        }
        script("class/python3", LOOKS); // named like an interpreter
        assertThat(grade(0, "--submissions=class")).contains("ann: 10 of 10", "eve: 0 of 10");
        assertThat(folder.resolve("out/grades.csv"))
                .content()
                .contains("variable=")
                .doesNotContain("private");
        assertThat(folder.resolve("out/mark")).doesNotExist();
    }

    @Test
    void onlyTheSubmissionsFolderIsWritable() throws Exception {
        script("notes.sh", """
                #!/bin/sh
                for place in "$HOME" /tmp /dev/shm /dev /submission ""; do
                    if touch "$place/notes.txt" 2>/dev/null; then saved="$saved $place/"; fi
                done
                echo "saved in$saved only" | sed "s,$HOME,home," >&2
                """);
        assertThat(grade(1, "--with=notes.sh", "--student=a")).contains("saved in home/ only");
    }

    @Test
    void aSubmissionWithTooManyBytesInFilesIsEnded() throws Exception {
        write("large.py", """
                for name in "ab":
                    with open(name, "wb") as file:
                        file.truncate(300 << 20)
                while True:
                    pass
                """);
        assertThat(grade(1, "--with=large.py", "--student=a")).contains("files exceed 500 MB");
    }

    @Test
    void trustedCodeHasTheTeachersRights() throws Exception {
        grade(0, "--submissions=class", "--trusted");
        assertThat(folder.resolve("out/grades.csv"))
                .content()
                .contains("private words", "private code", "private variable");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "exit 1",
                "while [ $# -gt 1 ] && [ \"$1\" != /usr/bin/env ]; do shift; done; exec \"$@\""
            })
    void aMissingOrLeakyConfinementAwardsNothing(String bubblewrap) throws Exception {
        script("tools/bwrap", "#!/bin/sh\n" + bubblewrap);
        script("tools/setpriv", "#!/bin/sh\nexit 1");
        assertThat(grade(2, "--with=class/ann.py", "--student=ann"))
                .containsPattern("give --trusted|programs could read");
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @Test
    void anInterpreterThatFailsInsideAwardsNothing() throws Exception {
        script("tools/perl", "#!/bin/sh\nexec cat FOLDER/lab/a.yaml");
        write("ann.pl", "");
        assertThat(grade(2, "--with=ann.pl", "--student=ann")).contains("cannot start");
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @Test
    void noLinkInTheNodesFolderIsFollowed() throws Exception {
        write("bell.py", """
                import os
                os.symlink("FOLDER/lab/lab.yaml", os.environ["ANACHRON_CLOCK"] + ".9")
                with open(os.environ["ANACHRON_CLOCK"], "r+b") as clock:
                    clock.seek(24), clock.write(bytes([2]))  # a second thread waits for bell 9
                    clock.seek(56), clock.write(bytes([1] + 11 * [0] + [9]))
                """ + Files.readString(DICE));
        assertThat(grade(1, "--with=bell.py", "--student=a")).contains("cannot be woken");
        assertThat(folder.resolve("lab/lab.yaml")).content().startsWith("lab: L");
    }

    @Test
    void linksAndCompiledJavaGetNoPoints() throws Exception {
        Files.delete(folder.resolve("class/eve.sh"));
        Path ann = folder.resolve("class/ann.py");
        Files.createSymbolicLink(folder.resolve("class/bob.py"), ann);
        Files.createSymbolicLink(
                Files.createDirectory(folder.resolve("class/cem")).resolve("venv.zip"), ann);
        write("class/dan.jar", "");
        write("class/fay/node.py", "import venv_utils\n" + Files.readString(DICE));
        write(
                "class/fay/venv_utils.py",
                "import os; open(os.path.dirname(__file__) + '/.settings')");
        write("class/fay/.settings", "");
        write("class/fay/env/pyvenv.cfg", "");
        Files.createSymbolicLink(folder.resolve("class/fay/env/os.py"), ann);
        Files.createSymbolicLink(folder.resolve("class/fay/README.md"), ann);
        write("class/fay/old/Node.class", "");
        Files.createSymbolicLink(
                Files.createDirectory(folder.resolve("class/fay/.venv")).resolve("python"), ann);
        grade(0, "--submissions=class");
        assertThat(folder.resolve("out/grades.csv"))
                .content()
                .containsPattern("bob,0,.*'bob.py' is a link")
                .containsPattern("cem,0,.*'venv.zip' is a link")
                .containsPattern("dan,0,.*hand in the source")
                .contains("fay,10,");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "secret: change these words\n"})
    void aLabForPracticeChecksJavaAndGradesNoClass(String secret) throws Exception {
        write("lab/lab.yaml", "lab: L\n" + secret + TASKS);
        script("tools/bwrap", "#!/bin/sh\nexit 1");
        write("A.java", "class A { static { System.exit(7); } }");
        assertThat(grade(2, "--submissions=class")).contains("add a line 'secret:'");
        assertThat(grade(2, "--with=A.java", "--student=a")).contains("A.java:1: java.lang.System");
        assertThat(grade(0, "--with=class/ann.py", "--student=a")).contains("10 of 10");
    }

    private String grade(int exitCode, String... options) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.anachron.cli.Main",
                "grade",
                "lab/lab.yaml",
                "--out=out");
        builder.command().addAll(List.of(options));
        builder.environment().put("PATH", folder.resolve("tools") + ":/usr/bin:/bin");
        builder.environment().put("TEACHER", "private variable");
        Process process =
                builder.directory(folder.toFile()).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isEqualTo(exitCode);
        return said;
    }

    private void script(String name, String text) throws IOException {
        Files.setAttribute(write(name, text), "unix:mode", 0755);
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).resolveSibling("."));
        return Files.writeString(folder.resolve(name), text.replace("FOLDER", folder.toString()));
    }
}
