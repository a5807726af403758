package dev.anachron.cli.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.result.Content;
import dev.anachron.result.JsonTree;
import dev.anachron.result.SiteFolder;
import dev.anachron.result.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A sweep never mixes experiments, and no command deletes the user's files. */
class OneExperimentTest {
    @TempDir
    Path folder;

    private Path scenario() {
        return folder.resolve("s.yaml");
    }

    private void given(String name) throws IOException {
        Files.copy(
                Path.of("src/test/resources/dev/anachron/cli/search", name + ".yaml"), scenario());
    }

    private void edit(String from, String to) throws IOException {
        put("s.yaml", Files.readString(scenario()).replace(from, to));
    }

    private Path put(String path, String text) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return Files.writeString(file, text);
    }

    /** {@code ~} is the test's folder. */
    private Ran ran(String command) {
        return Ran.of(Stream.of(command.split(" "))
                .map(word -> word.replace("~", folder.toString()))
                .toArray(String[]::new));
    }

    private Ran sweep(String options) {
        return ran("sweep ~/s.yaml --out ~/" + options);
    }

    private JsonNode summary() throws IOException {
        return JsonTree.of(Files.readString(folder.resolve("a/summary.json")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEditedScenarioOrDataFileIsNeitherResumedNorMerged(boolean data) throws IOException {
        given("resume-edited");
        edit(
                "latency: 2ms",
                "latency: { empirical: { file: ping.csv, unit: ms, round-trips: false } }");
        put("ping.csv", "1\n2\n3\n");
        assertThat(sweep("a --seeds 1..2 --shard 1/2").err()).contains("ran 1 run");
        put("begun/unfinished/design.json", summary().path("sweep").toString());
        if (data) {
            put("ping.csv", "1\n2\n9\n");
        } else {
            edit("local", "read-index");
        }
        sweep("b --seeds 1..2 --shard 2/2");
        for (Ran ran : List.of(
                ran("merge ~/a ~/b --out ~/c"), sweep("begun --seeds 1..2 --shard 1/2 --resume"))) {
            assertThat(ran.code()).isEqualTo(Exit.USAGE);
            assertThat(ran.err()).contains("the scenario or one of its data files");
        }
    }

    @Test
    @Tag("long")
    void partsWithAnEditedProtocolAreNotMerged() throws IOException {
        ran("new protocol my-store --out ~");
        String sweep =
                "sweep ~/my-store/my-store.yaml --with ~/my-store/MyStoreProtocol.java --seeds 1..2 --shard ";
        ran(sweep + "1/2 --out ~/a");
        put(
                "my-store/MyStoreProtocol.java",
                Files.readString(folder.resolve("my-store/MyStoreProtocol.java"))
                        + "class More {}");
        ran(sweep + "2/2 --out ~/b");
        assertThat(ran("merge ~/a ~/b --out ~/c").err()).contains("the code of --with changed");
    }

    @Test
    void aFinishedSweepIsResumedOnlyIfItIsTheSame() throws IOException {
        given("small-sweep");
        sweep("a");
        JsonNode before = summary();
        edit("duration: 2s", "duration: 2s # a comment");
        assertThat(sweep("a --resume").err())
                .contains("nothing was left to run")
                .doesNotContain("ran ", "replaced");
        assertThat(summary()).isEqualTo(before);
        for (String other : List.of("--seeds 1..3", "--set network.latency=1ms,2ms")) {
            assertRefused(sweep("a --resume " + other), "it is another one: anachron sweep");
        }
        assertRefused(sweep("a --resume --shard 1/2"), "it is another part, 1 of 1");
        edit("nodes: 3", "nodes: 5");
        assertRefused(sweep("a --resume"), "the scenario or one of its data files has changed");
        assertThat(summary()).isEqualTo(before);
        assertThat(sweep("a").err()).contains("ran 4 runs", "replaced a different result");
    }

    private void assertRefused(Ran ran, String why) {
        assertThat(ran.code()).isEqualTo(Exit.USAGE);
        assertThat(ran.err()).contains("cannot resume the finished sweep in", why);
        assertThat(folder.resolve("a/unfinished")).doesNotExist();
    }

    @Test
    void aMergeReplacesAFinishedSweep() throws IOException {
        given("small-sweep");
        sweep("a --seeds 1");
        sweep("b --seeds 1..2 --shard 1/2");
        sweep("c --seeds 1..2 --shard 2/2");
        assertThat(ran("merge ~/b ~/c --out ~/a").err()).contains("replaced a different result");
    }

    @Test
    void aSweepKeepsTheFilesOfTheUser() throws IOException {
        given("small-sweep");
        sweep("a");
        for (String path :
                List.of("a/charts/slide.png", "a/charts/curve-2.svg", "a/charts/talk/notes.txt")) {
            Path own = put(path, "mine");
            assertThat(sweep("a").code()).isZero();
            assertThat(own).hasContent("mine");
        }
        for (String path : List.of("a/notes.txt", "b/scenario.yaml", "c/unfinished/notes.txt")) {
            Path own = put(path, "mine");
            assertThat(sweep(path.charAt(0) + " --resume").err()).contains("no part of a sweep");
            assertThat(own).hasContent("mine");
            Files.delete(own);
        }
    }

    @Test
    void theChartsOfAnEarlierReleaseAreRecognised() throws IOException {
        given("unfinished-reads");
        sweep("a --seeds 1");
        for (String later : List.of(
                ".anachron-files", "table.csv", "charts/overview.png", "charts/overview.svg")) {
            Files.delete(folder.resolve("a").resolve(later));
        }
        Path own = put("a/charts/curve-final.svg", "mine");
        assertThat(sweep("a --seeds 1").code()).isZero();
        assertThat(own).hasContent("mine");
    }

    @Test
    void aFileThatArrivesDuringTheWorkIsKept() throws Exception {
        try (SiteFolder site = SiteFolder.begin(folder.resolve("a"))) {
            Path own = put("a/talk/notes.txt", "mine");
            site.finish();
            assertThat(own).hasContent("mine");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sweep ~/s.yaml", "run ~/s.yaml --no-report"})
    void systemFilesAreIgnoredAndADifferentResultGetsANotice(String command) throws IOException {
        given("small-sweep");
        Path system = put("a/.DS_Store", "view");
        assertThat(ran(command + " --out ~/a").code()).isZero();
        assertThat(ran(command + " --out ~/a").err()).doesNotContain("--out");
        edit("nodes: 3", "nodes: 5");
        assertThat(ran(command + " --out ~/a").err()).contains("replaced a different result");
        assertThat(system).hasContent("view");
    }

    @Test
    void theScenarioOfAnInterruptedSearchReplacesNoOther() throws Exception {
        Path own = put("s.yaml", "mine");
        assertThat(WholeFile.add(own, Content.of("found")))
                .hasFileName("s-2.yaml")
                .hasContent("found");
        assertThat(own).hasContent("mine");
    }

    @Test
    void varyReachesAVariantThatReplacesItsSection() throws IOException {
        given("override");
        assertThat(sweep("a --seeds 1").err()).doesNotContain("--set");
        String mean = "/measures/latency.write.mean/mean";
        assertThat(summary().at("/cells/5" + mean).asDouble())
                .isGreaterThan(summary().at("/cells/1" + mean).asDouble() + 8);
        for (String line : Files.readAllLines(folder.resolve("a/sweep.jsonl"))) {
            JsonNode run = JsonTree.of(line);
            Ran again = ran(run.path("replay")
                    .asString()
                    .replaceFirst(".* --seed", "run ~/s.yaml --json --no-report --out ~/r --seed"));
            assertThat(again.out()).contains(run.path("traceHash").asString());
            assertThat(again.err()).doesNotContain("no effect");
        }
    }

    @Test
    void aVariantWithItsOwnValueIsNamedAtTheLineOfVary() throws IOException {
        given("vary-clash");
        assertThat(ran("validate ~/s.yaml").err())
                .containsOnlyOnce(
                        "s.yaml:7:31: notice: 'vary' does not change clients.c.consistency in variant 'weak'")
                .doesNotContain("--set");
    }

    @Test
    void aVariantWhoseProtocolLacksTheSettingStillRuns() throws IOException {
        given("override");
        edit("protocol: paxos", "protocol: quorum");
        edit("disk.write", "settings.heartbeat");
        Ran ran = ran("validate ~/s.yaml");
        assertThat(ran.code()).isZero();
        assertThat(ran.err()).contains("'vary' does not change cluster.settings.heartbeat");
    }

    @Test
    void aKeyHasAnEffectIfOneCombinationUsesIt() throws IOException {
        given("unfinished-reads");
        assertThat(ran("validate ~/s.yaml").err()).doesNotContain("no effect");
        edit("bounded, ", "");
        assertThat(ran("validate ~/s.yaml").err()).contains("'max-staleness' has no effect");
    }

    @Test
    void untilDoesNotTrustTenEqualSeeds() throws IOException {
        given("until-stops-early");
        sweep("a --until 2% --seeds 1..60");
        assertThat(summary().path("seeds").asInt()).isGreaterThanOrEqualTo(50);
    }
}
