package dev.anachron.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anachron.base.Value;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.guest.Sandbox;
import dev.anachron.history.Operation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.program.language.FileStart;
import dev.anachron.program.language.GoOverlay;
import dev.anachron.trace.TraceEvent;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Processes as nodes: in virtual time, and with a clear end. */
@Tag("long")
class ProgramTest {
    private static final String GOSSIP = """
            name: gossip
            question: Do all nodes learn of it?
            duration: 3s
            cluster: { protocol: program, nodes: 3, settings: { workload: g-set } }
            clients:
              - { name: c1, sees: n1, workload: { cart: { removals: 0% } }, rate: 20/s }
              - { name: c2, sees: n3, workload: { cart: { removals: 0% } }, rate: 20/s }
            faults:
              - { at: 1s, for: 1s, partition: [[n1, c1], [n2, n3, c2]] }
              - { at: 2500ms, for: 100ms, crash: n2 }
            """;

    private static final String WORDS = """
            name: words
            duration: 1s
            cluster: { protocol: program, nodes: 1 }
            clients: [ { name: c1, workload: register, rate: 100/s } ]
            """;

    private static final String ALONE = """
            name: alone
            question: Does it answer?
            duration: 1s
            cluster: { protocol: program, nodes: 1 }
            clients: [{ name: c1, workload: register, think: 100ms }]
            """;

    /** A program for a shell that greets, and answers the first line. */
    private static final String POLITE = """
            #!/bin/sh
            read line
            echo '{"src":"n1","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}'
            read line
            """;

    /**
     * Only for tests that wait for this limit: on a busy machine any other could reach it first.
     */
    private static final Duration SHORT = Duration.ofSeconds(2);

    @TempDir
    Path folder;

    @BeforeEach
    void onLinux() {
        assumeTrue(
                System.getProperty("os.name", "").equals("Linux"), "programs here are for Linux");
    }

    @AfterEach
    void noneIsLeft() {
        assertThat(ProcessHandle.allProcesses()
                        .filter(process -> process.info()
                                .toString()
                                .contains(folder.getFileName().toString()))
                        .filter(ProcessHandle::isAlive))
                .isEmpty();
    }

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.writeString(file, text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file;
    }

    private static Run run(String yaml, Path file) throws InvalidScenarioException {
        return run(yaml, file, Duration.ofSeconds(60));
    }

    private static Run run(String yaml, Path file, Duration patience)
            throws InvalidScenarioException {
        Program program = Objects.requireNonNull(Program.in(file));
        return Simulation.run(
                ScenarioLoader.load(
                                new Source("test", yaml),
                                Overrides.NONE,
                                new ProgramProtocol(program, patience))
                        .scenario()
                        .variants()
                        .get(0)
                        .setup(),
                7);
    }

    @ParameterizedTest
    @CsvSource({"python3, gossip.py", "node, gossip.js"})
    void theSameSeedGivesTheSameRun(String interpreter, String name)
            throws IOException, InvalidScenarioException {
        assumeTrue(isThere(interpreter), interpreter + " is not installed");
        assumeTrue(isThere("cc"), "virtual time needs a C compiler");
        Path file = write(name, resource(name));
        Run first = run(GOSSIP, file);
        List<String> merged = new ArrayList<>();
        for (TraceEvent event : first.trace().events()) {
            if (event instanceof TraceEvent.Sent sent && sent.message().type().equals("merge")) {
                merged.add(sent.from().name());
            }
        }
        assertThat(merged)
                .as("by their own timers")
                .contains("n1", "n2", "n3")
                .hasSizeGreaterThan(50);
        assertThat(run(GOSSIP, file).trace().hash()).isEqualTo(first.trace().hash());
    }

    /** The build names a Go with {@code -Danachron.go}; without one this is skipped. */
    @Test
    void sourcesInGoRunInVirtualTimeAndRepeat() throws IOException, InvalidScenarioException {
        assumeTrue(System.getProperty("anachron.go") != null, "no Go is named");
        Path file = write("gossip.go", resource("gossip.go"));
        Run first = run(GOSSIP, file);
        assertThat(first.trace()
                        .of(TraceEvent.Sent.class)
                        .filter(sent -> sent.message().type().equals("merge")))
                .hasSizeBetween(90, 180);
        assertThat(first.trace().log())
                .extracting(
                        line -> line.atNanos() / 1_000_000 + " " + line.node() + " " + line.text())
                .contains("1500 n1 it is 2020-01-01 00:00:01.500");
        assertThat(run(GOSSIP, folder).trace().hash()).isEqualTo(first.trace().hash());

        write("gossip.go", "package main\nfunc main() { missing() }\n");
        assertThatThrownBy(() -> run(GOSSIP, file))
                .hasMessageContainingAll("'go build' has failed", "gossip.go:2:15");
    }

    @Test
    void anUnknownGoIsNamed() {
        assertThatThrownBy(() -> new GoOverlay(folder, "go1.19").writeTo(folder))
                .hasMessageContainingAll("go1.19", "expected Go 1.23 to");
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(
            delimiter = '|',
            value = {
                "lin-kv    | write: { x: 1 }; write: { x: 2 }; read: x           | 2",
                "lin-kv    | write: { x: 1 }; write: { k1: 2 }; read: x          | 1",
                "g-counter | add: { likes: 1 }; add: { likes: 2 }; read: likes | 3"
            })
    void valuesAndNamesAreTakenAsMaelstromTakesThem(String workload, String steps, long read)
            throws IOException, InvalidScenarioException {
        assumeTrue(isThere("python3"), "Python is not installed");
        StringBuilder yaml = new StringBuilder("name: t\nduration: 1s\nclients: [{ name: c0 }]\n"
                + "cluster: { protocol: program, nodes: 1, settings: { workload: " + workload
                + " } }\nscript:\n");
        int millis = 0;
        for (String step : steps.split(";")) {
            millis += 100;
            yaml.append("  - { at: " + millis + "ms, client: c0, " + step + " }\n");
        }
        Run run = run(yaml.toString(), write("store.py", resource("store.py")));
        assertThat(run.history().operations())
                .allMatch(Operation::ok)
                .last()
                .extracting(Operation::value)
                .isEqualTo(Value.of(read));
        assertThat(run.trace().log())
                .extracting(line -> line.atNanos() + " " + line.text())
                .startsWith("0 got init")
                .endsWith("301000000 got read");
    }

    /** Its processes sleep, wake and end at moments that only the machine decides. */
    @Test
    void aScriptThatStartsProcessesRepeatsItselfOnABusyMachine()
            throws IOException, InvalidScenarioException {
        assumeTrue(isThere("sh"), "the program is for a shell");
        Path file = write("words.sh", resource("words.sh"));
        AtomicBoolean busy = new AtomicBoolean(true);
        for (int i = 0; i < 2 * Runtime.getRuntime().availableProcessors(); i++) {
            new Thread(() -> {
                        while (busy.get()) {
                            Thread.onSpinWait();
                        }
                    })
                    .start();
        }
        try {
            String hash = run(WORDS, file).trace().hash();
            for (int i = 0; i < 3; i++) {
                assertThat(run(WORDS, file).trace().hash()).isEqualTo(hash);
            }
        } finally {
            busy.set(false);
        }
    }

    private static boolean isThere(String command) {
        return Stream.of(Objects.requireNonNullElse(System.getenv("PATH"), "")
                        .split(File.pathSeparator, -1))
                .anyMatch(path -> Files.isExecutable(Path.of(path, command)));
    }

    private static String resource(String name) throws IOException {
        try (InputStream text = ProgramTest.class.getResourceAsStream(name)) {
            return new String(
                    Objects.requireNonNull(text).readAllBytes(),
                    java.nio.charset.StandardCharsets.UTF_8);
        }
    }

    private static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(
                        "echo trouble >&2; exit 3",
                        "the program has ended with exit code 3; its standard error ended with\n  trouble"),
                Arguments.of("echo Hello", "the program wrote a line that is no message: Hello"),
                Arguments.of(
                        "echo '{\"dest\":\"n1\"}'",
                        "the program wrote a line that is no message: {\"dest\":\"n1\"}"),
                Arguments.of(
                        "yes 12345678",
                        "the program floods: it wrote more than 64 MB without a pause"),
                Arguments.of(
                        "echo '{\"dest\":\"n5\",\"body\":{\"type\":\"hi\"}}'; read line",
                        "the program sends 'hi' to 'n5'"),
                Arguments.of(
                        "printf '{\"dest\":\"c1\",\"bo'; read line",
                        "the program waits after half a line: {\"dest\":\"c1\",\"bo"),
                Arguments.of("exec >&-; read line", "the program has closed its standard output"),
                Arguments.of(
                        "while echo '{\"dest\":\"n1\",\"body\":{\"type\":\"hi\"}}'; do read line; done",
                        "the program sends itself messages without end"),
                Arguments.of(
                        "printf '{\"dest\":%0600d}\\n' | tr 0 '['; read line",
                        "the program wrote a line that is no message: {\"dest\":[["),
                Arguments.of(
                        "printf '\\033[2J\\n'; read line",
                        "the program wrote a line that is no message: \ufffd[2J"),
                Arguments.of(
                        "echo '{\"dest\":\"c1\",\"body\":{\"type\":\"write_ok\"}}'; read line",
                        "the program sends 'write_ok' to c1 without a number in 'in_reply_to'"),
                Arguments.of(
                        "echo '{\"dest\":\"c1\",\"body\":{\"type\":\"done\",\"in_reply_to\":1}}'; read line",
                        "the program answered 'done' to 'write'; expected 'write_ok' or 'error'"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void mistakesAreToldWithNodeAndTime(String last, String message) throws IOException {
        Path file = write("node", POLITE + last + "\n");
        assertThatThrownBy(() -> run(ALONE, file))
                .hasMessageContaining("at 0.101000s, n1 failed handling Request")
                .hasMessageContaining(message);
    }

    @Test
    void aProgramThatNeverWaitsHangs() throws IOException {
        Path file = write("node", POLITE + "while :; do :; done\n");
        assertThatThrownBy(() -> run(ALONE, file, SHORT))
                .hasMessageContaining("at 0.101000s, n1 failed handling Request")
                .hasMessageContaining("the program hangs: it still works after 2 s");
    }

    @Test
    void muchOutputBeforeTheTimeLimitIsAFlood() throws IOException {
        Path file = write("node", POLITE + "printf %01200000d 0; while :; do :; done\n");
        assertThatThrownBy(() -> run(ALONE, file, Duration.ofSeconds(5)))
                .hasMessageContaining("the program floods: it wrote more than 1 MB");
    }

    /** Otherwise the simulation would wait for room in a full pipe. */
    @Test
    void whatDoesNotReadItsInputIsEnded() throws IOException {
        Path deaf = write("deaf", POLITE + "sleep 1000\n");
        String talks = ALONE.replace("duration: 1s", "duration: 60s")
                .replace("think: 100ms", "think: 10ms, retry: 1ms, timeout: 10ms");
        assertThatThrownBy(() -> run(talks, deaf, SHORT))
                .hasMessageContaining("n1 failed handling Request")
                .hasMessageContaining("the program does not read its input: after 2 s");
    }

    /** One has ended without being awaited, and one has left the program. */
    @Test
    void itsChildrenNeitherHoldItUpNorOutliveIt() throws IOException, InvalidScenarioException {
        assumeTrue(isThere("setsid"), "nothing here can leave a program");
        Path file = write("parent", POLITE + """
                sh -c 'exit 0' &
                (setsid sh -c 'sleep 1000; echo "$0"' "$0" </dev/null >/dev/null 2>&1 &)
                while read line; do :; done
                """);
        assertThat(run(ALONE, file).messages().delivered()).isPositive();
    }

    /** Version managers start a few programs before the one that was asked for. */
    @Test
    void whatItHasStartedMayEnd() throws IOException, InvalidScenarioException {
        Path file = write("wrapped", """
                #!/bin/sh
                sh -c 'i=0; while [ $i -lt 200000 ]; do i=$((i+1)); done'
                read line
                echo '{"src":"n1","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}'
                while read line; do :; done
                """);
        assertThat(run(ALONE, file).messages().delivered()).isPositive();
    }

    /** A version manager's script would be started for each node of each run. */
    @Test
    void versionManagersAreAskedOnce() throws IOException {
        assumeTrue(isThere("python3"), "Python is not installed");
        Path node = write("node.py", "#!/usr/bin/env python3\n");
        List<String> command = Objects.requireNonNull(Program.in(node)).command();
        assertThat(command).endsWith(node.toString());
        if (command.size() == 2) {
            assertThat(FileStart.begin(Path.of(command.get(0)))).isEqualTo("\u007fELF");
        }
    }

    @Test
    void aFirstLineThatNamesNothingIsShown() throws IOException {
        Path saved = write("saved", "#!/usr/bin/env\r\n");
        assertThatThrownBy(() -> run(ALONE, saved))
                .hasMessageContaining("cannot be started: its first line names '/usr/bin/env\\r'");
    }

    /** Mostly because it does not flush its output. */
    @Test
    void whatDoesNotGreetIsNoNode() throws IOException {
        Path silent = write("silent", "#!/bin/sh\nread line\nread line\n");
        assertThatThrownBy(() -> run(ALONE, silent))
                .hasMessageContaining(
                        "at 0.000000s, n1 failed while it started: the program has not"
                                + " answered 'init', and waits for more; does it flush its output?");
    }

    @Test
    void aSleepBeforeTheGreetingTakesVirtualTime() throws IOException, InvalidScenarioException {
        assumeTrue(isThere("cc"), "virtual time needs a C compiler");
        String late = POLITE.replace("read line\necho", "read line\nsleep SECONDS\necho");
        Path slow = write("slow", late.replace("SECONDS", "0.5") + "while read line; do :; done\n");
        assertThat(run(ALONE, slow).messages().delivered()).isPositive();
        Path tooSlow = write("too-slow", late.replace("SECONDS", "3600"));
        assertThatThrownBy(() -> run(ALONE.replace("duration: 1s", "duration: 20s"), tooSlow))
                .hasMessageContaining("the program has not answered 'init' for 10 s");
    }

    /** The hash is the same on every JDK. */
    @Test
    void webAssemblyIsRepeatableByItself() throws InvalidScenarioException {
        assumeTrue(
                ServiceLoader.load(Sandbox.class).findFirst().isPresent(),
                "WebAssembly is not on the class path");
        Path store = Path.of("wasm/src/test/resources/dev/anachron/wasm/store.wasm");
        String yaml = ALONE.replace("duration: 1s", "duration: 20s");
        assertThat(run(yaml, store).trace().hash())
                .isEqualTo("21a7ce570751bb6dc463c404b6644568acdc360097433aa217303a4d2212e4b8");
    }

    @Test
    void aScenarioAloneStartsNothing() {
        assertThatThrownBy(() -> ScenarioLoader.load(new Source("test", ALONE), Overrides.NONE))
                .isInstanceOfSatisfying(
                        InvalidScenarioException.class,
                        e -> assertThat(e.problems())
                                .singleElement()
                                .asString()
                                .contains("this scenario needs your program")
                                .contains("--with ./node.py"));
    }
}
