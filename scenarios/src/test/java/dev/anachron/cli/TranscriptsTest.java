package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.library.Library;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What commands print; {@link EveryScenarioTest} has what {@code run --details} prints for each
 * scenario of the catalogue. {@link Transcripts} says how to rewrite the texts.
 */
@Tag("long")
class TranscriptsTest {
    private static final String HISTORIES = "src/test/resources/dev/anachron/histories/good/";
    /** Words of the commands below that stand for a path in the test's own folder. */
    private static final String PATH =
            "(good|bad|idle|vain|nowhere|result|set|four)(/.*|\\.yaml)?|\\.";

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @MethodSource("commands")
    void aCommandSaysWhatItDid(String name, List<String> commands) throws IOException {
        prepare();
        Transcripts.compare("commands/" + name + ".txt", session(commands.toArray(String[]::new)));
    }

    static Stream<Arguments> commands() {
        return Stream.of(
                golden(
                        "help",
                        "--help",
                        "run --help",
                        "blame --help",
                        "shrink --help",
                        "explore --help",
                        "hunt --help",
                        "odds --help",
                        "verify --help",
                        "compare --help",
                        "report --help",
                        "site --help",
                        "check --help",
                        "export --help",
                        "export-test --help",
                        "test --help",
                        "bench --help"),
                golden(
                        "summary",
                        "run dethroned-leader --no-report --out result",
                        "run write-skew --no-report --out set/a",
                        "run alice-g --no-report --out set/b",
                        "run good.yaml --no-report --out set/c",
                        "run idle.yaml --no-report --out set/d",
                        "run vain.yaml --no-report --out set/e",
                        "run monotonic-reads --variant roaming --blame --no-report --out set/f"),
                golden(
                        "list",
                        "list",
                        "list --tag session",
                        "list --tag nothing",
                        "list lock",
                        "list xylophone",
                        "list --json"),
                golden(
                        "misspelt",
                        "rnu dethroned-leader",
                        "run dethroned-leadr",
                        "run dethroned-leader --sed 3",
                        "run dethroned-leader --seed three",
                        "run dethroned-leader monotonic-reads",
                        "run dethroned-leader --variant leese",
                        "run dethroned-leader --set cluster.setings.reads=lease",
                        "run",
                        "run good.yaml --open --no-report",
                        "run good.yaml --charts latncy",
                        "run good.yaml --charts none --no-report",
                        "--bogus",
                        ""),
                golden(
                        "blame",
                        "blame dethroned-leader",
                        "blame async-failover --variant async --promise state-machine-safety",
                        "blame dethroned-leader --variant lease",
                        "blame dethroned-leader --promise linearisable"),
                golden(
                        "shrink",
                        "shrink dethroned-leader --variant local --out result",
                        "validate result/scenario.yaml",
                        "replay result",
                        "shrink dethroned-leader --variant lease",
                        "shrink dethroned-leader --jobs 0"),
                golden(
                        "explore",
                        "explore small-election",
                        "explore small-election --variant forget-vote --no-report --out result",
                        "replay result",
                        "explore small-election --variant forget-vote --depth 6",
                        "explore small-election --timeouts 1 --json",
                        "explore small-election --order width",
                        "explore small-election --after soon",
                        "explore zookeeper-reads"),
                golden("validate", "validate good.yaml bad.yaml nowhere.yaml monotonic-reads"),
                golden(
                        "set",
                        "run dethroned-leader --variant local --details --no-report --out set"
                                + " --set cluster.settings.reads=read-index"),
                golden(
                        "replay",
                        "run good.yaml --details --no-report --out result",
                        "replay result",
                        "replay result/result.json",
                        "edit result/result.json",
                        "replay result",
                        "replay nowhere",
                        "cut result/result.json",
                        "replay result"),
                golden(
                        "out",
                        "run good.yaml --details --no-report --out result",
                        "run good.yaml --details --no-report --out result --seed 4",
                        "run monotonic-reads --details --no-report --out result",
                        "run good.yaml --details --no-report --out .",
                        "run good.yaml --details --no-report --out good.yaml"),
                golden("vacuous", "run idle.yaml --details --no-report --out result"),
                golden("no-effect", "run vain.yaml --details --no-report --out result"),
                golden(
                        "check",
                        "check " + HISTORIES + "register-stale.edn",
                        "check " + HISTORIES + "register-stale.edn --level read-your-writes",
                        "check " + HISTORIES + "kv.txt --json --level linearizable",
                        "check " + HISTORIES + "log.txt",
                        "check " + HISTORIES + "counter.edn --model register",
                        "check " + HISTORIES + "counter.edn --model registre",
                        "check " + HISTORIES + "counter.edn --level linearisable",
                        "check " + HISTORIES + "mutex.edn --budget 0",
                        "check " + HISTORIES + "counter.edn --initial [",
                        "run good.yaml --details --no-report --out result",
                        "check result",
                        "check result --variant other",
                        "check " + HISTORIES + "register.edn --variant other",
                        "check " + HISTORIES + "set.edn",
                        "check nowhere",
                        "check good.yaml"),
                golden(
                        "export",
                        "run good.yaml --details --no-report --out result",
                        "export result --format plume",
                        "export result --format csv --out set",
                        "export result --format chrome",
                        "export result",
                        "export nowhere --format csv",
                        "export result --format csv --out .",
                        "export result --format csv --out result/result.json",
                        "edit result/result.json",
                        "export result --format csv --out set"),
                golden(
                        "test",
                        "run good.yaml --details --no-report --out result",
                        "export-test result --out set/small",
                        "test set",
                        "run good.yaml --details --no-report --out result --seed 4",
                        "export-test result --out set/four",
                        "edit set/four/expected.json",
                        "test set",
                        "cut set/four/expected.json",
                        "test set",
                        "export-test result --out set",
                        "export-test result --out good.yaml",
                        "export-test nowhere",
                        "test nowhere",
                        "test result"),
                golden("verify", "verify good.yaml"),
                golden(
                        "bench",
                        "bench --seconds 0",
                        "bench --seconds 0 --json",
                        "bench --seconds -1"),
                golden(
                        "compare",
                        "run good.yaml --details --no-report --out result",
                        "compare result",
                        "compare result result/result.json",
                        "run good.yaml --details --no-report --out set",
                        "edit set/result.json",
                        "compare result set",
                        "run good.yaml --details --no-report --out four --seed 4 --set clients.c1.rate=10/s",
                        "compare result four",
                        "cut four/trace.jsonl",
                        "compare result four",
                        "compare result nowhere",
                        "compare"),
                golden(
                        "twin",
                        "compare --twin monotonic-reads --set clients.c1.rate=10/s",
                        "compare --twin monotonic-reads --seed 3 --variant sticky --set seed=3",
                        "compare --twin monotonic-reads",
                        "compare --twin monotonic-reads --set seed=3 good.yaml",
                        "compare --set seed=3 good.yaml",
                        "compare --twin monotonic-reads --set clints.c1.rate=30/s"),
                golden(
                        "compare-variants",
                        "run dethroned-leader --details --no-report --out result",
                        "compare result",
                        "check result/lease"));
    }

    private static Arguments golden(String name, String... commands) {
        return Arguments.of(name, List.of(commands));
    }

    @Test
    void everyTranscriptBelongsToATest() throws IOException {
        List<String> expected = Stream.concat(
                        new Library().names().stream().map(name -> "run/" + name + ".txt"),
                        commands().map(one -> "commands/" + one.get()[0] + ".txt"))
                .sorted()
                .toList();
        assertThat(expected).containsAll(Transcripts.named());
        try (Stream<Path> files = Files.walk(Transcripts.FOLDER)) {
            assertThat(files.filter(Files::isRegularFile)
                            .map(file -> Transcripts.FOLDER.relativize(file).toString())
                            .map(name -> name.replace('\\', '/'))
                            .filter(name -> name.contains("/"))
                            .sorted()
                            .toList())
                    .isEqualTo(expected);
        }
    }

    private void prepare() throws IOException {
        Files.writeString(folder.resolve("good.yaml"), """
                name: small
                question: Does a small cluster work?
                seed: 3
                duration: 1s
                cluster: { protocol: raft, nodes: 3 }
                clients:
                  - { name: c1, workload: { register: { keys: 1 } }, rate: 20/s }
                expect: { linearizable: holds, latency.read.p50: "> 0ms" }
                """);
        Files.writeString(folder.resolve("idle.yaml"), """
                name: idle
                question: Did the partition matter, and could anything have gone wrong?
                duration: 1s
                cluster: { protocol: raft, nodes: 3 }
                clients:
                  - { name: c1, workload: { register: { keys: 1, reads: 0% } }, rate: 20/s }
                faults:
                  - { at: 100us, for: 1us, partition: [[n1], [n2]] }
                expect: { linearizable: holds, monotonic-reads: holds, durability: holds }
                """);
        Files.writeString(folder.resolve("vain.yaml"), """
                name: vain
                question: Which of these faults mattered?
                duration: 1s
                cluster: { protocol: raft, nodes: 3 }
                clients:
                  - { name: c1, workload: { register: { keys: 1 } }, rate: 20/s }
                faults:
                  - { at: 1ms, for: 50ms, partition: [[leader], [others]] }
                  - { at: 500ms, for: 200ms, pause: leader }
                  - { at: 800ms, for: 1us, partition: [[n1], [n2]] }
                """);
        Files.writeString(folder.resolve("bad.yaml"), """
                name: bad
                question: What is wrong here?
                seed: 3
                duration: 1 fortnight
                cluster: { protokol: raft, nodes: 3 }
                """);
    }

    /** Commands and what they printed, with paths as if the test's folder were the current one. */
    private String session(String... commands) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String command : commands) {
            boolean ours = !command.startsWith("edit ") && !command.startsWith("cut ");
            text.append(
                    Transcripts.said(((ours ? "anachron " : "") + command).strip(), run(command)));
        }
        return text.toString().replace(folder + "/", "").replace(folder.toString(), ".");
    }

    private Ran run(String command) throws IOException {
        String[] words = command.isEmpty() ? new String[0] : command.split(" ", -1);
        for (int i = 1; i < words.length; i++) {
            if (words[i].matches(PATH)) {
                words[i] = folder.resolve(words[i]).normalize().toString();
            }
        }
        return switch (command.split(" ", 2)[0]) {
            case "edit" -> edited(Path.of(words[1]));
            case "cut" -> cut(Path.of(words[1]));
            default -> Ran.of(words);
        };
    }

    /** Stands for a person with an editor who changes the first digit of a hash. */
    private static Ran edited(Path file) throws IOException {
        String text = Files.readString(file);
        int at = text.indexOf("\"traceHash\" : \"") + "\"traceHash\" : \"".length();
        char other = text.charAt(at) == '0' ? '1' : '0';
        Files.writeString(file, text.substring(0, at) + other + text.substring(at + 1));
        return new Ran(0, "", "");
    }

    /** Stands for a disk that was full; JSON ends before the version, whose length differs. */
    private static Ran cut(Path file) throws IOException {
        int length = file.toString().endsWith(".json") ? 24 : 100;
        Files.writeString(file, Files.readString(file).substring(0, length));
        return new Ran(0, "", "");
    }
}
