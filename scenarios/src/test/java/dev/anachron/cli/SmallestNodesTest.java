package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The smallest nodes of the guide are complete: each runs without a needless note. */
@Tag("long")
class SmallestNodesTest {
    private static final Path EXAMPLES = Path.of("../docs/examples");

    @TempDir
    Path folder;

    @Test
    void java() throws IOException {
        holds(copy("OneServer.java"), "one-server");
    }

    @Test
    void python() throws IOException {
        assumeTrue(isThere("python3"), "Python is not installed");
        holds(copy("store.py"), "program");
    }

    @Test
    void compiled() throws IOException, InterruptedException {
        assumeTrue(isThere("cc"), "there is no C compiler");
        Path store = folder.resolve("store");
        Process compiler = new ProcessBuilder(
                        "cc", "-o", store.toString(), copy("store.c").toString())
                .inheritIO()
                .start();
        assertThat(compiler.waitFor()).isZero();
        holds(store, "program");
    }

    private Path copy(String name) throws IOException {
        return Files.copy(EXAMPLES.resolve(name), folder.resolve(name));
    }

    private void holds(Path node, String protocol) throws IOException {
        Path scenario = copy("store.yaml");
        Files.writeString(scenario, Files.readString(scenario).replace("one-server", protocol));
        StringWriter said = new StringWriter();
        PrintWriter to = new PrintWriter(said);
        String[] command = {
            "run",
            scenario.toString(),
            "--no-report",
            "--out",
            folder + "/out",
            "--with",
            node.toString()
        };
        assertThat(Main.run(command, to, to)).as(said.toString()).isZero();
        assertThat(said.toString()).contains("1 of 1 expectations of the scenario met");
        assertThat(said.toString().lines().filter(line -> line.startsWith("Note:")))
                .as("besides the promises that need facts, there is nothing to say")
                .singleElement(STRING)
                .contains("the nodes noted no facts");
    }

    private static boolean isThere(String command) {
        return Stream.of(Objects.requireNonNullElse(System.getenv("PATH"), "")
                        .split(File.pathSeparator, -1))
                .anyMatch(path -> Files.isExecutable(Path.of(path, command)));
    }
}
