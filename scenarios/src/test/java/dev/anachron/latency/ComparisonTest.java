package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Digits;
import dev.anachron.cli.Ran;
import dev.anachron.load.Source;
import dev.anachron.search.sweep.Experiment;
import dev.anachron.subject.Promise;
import dev.anachron.sweep.Estimate;
import dev.anachron.sweep.Summary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sweep delivers one table of variants, clients and phases, and answers its question from it. */
@Tag("long")
class ComparisonTest {
    private static final int SEEDS = 3;

    /** It has stale reads, lost writes, and unanswered, unsent and pending requests. */
    private static final String HARMFUL = """
            name: e
            question: What do fast writes cost?
            duration: 6s
            measure: { from: 1s }
            base: fast
            cluster: { protocol: raft, nodes: 3, settings: { preferred: 1, reads: local } }
            network: { latency: 3ms..7ms }
            clients:
              - { name: near, workload: register, rate: 60/s, sees: [n1], consistency: { writes: eventual } }
              - { name: far, workload: register, rate: 60/s, arrivals: closed }
            faults: [{ at: 2s, for: 2s, partition: [[n1, near], [n2, n3, far]] }]
            variants:
              safe: { clients.near.consistency: strong, cluster.settings.reads: read-index }
            """;

    @TempDir
    private Path folder;

    private Ran sweep(String yaml, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("e.yaml"), yaml);
        return Ran.of(Stream.concat(
                        Stream.of(
                                "sweep",
                                file.toString(),
                                "--seeds",
                                "1.." + SEEDS,
                                "--out",
                                folder + "/out"),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    /** The rows of {@code table.csv} by their variant, clients and phase. */
    private Map<String, Map<String, String>> table(String out) throws IOException {
        List<String> lines = Files.readAllLines(folder.resolve(out).resolve("table.csv"));
        List<String> headings = List.of(lines.get(0).split(",", -1));
        Map<String, Map<String, String>> rows = new LinkedHashMap<>();
        for (String line : lines.subList(1, lines.size())) {
            Map<String, String> row = new LinkedHashMap<>();
            String[] fields = line.split(",", -1);
            IntStream.range(0, fields.length).forEach(i -> row.put(headings.get(i), fields[i]));
            rows.put(row.get("variant") + " " + row.get("clients") + " " + row.get("phase"), row);
        }
        return rows;
    }

    @Test
    void theAnswerNamesEveryHarmAndThePriceInAHundredWords() throws IOException {
        Ran ran = sweep(HARMFUL);
        String answer = ran.out().split("\\R\\R", -1)[2].replaceAll("\\s+", " ");

        assertThat(answer.split(" ", -1)).hasSizeLessThanOrEqualTo(100);
        assertThat(answer)
                .containsSubsequence(
                        "In ‘fast’, 209 acknowledged writes were lost in 3 runs.",
                        "of reads were stale, by up to 2 s.",
                        "In ‘safe’, no acknowledged write was lost.",
                        "during the partition, 39 % of the writes of near were answered",
                        "Before the partition, the median read of near took 19 ms, instead of 10 ms.");
        assertThat(ran.unwrapped())
                .contains("NO in 3 of 3")
                .containsPattern(
                        "To repeat a run that violated durability: anachron run \\S+ --seed 1 --variant fast");
        assertThat(ran.out()).doesNotContain("Means of");
        assertThat(sweep(HARMFUL, "--details").out())
                .contains("All requests of 3 seeds", "write p99");
    }

    @Test
    void theAnswerWordsThreeOfTwelveSettings() throws IOException {
        Ran ran = sweep(
                HARMFUL,
                "--set",
                "network.latency=1ms,4ms,9ms",
                "--set",
                "cluster.disk.write=1ms,3ms");
        String answer = ran.out().split("\\R\\R", -1)[2].replaceAll("\\s+", " ");

        assertThat(answer.split("In ‘", -1)).hasSize(1 + 3);
        assertThat(answer).contains("stale", "answered", "acknowledged writes were lost in 3 runs");
        assertThat(Files.readAllLines(folder.resolve("out/table.csv")).get(0))
                .startsWith("variant,network.latency_ms,cluster.disk.write_ms,clients,phase,runs,");
    }

    @Test
    void anOverloadedSettingIsToldWithItsPendingRequestsEverywhere() throws IOException {
        Ran ran = sweep("""
                name: e
                duration: 3s
                measure: { from: 1s }
                cluster: { protocol: raft, nodes: 3, disk: { write: 2ms } }
                network: { latency: 500us }
                clients: [{ name: c, workload: { register: { reads: 20% } }, rate: 100/s, retry: 1s }]
                about: latency.write.p50
                sweep: { vary: { clients.c.rate: [100/s, 800/s] } }
                """);
        String pending = Digits.grouped(Long.parseLong(Objects.requireNonNull(
                Objects.requireNonNull(table("out").get("base all all")).get("pending"))));

        assertThat(ran.unwrapped())
                .contains(
                        "At 800/s, the median write took over 1 s, and nodes were overloaded in 3 of 3 runs.",
                        pending + " more were waiting");
        assertThat(folder.resolve("out/report.html"))
                .content()
                .contains(pending + " more were waiting at the end");
        assertThat(folder.resolve("out/charts").toFile().list())
                .containsOnly("overview.png", "overview.svg", "curve.png", "curve.svg");
    }

    @Test
    void aTypicalRunIsOneOfTheMajority() throws Exception {
        Summary summary = Experiment.of(new Source("e.yaml", """
                duration: 3s
                cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 2 } }
                network: { latency: { exponential: { mean: 3ms } } }
                clients: [{ name: a, workload: register, rate: 30/s, sees: [n1] }, { name: b, workload: register, rate: 30/s, sees: [n3] }]
                about: linearizable
                sweep: { seeds: 1..30 }
                """)).run("e");
        Estimate chance = summary.curves().answer().estimates().get(0);

        assertThat(chance.amount().value()).isStrictlyBetween(0.0, 50.0);
        assertThat(Objects.requireNonNull(chance.tally().violated().get(Promise.LINEARIZABLE))
                        .first())
                .noneMatch(run -> run.replay().equals(chance.typical()));
    }

    @Test
    void partsGiveTheSameTableAndAStoredSweepItsMeans() throws IOException {
        sweep(HARMFUL);
        for (int part = 1; part <= 2; part++) {
            Ran.of(
                    "sweep",
                    folder + "/e.yaml",
                    "--seeds",
                    "1.." + SEEDS,
                    "--shard",
                    part + "/2",
                    "--out",
                    folder + "/part-" + part);
        }
        Ran.of("merge", folder + "/part-1", folder + "/part-2", "--out", folder + "/merged");
        assertThat(folder.resolve("merged/table.csv"))
                .hasSameBinaryContentAs(folder.resolve("out/table.csv"));

        Path lines = folder.resolve("out/sweep.jsonl");
        Files.writeString(
                lines, Files.readString(lines).replace("\"requests\":{", "\"unknown\":{"));
        Ran stored = Ran.of("merge", folder + "/out", "--out", folder + "/stored");

        assertThat(stored.unwrapped())
                .contains(
                        "Means of 3 runs, since this stored sweep has no phases",
                        "In ‘fast’, 209 acknowledged writes were lost in 3 runs.");
        assertThat(table("stored").keySet())
                .contains("fast near all", "safe far all")
                .allMatch(key -> key.endsWith(" all"));
    }

    @Test
    void bothFilesKeepNamesAndVariedWordsAsText() throws IOException {
        sweep(HARMFUL.replace("fast", "3-2"), "--variant", "3-2", "--set", "question==1+1,4-5");

        for (String file : List.of("table.csv", "sweep.csv")) {
            assertThat(Files.readAllLines(folder.resolve("out").resolve(file)))
                    .as(file)
                    .anyMatch(line -> line.startsWith("'3-2,'=1+1,"))
                    .anyMatch(line -> line.startsWith("'3-2,'4-5,"));
        }
    }
}
