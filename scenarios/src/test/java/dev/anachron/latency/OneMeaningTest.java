package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.anachron.cli.Ran;
import dev.anachron.result.JsonTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** A measure's name means the same number in {@code expect}, in the files and in the history. */
class OneMeaningTest {
    private static final String TIMEOUTS = """
            duration: 10s
            cluster: { protocol: quorum, nodes: 3 }
            clients: [{ name: c, workload: { register: { reads: 100%% } }, rate: 20/s }]
            faults: [{ at: 2s, for: %s, crash: [n2, n3] }]
            expect: { %s: "< 50ms" }
            """;

    private static final String BURSTS = """
            duration: 20s
            cluster: { protocol: primary-backup, nodes: 1, disk: { write: 4ms } }
            clients:
              - { name: first, workload: { register: { reads: 0% } }, rate: 100/s, until: 2s }
              - { name: second, workload: { register: { reads: 0% } }, rate: 50/s, from: 18s }
            """;

    private static final Map<String, Integer> PER_MILLE =
            Map.of("p50", 500, "p95", 950, "p99", 990, "p999", 999, "max", 1000);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "4s, latency.read.p99, 1",
        "4s, latency.read.max@c, 1",
        "4s, latency.read.sent.p99, 1",
        "4s, latency.read.offered.p99, 1",
        "4s, latency.read.p50, 0",
        "7s, latency.read.p50, 1",
        "7s, latency.read.answered.p50, 0",
        "7s, latency.read.mean, 0"
    })
    void aPercentileThatFallsOnATimeoutMeetsNoUpperBound(String crash, String measure, int code)
            throws IOException {
        Ran ran = run(TIMEOUTS.formatted(crash, measure));

        assertThat(ran.code()).as(ran.out() + ran.err()).isEqualTo(code);
        assertThat(variant().at("/expectations/0/measured").asString())
                .matches(code == 0 ? "[\\d.]+ms" : "infinite \\(\\d+ of \\d+ reads timed out\\)");
        assertThat(variant().at("/latencyMillis/read/p50").asDouble()).isBetween(1.0, 10.0);
    }

    @Test
    void aStoredScenarioKeepsItsVerdictAndItsAnswer() throws IOException {
        Ran ran = run("# Written by Anachron 0.1.0 in format 3.\n"
                + "question: How fast?\nanswer: \"The median is {latency.read.p50}.\"\n"
                + TIMEOUTS.formatted("7s", "latency.read.p50"));

        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(ran.unwrapped()).containsPattern("The median is 4(\\.\\d+)?.ms");
        assertThat(variant().at("/expectations/0/expect").asString())
                .isEqualTo("latency.read.answered.p50: < 50ms");
    }

    @Test
    void anAuthorsAnswerGetsTheWaitOfAnUnansweredRequest() throws IOException {
        Ran ran = run("question: How fast?\nanswer: \"The median is {latency.read.p50}.\"\n"
                + TIMEOUTS.formatted("7s", "latency.read.mean"));

        assertThat(ran.unwrapped()).containsPattern("The median is at least 1.s");
    }

    @Test
    void throughputAndUtilisationLeaveOutTheTimeWithoutAWorkload() throws Exception {
        Experiment bursts = Experiment.ofText(BURSTS);

        assertThat(bursts.mean("throughput@first", 5)).isCloseTo(100, within(10.0));
        assertThat(bursts.mean("throughput@second", 5)).isCloseTo(50, within(7.0));
        assertThat(bursts.mean("throughput", 5)).isCloseTo(75, within(7.0));
        assertThat(bursts.mean("utilisation.disk", 5))
                .as("75 flushes of 4 ms per second, of which some are shared")
                .isBetween(22.0, 33.0);
    }

    @Test
    void workloadsThatOverlapCountTheirCommonTimeOnce() throws Exception {
        Experiment overlapping =
                Experiment.ofText(BURSTS.replace("20s", "3s").replace("18s", "1s"));

        assertThat(overlapping.mean("throughput", 5)).isCloseTo(100, within(10.0));
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, 24);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("seeds")
    void expectationsFilesAndTheHistoryAgree(int seed) throws IOException {
        List<String> names = new ArrayList<>();
        for (String kind : List.of("read.", "write.", "read.answered.", "write.answered.")) {
            PER_MILLE.keySet().stream()
                    .sorted()
                    .forEach(point -> names.add("latency." + kind + point));
        }
        String yaml = generated(seed)
                + names.stream()
                        .map(name -> name + ": \"< 20ms\"")
                        .collect(Collectors.joining(", ", "expect: { ", " }\n"));

        run(yaml);
        SweepRun sweep = SweepRun.of(folder.resolve("sweep"), yaml, "--seeds", seed + ".." + seed);

        JsonNode variant = variant();
        List<JsonNode> history = Files.readAllLines(folder.resolve("out/history.jsonl")).stream()
                .map(JsonTree::of)
                .toList();
        for (String name : names) {
            double[] millis = sortedMillis(name, history);
            int perMille = PER_MILLE.getOrDefault(name.substring(name.lastIndexOf('.') + 1), 0);
            double recounted = millis[Math.ceilDiv(millis.length * perMille, 1000) - 1];
            int needed = Map.of(990, 100, 999, 1000).getOrDefault(perMille, 1);
            JsonNode judged = variant.path("expectations").get(names.indexOf(name));
            JsonNode stored = variant.path("measures").required(name);
            assertThat(List.of(
                            stored.isNull() ? Double.POSITIVE_INFINITY : stored.asDouble(),
                            sweep.column(name + " (ms)")[0],
                            millis(judged.path("measured").asString())))
                    .as("%s in result.json, sweep.csv and expect of%n%s", name, yaml)
                    .allSatisfy(number -> assertThat(number).isCloseTo(recounted, within(0.001)));
            assertThat(judged.path("met").asBoolean())
                    .as(name)
                    .isEqualTo(recounted < 20 && millis.length >= needed);
        }
    }

    /**
     * The clients stop early enough for every request to end, so that the recount needs no rule for
     * pending ones.
     */
    private static String generated(int seed) {
        Random random = new Random(seed * 7919L);
        List<String> protocols = List.of("raft", "quorum", "primary-backup", "paxos");
        List<String> faults = List.of(
                "crash: [n2, n3]", "crash: n1", "pause: [n1, n2]", "partition: [[n1], [n2, n3]]");
        return """
                seed: %d
                duration: 6s
                measure: { from: 1s }
                cluster: { protocol: %s, nodes: 3 }
                network: { latency: 1ms..%dms }
                clients:
                  - { name: a, workload: register, rate: %d/s, arrivals: %s, until: 4s, timeout: %dms }
                  - { name: b, workload: register, rate: 20/s, arrivals: %s, until: 4s }
                faults: [{ at: 2s, for: %dms, %s }]
                """.formatted(
                        seed,
                        protocols.get(random.nextInt(protocols.size())),
                        2 + random.nextInt(6),
                        20 + random.nextInt(60),
                        seed % 2 == 0 ? "open" : "closed",
                        200 + random.nextInt(800),
                        seed % 4 < 2 ? "open" : "closed",
                        100 + random.nextInt(2500),
                        faults.get(random.nextInt(faults.size())));
    }

    private static double[] sortedMillis(String name, List<JsonNode> history) {
        return history.stream()
                .filter(line -> line.path("invokedNanos").asLong() >= 1_000_000_000L
                        && name.startsWith("latency." + line.path("f").asString()))
                .mapToDouble(line -> line.path("outcome").asString().equals("ok")
                        ? (line.path("returnedNanos").asLong()
                                        - line.path("invokedNanos").asLong())
                                / 1e6
                        : Double.POSITIVE_INFINITY)
                .filter(time -> Double.isFinite(time) || !name.contains("answered"))
                .sorted()
                .toArray();
    }

    private static double millis(String measured) {
        return measured.startsWith("infinite")
                ? Double.POSITIVE_INFINITY
                : Double.parseDouble(measured.replace("ms", ""));
    }

    private Ran run(String yaml) throws IOException {
        Path file = Files.writeString(folder.resolve("e.yaml"), yaml);
        return Ran.of(
                "run",
                file.toString(),
                "--no-report",
                "--out",
                folder.resolve("out").toString());
    }

    private JsonNode variant() throws IOException {
        return JsonTree.of(Files.readString(folder.resolve("out/result.json"))).at("/variants/0");
    }
}
