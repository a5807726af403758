package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.load.Heading;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.ScenarioText;
import dev.anachron.load.Source;
import dev.anachron.scenario.Setup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands as people paste them, and scenarios and histories as they write them. */
class EverydayInputTest {
    private static final String NAMELESS = """
            duration: 100ms
            cluster: { protocol: raft, nodes: 3 }
            clients: [{ name: c1, guarantee: none }]
            script: [{ at: 1ms, client: c1, read: x }]
            faults: [{ at: 5ms, crash: n1 }]
            """;

    @TempDir
    Path folder;

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private static Ran succeeds(String... words) {
        Ran ran = Ran.of(words);
        assertThat(ran.code()).as(ran.err()).isZero();
        return ran;
    }

    @Test
    void aLongDashDoesNotHideTheNemesis() {
        assertThat(Ran.of("maelstrom", "test", "—nemesis", "flood").err())
                .contains(
                        "Note: read '—nemesis' as '--nemesis'; it has an em dash (U+2014).",
                        "--nemesis cannot be 'flood'");
        assertThat(Ran.of("maelstrom\u00a0test", "—nemsis", "partition").err())
                .contains("unknown option '--nemsis'");
    }

    @ParameterizedTest
    @CsvSource({
        "'', week-1",
        "'name:', week-1",
        "name: Übung 3, Uebung-3",
        "name: U\u0308bung 3, Uebung-3",
        "name: Leçon 3/4, Lecon-3-4",
        "name: ../../etc/passwd, etc-passwd",
        "name: <b>x</b>, b-x-b",
        "name: a--b_., a--b_."
    })
    void everyScenarioGetsASafeName(String line, String name) throws Exception {
        Source source = new Source("course/week 1.yaml", line + "\n" + NAMELESS);
        Loaded loaded = ScenarioLoader.load(source, Overrides.NONE);
        assertThat(loaded.scenario().name()).isEqualTo(name);
        assertThat(Heading.of(source).name()).isEqualTo(name);
        for (String copy : List.of(loaded.resolvedYaml(), ScenarioText.forEditing(source))) {
            assertThat(Heading.of(new Source("scenario.yaml", copy)).name()).isEqualTo(name);
        }
    }

    @Test
    void namesInOtherAlphabetsAndLongNamesStayDifferent() throws Exception {
        List<String> names = new ArrayList<>();
        for (String name :
                List.of("练习 3", "Задача 3", "练习", "..", "x".repeat(101), "x".repeat(102))) {
            names.add(Heading.of(new Source("s.yaml", "name: " + name)).name());
        }
        assertThat(names).doesNotHaveDuplicates().allMatch(name -> name.matches("\\w[\\w-]{0,79}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "name: Übung 3\n"})
    void suchAScenarioRunsAndReplays(String name) throws IOException {
        String out = folder.resolve("out").toString();
        succeeds("run", file("week 1.yaml", name + NAMELESS), "--no-report", "--out", out);
        succeeds("replay", out);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"'', week-1", "name: Übung 3, Uebung-3"})
    void searchesAndSitesUseTheSafeName(String line, String name) throws IOException {
        String file = file("week 1.yaml", line + """

                duration: 1s
                cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
                clients: [{ name: c, count: 3, workload: register, rate: 200/s, sees: round-robin }]
                faults: [{ at: 0ms, partition: [[n1], [n2, n3]] }]
                expect: { linearizable: violated }
                """);
        succeeds("shrink", file, "--runs=20", "--out=" + folder.resolve("shrink"));
        assertThat(folder.resolve("shrink/scenario.yaml"))
                .content()
                .contains("name: " + name + "-smallest");
        assertThat(Ran.of("hunt", file, "--runs=2", "--out=" + folder.resolve("hunt"))
                        .out())
                .contains("Hunting in " + name);
        succeeds("sweep", file, "--seeds=1..2", "--out=" + folder.resolve("sweep"));
        assertThat(folder.resolve("sweep/summary.json")).content().contains(name);
        succeeds("site", file, "--out=" + folder.resolve("site"));
        assertThat(folder.resolve("site/" + name + ".html")).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"script", "faults"})
    void noneRemovesAWholeList(String key) throws Exception {
        String named = "name: s\n" + NAMELESS;
        Setup without = lastSetup(named.replaceAll(key + ":.*", ""));
        assertThat(lastSetup(named + "variants: { v: { " + key + ": none } }")).isEqualTo(without);
        assertThat(lastSetup(named.replaceAll(key + ":.*", key + ": none"))).isEqualTo(without);
        assertThat(lastSetup(named, key + "=none")).isEqualTo(without);
        assertThat(lastSetup(named, "faults=none", "faults.+={ at: 1ms, crash: n2 }")
                        .faults())
                .hasSize(1);
    }

    private static Setup lastSetup(String yaml, String... sets) throws Exception {
        var variants = ScenarioLoader.load(
                        new Source("s.yaml", yaml), new Overrides(List.of(sets), null, List.of()))
                .scenario()
                .variants();
        return variants.get(variants.size() - 1).setup();
    }

    @ParameterizedTest
    @CsvSource({
        "Ann, 0, true",
        "'ann ', 0, true",
        "ann\u00a0, 1, true",
        "ANN, 1, true",
        "anne, 0, true",
        "bob, 1, false",
        "ann, 1, false"
    })
    void clientsThatMayBeOneAreNamed(String client, int process, boolean named) throws IOException {
        String history = """
                {"id":0,"client":"ann","process":0,"f":"write","key":"x","argument":"1","invokedNanos":1,"returnedNanos":2,"outcome":"ok"}
                {"id":1,"client":"%s","process":%d,"f":"read","key":"x","invokedNanos":3,"returnedNanos":4,"outcome":"ok","value":1}
                """.formatted(client, process);
        assertThat(checked("history.jsonl", history).contains("count as two clients"))
                .isEqualTo(named);
    }

    @ParameterizedTest
    @ValueSource(strings = {":f :write :value %d", ":f :txn :value [[:append 1 %d] [:r 2 nil]]"})
    void processesWithSimilarNamesGetANotice(String operation) throws IOException {
        StringBuilder history = new StringBuilder();
        for (String name : List.of("ann", "Ann ")) {
            for (String type : List.of(":invoke ", ":ok ")) {
                history.append("{:process \"" + name + "\" :type " + type
                        + operation.formatted(name.length()) + "}\n");
            }
        }
        assertThat(checked("history.edn", history.toString()))
                .contains("'ann' and 'Ann ' (line 3) count as two clients");
    }

    private String checked(String name, String history) throws IOException {
        Ran ran = succeeds("check", file(name, history));
        return (ran.out() + ran.err()).replaceAll("\\s+", " ");
    }
}
