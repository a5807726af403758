package dev.anachron.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code anachron sweep --engine spark} writes what the same sweep on one machine writes, byte for
 * byte.
 */
@Timeout(900)
class SparkSweepIT {
    /**
     * The executors have no file beside the scenario, and draw the same faults from the same seeds.
     */
    private static final String SCENARIO = """
            name: far-away
            question: Is it the same elsewhere?
            duration: 2s
            cluster: { protocol: raft, nodes: 3, settings: { reads: local } }
            network: { latency: { empirical: { file: rtt.csv, round-trips: false } } }
            clients:
              - { name: c1, sees: n1, rate: 40/s, workload: { register: { keys: 1, reads: 0.9 } } }
              - { name: c2, sees: all, rate: 20/s, workload: { register: { keys: 1, reads: 0.1 } } }
            nemesis: { from: 300ms, havoc: 1s, kinds: [crash, partition] }
            variants:
              read-index: { cluster.settings.reads: read-index }
            """;

    /** Only the tests outside the sample need a sweep that lasts until an executor dies. */
    private static final int SEEDS = Boolean.getBoolean("anachron.sample") ? 30 : 300;

    private static final String RUNS = 4 * SEEDS + " runs";

    @TempDir
    private static Path folder;

    private static SortedMap<String, String> expected = new TreeMap<>();

    @BeforeAll
    static void sweepHere() throws Exception {
        Files.writeString(folder.resolve("far-away.yaml"), SCENARIO);
        Files.writeString(folder.resolve("rtt.csv"), "1ms\n2ms\n2ms\n9ms\n");
        try (Program here = Program.anachron(folder, arguments("here"))) {
            assertThat(here.end()).contains("far-away, seeds 1.." + SEEDS + ": " + RUNS);
        }
        expected = files("here");
    }

    private static String[] arguments(String out, String... more) {
        List<String> all =
                new ArrayList<>(List.of("sweep", "far-away.yaml", "--seeds", "1.." + SEEDS));
        all.addAll(List.of("--set", "cluster.nodes=3,5", "--out", out));
        all.addAll(Arrays.asList(more));
        return all.toArray(String[]::new);
    }

    private static SortedMap<String, String> files(String out) throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder.resolve(out))) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(
                        folder.resolve(out).relativize(file).toString(),
                        Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return files;
    }

    @Test
    void onTheProcessorsOfThisMachine() throws Exception {
        String[] arguments = arguments("local", "--engine", "spark", "--master", "local[2]");
        try (Program sweep = Program.anachron(folder, arguments)) {
            assertThat(sweep.end()).contains("ran " + RUNS);
        }
        assertThat(files("local")).isEqualTo(expected);
    }

    /**
     * An executor dies on the way; Spark starts another one, and no line is missing or there twice.
     */
    @Test
    @DisabledIfSystemProperty(named = "anachron.sample", matches = "true")
    void onAClusterThatLosesAnExecutor() throws Exception {
        try (Cluster cluster = Cluster.start(folder);
                Program sweep = Program.anachron(
                        folder,
                        arguments("cluster", "--engine", "spark", "--master", cluster.url()))) {
            Path lines = folder.resolve("cluster/unfinished/cell-1.jsonl");
            while (sweep.process().isAlive() && !(Files.exists(lines) && Files.size(lines) > 0)) {
                Thread.sleep(10);
            }
            cluster.executors().get(0).destroyForcibly();
            assertThat(sweep.end()).contains("Lost executor").contains("ran " + RUNS);
        }
        assertThat(files("cluster")).isEqualTo(expected);
    }

    /** The executors have no file of the protocol, and get it from the driver. */
    @Test
    @DisabledIfSystemProperty(named = "anachron.sample", matches = "true")
    void aHuntWithAProtocolOfTheUser() throws Exception {
        // Users compile against our jar, which does not hold the annotations for null checks.
        String pair = Files.readString(Path.of("../src/test/java/dev/anachron/compat/Pair.java"));
        Files.writeString(
                folder.resolve("Pair.java"),
                pair.replaceAll("import org.jspecify.*|@Nullable", ""));
        Files.writeString(folder.resolve("pair.yaml"), """
                name: pair
                duration: 1s
                cluster: { protocol: pair, nodes: 2, settings: { early-ack: true } }
                clients: [{ name: c1, workload: register }]
                """);
        try (Program here = Program.anachron(
                folder,
                "hunt",
                "pair.yaml",
                "--with",
                "Pair.java",
                "--runs",
                "500",
                "--out",
                "near")) {
            assertThat(here.end()).contains("Found in run");
        }
        try (Cluster cluster = Cluster.start(folder);
                Program hunt = Program.anachron(
                        folder,
                        "hunt",
                        "pair.yaml",
                        "--with",
                        "Pair.java",
                        "--runs",
                        "500",
                        "--out",
                        "far",
                        "--engine",
                        "spark",
                        "--master",
                        cluster.url())) {
            assertThat(hunt.end()).contains("Found in run");
        }
        assertThat(folder.resolve("far/scenario.yaml"))
                .hasSameTextualContentAs(folder.resolve("near/scenario.yaml"));
    }

    @Test
    @DisabledIfSystemProperty(named = "anachron.sample", matches = "true")
    void bySparkSubmit() throws Exception {
        List<String> all = new ArrayList<>(List.of(
                "org.apache.spark.deploy.SparkSubmit",
                "--master",
                "local[2]",
                "--jars",
                Program.ENGINE.toString(),
                Program.ANACHRON.toString()));
        all.addAll(Arrays.asList(arguments("submitted", "--engine", "spark")));
        try (Program sweep = Program.ofSpark(folder, all.toArray(String[]::new))) {
            assertThat(sweep.end()).contains("ran " + RUNS);
        }
        assertThat(files("submitted")).isEqualTo(expected);
    }

    @Test
    void withoutAMasterItSaysWhatIsMissing() throws Exception {
        try (Program sweep = Program.anachron(folder, arguments("none", "--engine", "spark"))) {
            assertThat(sweep.end()).contains("--engine spark needs a master: --master");
        }
        assertThat(folder.resolve("none")).doesNotExist();
    }

    @AfterAll
    static void forget() {
        expected.clear();
    }
}
