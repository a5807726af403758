package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.load.yaml.Format;
import dev.anachron.text.SavedText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * A scenario and its measured latencies, written again as editors, spreadsheets, web pages and word
 * processors do: each gives the same scenario.
 */
class SavedByOthersTest {
    private static final String LATENCIES = "1.8ms\n2ms\n41.25ms\n";

    @TempDir
    private Path folder;

    private String clean = "";

    @BeforeEach
    void writeScenario() throws IOException {
        clean = Files.readString(Path.of("src/test/resources/dev/anachron/load/small.yaml"))
                .replace("duration:", "question: Does it hold?\nduration:")
                .replace(
                        "latency: 2ms",
                        "latency: { empirical: { file: rtt.csv, round-trips: false } }");
        Files.writeString(folder.resolve("rtt.csv"), LATENCIES);
    }

    private static Map<String, UnaryOperator<String>> scenarios() {
        Map<String, UnaryOperator<String>> forms = new LinkedHashMap<>();
        forms.put("as it is", text -> text);
        forms.put("a tab on an empty line", text -> text.replace("cluster:", "\t\ncluster:"));
        forms.put("a tab behind a colon", text -> text.replace("duration: ", "duration:\t"));
        forms.put("no-break spaces behind keys", text -> text.replace(": ", ":\u00a0"));
        forms.put("no-break spaces before keys", text -> text.replace("  ", "\u00a0\u00a0"));
        forms.put("no-break spaces at the end", text -> text.replace("\n", "\u00a0\n"));
        forms.put("a zero-width space", text -> text.replace("raft", "\u200braft"));
        forms.put("a zero-width space first", text -> "\u200b" + text);
        forms.put("soft hyphens", text -> text.replace("heartbeat", "heart\u00adbeat"));
        forms.put("typographic quotes", text -> text.replace("raft", "“raft”"));
        forms.put("German quotes", text -> text.replace("raft", "„raft“"));
        forms.put("French quotes", text -> text.replace("raft", "«\u00a0raft\u00a0»"));
        forms.put("single quotes", text -> text.replace("raft", "‘raft’"));
        forms.put("a quote of each kind", text -> text.replace("raft", "\"raft”"));

        forms.put("dashes for hyphens", text -> text.replace("  - ", "  – "));
        forms.put("bullets", text -> text.replace("  - ", "  • "));
        forms.put("full-width letters", text -> text.replace("raft", "ｒａｆｔ"));
        forms.put("full-width colons", text -> text.replace("duration: ", "duration： "));
        forms.put("a code fence", text -> "```yaml\n" + text + "```\n");
        forms.put("indented as a whole", text -> "    " + text.strip().replace("\n", "\n    "));
        forms.put("signs of HTML", text -> text.replace("raft", "&quot;raft&quot;"));
        forms.put("the end of a file of DOS", text -> text + "\u001a");
        return forms;
    }

    private static Map<String, UnaryOperator<String>> latencies() {
        Map<String, UnaryOperator<String>> forms = new LinkedHashMap<>();
        forms.put("a heading", text -> "round trip\n" + text);
        forms.put("a unit in the heading", text -> "rtt (ms)\n" + text.replace("ms", ""));
        forms.put("a unit behind the heading", text -> "latencyMs\n" + text.replace("ms", ""));
        forms.put("quoted cells", text -> text.replaceAll("(?m)^(.+)$", "\"$1\""));
        forms.put(
                "decimal commas",
                text -> "Latenz in ms\n" + text.replace("ms", "").replace('.', ','));
        forms.put(
                "quoted decimal commas",
                text -> "a,ms\n" + text.replace('.', ',').replaceAll("(?m)^(.+)ms$", "x,\"$1\""));
        forms.put("semicolons", text -> "host;rtt\n" + text.replaceAll("(?m)^(.)", "a;$1"));
        forms.put("tabs", text -> "at\trtt\n" + text.replaceAll("(?m)^(.)", "10:00\t$1"));
        forms.put("an empty column", text -> "rtt;\n" + text.replace("\n", ";\n"));
        forms.put("a line for Excel", text -> "sep=;\nrtt\n" + text);
        forms.put("a title", text -> "Measurements\n\nrtt\n" + text);
        forms.put("empty rows", text -> text.replace("\n", "\n\n \n"));
        return forms;
    }

    @TestFactory
    Stream<DynamicTest> aScenarioIsTheSame() {
        return scenarios().entrySet().stream()
                .map(form -> DynamicTest.dynamicTest(form.getKey(), () -> {
                    String written = form.getValue().apply(clean);
                    assertThat(written.equals(clean)).isEqualTo(form.getKey().equals("as it is"));
                    assertSame(written.getBytes(StandardCharsets.UTF_8));
                }));
    }

    @TestFactory
    Stream<DynamicTest> measuredLatenciesAreTheSame() {
        return latencies().entrySet().stream()
                .map(form -> DynamicTest.dynamicTest(form.getKey(), () -> {
                    String written = form.getValue().apply(LATENCIES);
                    assertThat(written).isNotEqualTo(LATENCIES);
                    Files.writeString(folder.resolve("rtt.csv"), written);
                    assertSame(clean.getBytes(StandardCharsets.UTF_8));
                }));
    }

    @TestFactory
    Stream<DynamicTest> everyEncodingIsRead() {
        return Stream.of("UTF-8", "UTF-16LE", "UTF-16BE")
                .flatMap(encoding -> Stream.of("\n", "\r\n", "\r")
                        .map(end -> DynamicTest.dynamicTest(
                                encoding + " with " + end.length() + " " + (int) end.charAt(0),
                                () -> {
                                    Charset charset = Charset.forName(encoding);
                                    String csv = "\ufeff" + LATENCIES.replace("\n", end);
                                    Files.write(folder.resolve("rtt.csv"), csv.getBytes(charset));
                                    assertSame(("\ufeff" + clean.replace("\n", end))
                                            .getBytes(charset));
                                })));
    }

    @Test
    void trueMayBeInCapitals() throws Exception {
        assertThat(Format.oneOf(List.of("true", "false")).read("TRUE")).isEqualTo("true");
    }

    @Test
    void aFileMayBeNamedInCapitals() throws Exception {
        Files.writeString(folder.resolve("RTT.CSV"), LATENCIES);
        assertSame(clean.replace("rtt.csv", "RTT.CSV").getBytes(StandardCharsets.UTF_8));
    }

    /** In texts for people these characters are right. */
    @Test
    void aQuestionKeepsItsCharacters() throws Exception {
        String question = "“Hält” es\u00a0– auch für 👩\u200d🔬?";
        Loaded loaded =
                load(clean.replace("Does it hold?", question).getBytes(StandardCharsets.UTF_8));
        assertThat(loaded.scenario().question()).isEqualTo(question);
    }

    private void assertSame(byte[] written) throws Exception {
        Loaded expected = Fakes.load(clean.replace(
                "{ file: rtt.csv, round-trips: false }",
                LATENCIES.lines().collect(Collectors.joining(", ", "[", "]"))));
        assertThat(load(written).scenario()).isEqualTo(expected.scenario());
    }

    private Loaded load(byte[] written) throws Exception {
        Path file = Files.write(folder.resolve("mine.yaml"), written);
        String text = SavedText.read(file.toString(), "a scenario");
        return ScenarioLoader.load(
                new Source(file.toString(), text, true), Overrides.NONE, Fakes.CATALOGUES);
    }
}
