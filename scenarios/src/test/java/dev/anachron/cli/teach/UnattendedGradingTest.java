package dev.anachron.cli.teach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anachron.Sample;
import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Grading on machines that lack something, of code that hangs, and of a whole class. */
@Tag("long")
@Sample.OneTestIn(3)
class UnattendedGradingTest {
    private static final Path RAFT = Path.of("../docs/labs/raft");
    private static final Path DICE =
            Path.of("src/test/resources/dev/anachron/cli/raft-lab/dice.py");

    @TempDir
    private Path folder;

    private String answering = "";

    @BeforeEach
    void writeLab() throws IOException {
        answering = Files.readString(RAFT.resolve("python/raft.py"))
                .replace("\"code\": 11", "\"code\": 20");
        for (int nodes : List.of(1, 2)) {
            write("source/" + nodes + ".yaml", """
    name: reads
    duration: 1s
    cluster: { protocol: program, nodes: NODES }
    clients: [{ name: c1, workload: { register: { reads: 100% } }, rate: 10/s }]
    expect: { availability: "> 50%" }
    """.replace("NODES", String.valueOf(nodes)));
        }
        write(
                "source/lab.yaml",
                "lab: Reads\nsecret: s\ntasks: [{ title: one, scenario: 1.yaml, seeds: 1 }, { title: two, scenario: 2.yaml, seeds: 1 }]");
    }

    @Test
    void aClassGetsOneTable() throws Exception {
        write("class/ann/hand in/raft.py", answering);
        write("class/ann/__MACOSX/._raft.py", "init_ok");
        write("class/=bob.java", "class A { Zo\u00eb a; }");
        write("class/index.html", "<html>");
        write("class/Thumbs.db", "");
        assertThat(write(
                                "class/cem.py",
                                ("#!/usr/bin/env python3\n" + Files.readString(DICE))
                                        .replace("\n", "\r\n"))
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        assertThat(output(grade("--submissions", "class"), 0))
                .contains("[2 of 3] ann: 20 of 20 points", "Skipped class/index.html");
        assertThat(Files.readAllLines(folder.resolve("out/grades.csv")))
                .containsExactly(
                        "\uFEFFstudent,points,remark,first failure,one,two",
                        "'=bob,0,\"the code could not be loaded, or not run to the end\",'--with class/=bob.java: it does not compile: class/=bob.java:1:11: cannot find symbol symbol:   class Zo\u00eb location: class A,0,0",
                        "ann,20,,,10,10",
                        "cem,20,,,10,10");
    }

    @Test
    void aMissingToolCostsNoPoints() throws Exception {
        write("steps.py", answering);
        ProcessBuilder steps = grade("--with", "steps.py", "--student", "a", "--trusted");
        ProcessBuilder waits =
                grade("--with", DICE.toAbsolutePath().toString(), "--student", "a", "--trusted");
        Path tools = Files.createDirectory(folder.resolve("tools"));
        Stream.of(steps, waits).forEach(one -> one.environment().put("PATH", tools.toString()));
        assertThat(output(steps, 2)).contains("Python 3 cannot be started");
        Files.createSymbolicLink(
                tools.resolve("python"),
                Path.of(output(
                                new ProcessBuilder(
                                        "python3", "-c", "import sys; print(sys.executable)"),
                                0)
                        .strip()));
        assertThat(output(waits, 2)).contains("C compiler", "work in steps");
        assertThat(folder.resolve("out")).doesNotExist();
        assertThat(output(steps, 0)).contains("20 of 20 points");
    }

    /** In a mount namespace of its own, an empty folder hides /proc, as on macOS and Windows. */
    @Test
    void withoutProcOnlyAProgramInStepsIsGraded() throws Exception {
        String hide = "exec unshare -rm sh -c 'mount -t tmpfs none /proc && exec \"$@\"' sh \"$@\"";
        assumeTrue(
                new ProcessBuilder("sh", "-c", hide, "sh", "true").start().waitFor() == 0,
                "no mount namespaces");
        write("steps.py", answering);
        ProcessBuilder steps = grade("--with", "steps.py", "--student", "a", "--trusted");
        ProcessBuilder waits =
                grade("--with", DICE.toAbsolutePath().toString(), "--student", "a", "--trusted");
        for (ProcessBuilder one : List.of(steps, waits)) {
            one.command().addAll(0, List.of("sh", "-c", hide, "sh"));
            // On Linux, Java finds its own libraries through /proc.
            one.environment().put("LD_LIBRARY_PATH", System.getProperty("java.home") + "/lib");
        }

        assertThat(output(waits, 2)).contains("Linux's /proc", "work in steps");
        assertThat(output(steps, 0)).contains("20 of 20 points");
    }

    @Test
    void anEmptySubmissionIsCalledEmpty() throws Exception {
        Files.createDirectories(folder.resolve("class/ann"));

        output(grade("--submissions", "class"), 0);
        assertThat(folder.resolve("out/grades.csv"))
                .content()
                .startsWith("student,")
                .contains("ann,0,", "it is empty");
    }

    @Test
    void aSignalEndsAllAndLeavesThePointsSoFar() throws Exception {
        write(
                "hangs.py",
                answering.replace(
                        "= me, peers",
                        "= me, peers\n        while peers: open('hanging', 'w').close()"));
        Process grading =
                grade("--with", "hangs.py", "--student", "a", "--trusted").start();
        while (grading.isAlive() && !Files.exists(folder.resolve("hanging"))) {
            Thread.sleep(20);
        }
        List<ProcessHandle> nodes = grading.descendants().toList();
        grading.destroy();
        assertThat(grading.waitFor(10, TimeUnit.MINUTES)).isTrue();
        assertThat(nodes).isNotEmpty().allMatch(node -> node.info().command().isEmpty());
        assertThat(folder.resolve("out/results.json"))
                .content()
                .contains("\"score\" : 10", "was stopped before this task");
    }

    /** A stand-in takes the place of apt-get. */
    @Test
    @Tag("package")
    @EnabledIfSystemProperty(named = "anachron.package", matches = ".+")
    void theScriptsForGradescopeWriteItsResults() throws Exception {
        Path zip = Path.of(System.getProperty("anachron.package"));
        Files.copy(zip, folder.resolve("source").resolve(zip.getFileName()));
        write("source/setup.sh", Files.readString(RAFT.resolve("gradescope/setup.sh")));
        write("run_autograder", Files.readString(RAFT.resolve("gradescope/run_autograder")));
        write("submission/raft.py", answering);
        write("submission_metadata.json", "{\"users\": [{\"email\": \"ann@example.org\"}]}");
        assertThat(output(
                        new ProcessBuilder(
                                        "bash",
                                        "-c",
                                        "apt-get() { echo $*; }; export -f apt-get; bash source/setup.sh && XDG_CACHE_HOME=/dev/null bash run_autograder")
                                .directory(folder.toFile()),
                        0))
                .contains("ann@example.org", "gcc libc6-dev", "bubblewrap", "golang-1.23-go");
        assertThat(folder.resolve("results/results.json")).content().contains("\"score\" : 20");
        write("source/lab.yaml", "lab: Reads\ntasks: [{ title: one, scenario: 1.yaml }]");
        assertThat(output(
                        new ProcessBuilder(
                                        "bash",
                                        "-c",
                                        "apt-get() { :; }; export -f apt-get; XDG_CACHE_HOME=/dev/null bash source/setup.sh")
                                .directory(folder.toFile()),
                        2))
                .contains("add a line 'secret:'");
    }

    private ProcessBuilder grade(String... options) {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.anachron.cli.Main",
                "grade",
                "source/lab.yaml",
                "--out",
                "out");
        builder.command().addAll(List.of(options));
        return builder.directory(folder.toFile());
    }

    private static String output(ProcessBuilder command, int exitCode) throws Exception {
        Process process = command.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isEqualTo(exitCode);
        return said.replaceAll("\\s+", " ");
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).resolveSibling("."));
        return Files.writeString(folder.resolve(name), text);
    }

    @Test
    void aKeptRunOfAChangedProgramNamesNoReleaseButTheProgram() throws Exception {
        String program = write("node.py", answering).toString();
        String result = folder.resolve("result").toString();
        String kept = folder.resolve("kept").toString();
        Ran.of(
                "run",
                folder.resolve("source/1.yaml").toString(),
                "--with",
                program,
                "--no-report",
                "--out",
                result);
        Ran.of("export-test", result, "--out", kept);
        write("node.py", Files.readString(RAFT.resolve("python/raft.py")));
        assertThat(Ran.of("test", kept, "--with", program).out())
                .contains("differs", "--with " + program)
                .doesNotContain("release", "Upgrading");
    }

    /** Go keeps the toolchains that it downloads there, and lets no overlay replace their files. */
    @Test
    @EnabledIfSystemProperty(named = "anachron.go", matches = ".+")
    void aGoInsideItsModuleCacheBuilds() throws Exception {
        String go = System.getProperty("anachron.go");
        Path root = Path.of(output(new ProcessBuilder(go, "env", "GOROOT"), 0).strip());
        write("node.go", "package main\nfunc main() { panic(\"it was built\") }\n");
        ProcessBuilder grading =
                grade("--with", "node.go", "--student", "a", "--task", "one", "--trusted");
        grading.command().add(1, "-Danachron.go=" + go);
        grading.environment().put("GOMODCACHE", String.valueOf(root.getParent()));
        assertThat(output(grading, 1)).contains("panic: it was built");
    }
}
