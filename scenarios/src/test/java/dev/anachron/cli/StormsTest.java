package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No search excuses nodes that spin, or nodes that do nothing. */
@Tag("long")
class StormsTest {
    @TempDir
    private Path folder;

    private String protocol = "";
    private String scenario = "";

    private void given(String habit, String more) throws IOException {
        protocol = file(
                "Restless.java",
                Files.readString(Path.of("src/test/resources/Restless.java.txt"))
                        .replace("%s", habit));
        scenario = file("restless.yaml", """
                name: restless
                duration: 1s
                cluster: { protocol: restless, nodes: 1 }
                network: { latency: 1us, clients: 1ms }
                clients: [ { name: c, count: 1, workload: register } ]
                faults: [ { at: 200ms, restart: n1 } ]
                """ + more);
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private String path(String name) {
        return folder.resolve(name).toString();
    }

    /** The output of a command that must end with this code, in one line. */
    private String said(int code, String command, String... paths) {
        Ran ran = Ran.of(Stream.of(command.split(" ", -1), paths, new String[] {"--with", protocol})
                .flatMap(Stream::of)
                .toArray(String[]::new));
        assertThat(ran.code()).as(ran.out() + ran.err()).isEqualTo(code);
        return ran.out().replaceAll("\\s+", " ");
    }

    @Test
    void aHuntFindsAServerThatSpinsAfterARestart() throws IOException {
        given("spin", "");

        assertThat(said(
                        Exit.NOT_MET,
                        "hunt --nodes 1 --faults restart --promise liveness --runs 30 --out",
                        path("found"),
                        scenario))
                .contains(
                        "Found in run 2: a node spins",
                        "1 fault",
                        "mostly 'Spin'",
                        "no new operation succeeded",
                        "no-storms: violated");
        assertThat(said(
                        Exit.OK,
                        "run --no-report --out",
                        path("again"),
                        path("found/scenario.yaml")))
                .contains("Rerun without the restart at 0.101 s: no-storms holds")
                .doesNotContainIgnoringCase("violated no storms");
        assertThat(said(Exit.OK, "replay", path("found"))).contains("same");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "zero-delay",
                "spin-and-serve",
                "double-timers",
                "ping-pong",
                "double-messages"
            })
    void aSweepFailsByAStormThatItDidNotAskAbout(String habit) throws IOException {
        given(habit, "");

        assertThat(said(
                        Exit.NOT_MET,
                        "sweep --seeds 1..1 --events 20000 --out",
                        path("sweep"),
                        scenario))
                .contains("no-storms: holds, with every seed: NOT MET");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tick-and-serve", "recover-and-serve"})
    void aBusyServerPasses(String habit) throws IOException {
        given(habit, "expect: { no-storms: holds }");

        said(Exit.OK, "sweep --seeds 1..1 --set duration=1300ms --out", path("sweep"), scenario);
    }

    @Test
    void noPromiseHoldsInARunThatAStormStopped() throws IOException {
        given("zero-delay", "expect: { linearizable: holds }");

        assertThat(said(
                        Exit.NOT_MET,
                        "sweep --seeds 1..1 --set cluster.handler-time=0ms --out",
                        path("sweep"),
                        scenario))
                .contains("linearizable: holds, with every seed: undecided");
    }

    @Test
    void aStormCanBeBlamedAndShrunk() throws IOException {
        given("spin", "");

        assertThat(said(Exit.OK, "blame", scenario)).contains("no-storms", "restart");
        assertThat(said(Exit.OK, "shrink --runs 60 --out", path("small"), scenario))
                .contains("0 clients", "no-storms: violated");
    }

    @Test
    void aStormCostsThePoints() throws IOException {
        given("spin", "expect: { linearizable: holds }");
        String lab = file(
                "lab.yaml",
                "{ lab: Rest, secret: some words, tasks: [ { title: Restart, scenario: restless.yaml, points: 10 } ] }");

        assertThat(said(Exit.NOT_MET, "grade --student ada", lab))
                .contains("0 of 10 points", "n1 restarted", "A storm of timers");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "expect: { linearizable: holds }", "expect: { stale-reads: '= 0' }"})
    void aSweepOfMuteNodesIsUndecided(String expect) throws IOException {
        given("mute", expect);

        assertThat(said(Exit.UNDECIDED, "sweep --seeds 1..2 --out", path("sweep"), scenario))
                .contains("no run was a real test");
    }

    @ParameterizedTest
    @ValueSource(strings = {"linearizable", "no-exceptions"})
    void aHuntOfMuteNodesIsUndecided(String promise) throws IOException {
        given("mute", "");

        assertThat(said(
                        Exit.UNDECIDED,
                        "hunt --runs 5 --promise " + promise + " --out",
                        path("found"),
                        scenario))
                .contains("Undecided: no run was a real test");
    }
}
