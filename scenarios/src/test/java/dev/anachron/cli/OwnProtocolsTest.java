package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --with}: a protocol that is no part of the program runs like the others. */
@Tag("long")
class OwnProtocolsTest {
    private static final Path PAIR = Path.of("src/test/java/dev/anachron/compat/Pair.java");
    private static final String SCENARIO = """
            name: early-answer
            question: Does an early answer lose writes?
            seed: 3
            duration: 1s
            cluster: { protocol: pair, nodes: 2, settings: { early-ack: true } }
            clients: [{ name: c1, workload: register, rate: 50/s }, { name: c2, workload: register, rate: 50/s }]
            faults: [{ at: 200ms, for: 500ms, partition: [[n1, c1], [n2, c2]] }]
            expect: { durability: violated }
            """;

    @TempDir
    Path folder;

    private Path source;
    private Path scenario;
    private String said = "";

    @BeforeEach
    void write() throws IOException {
        source = folder.resolve("Pair.java");
        Files.writeString(source, pair());
        scenario = folder.resolve("early answer.yaml");
        Files.writeString(scenario, SCENARIO);
    }

    private static String pair() throws IOException {
        return Files.readString(PAIR).replace("package dev.anachron.compat;", "package lab;");
    }

    private int anachron(String... words) {
        StringWriter both = new StringWriter();
        PrintWriter to = new PrintWriter(both);
        String[] all = Stream.concat(Arrays.stream(words), Stream.of("--with", source.toString()))
                .toArray(String[]::new);
        int code = Main.run(all, to, to);
        said = both.toString();
        return code;
    }

    @Test
    void itRunsAndIsExplained() {
        assertThat(anachron("run", scenario.toString(), "--details", "--no-report", "--out", out()))
                .isZero();
        assertThat(said)
                .contains("n1 became primary in epoch 1.")
                .contains("So write x=")
                .contains("was lost: it had been acknowledged to c1")
                .doesNotContain("noted no facts");
        assertThat(anachron("blame", scenario.toString()))
                .as("its command can be repeated")
                .isZero();
        assertThat(said).contains("needed    partition of n1 and c1 from n2 and c2");
    }

    @Test
    void withoutFactsItSaysWhatCannotBeJudged() throws IOException {
        String silent = Files.readString(source).replaceAll("out\\.note\\([^;]*;", ";");
        Files.writeString(source, silent);
        anachron("run", scenario.toString(), "--no-report", "--out", out());
        assertThat(said)
                .contains("the nodes noted no facts", "losses that no read shows")
                .doesNotContain("0 lost writes");
    }

    @Test
    void itsPageOnlyShows() throws IOException {
        assertThat(anachron("run", scenario.toString(), "--charts", "none", "--out", out()))
                .isZero();
        assertThat(Files.readString(folder.resolve("out/report.html")))
                .as("a page does not have the protocol")
                .doesNotContain("data-request>{");
    }

    @Test
    void aFreshJavaKnowsItToo() {
        assertThat(anachron("verify", scenario.toString())).isZero();
        assertThat(said).contains("same three times");
    }

    /** A protocol that asks its surroundings may fail in one Java only. */
    @Test
    void whatFailsOnlyInAFreshJavaIsSaid() throws IOException {
        Files.writeString(
                source,
                pair().replace(
                                "return new PairNode(context);",
                                "if (java.util.Locale.getDefault().getCountry().equals(\"TR\"))"
                                        + " throw new IllegalStateException(\"no oracle\");"
                                        + " return new PairNode(context);"));
        assertThat(anachron("verify", scenario.toString())).isNotZero();
        assertThat(said)
                .contains(
                        "the run fails in a fresh Java: at 0.000000s, n1 cannot be made: no oracle");
    }

    @Test
    void shrinkingEndsWhereItCannotBeMade() {
        assertThat(anachron("shrink", scenario.toString(), "--out", out())).isZero();
        assertThat(said)
                .containsPattern("It still is with 2 nodes, [12] clients?, [123] operations?")
                .doesNotContain("a worker died");
    }

    @Test
    void afterTheCommandItIsUnknown() {
        assertThat(anachron("validate", scenario.toString())).isZero();
        StringWriter both = new StringWriter();
        PrintWriter to = new PrintWriter(both);
        assertThat(Main.run(new String[] {"validate", scenario.toString()}, to, to))
                .isEqualTo(2);
        assertThat(both.toString())
                .contains("unknown protocol 'pair'")
                .contains("a protocol of your own needs --with");
    }

    @Test
    void mistakesOfItsAuthorHaveTheirPlace() throws IOException {
        fails("position++;", "position+;", "it does not compile:", "Pair.java:128:");
        fails(
                "out.send(other, new Alive(epoch));",
                "out.send(other, null);",
                "at 0.050020s, n1 failed handling its timer BEAT: the message is null",
                "in lab.Pair$PairNode.onTimer (Pair.java:");
        fails(
                "this.other = context.peers().get(0);",
                "this.other = context.peers().get(java.util.Objects.checkIndex(7, 1));",
                "at 0.000000s, n1 cannot be made: Index 7 out of bounds",
                "in lab.Pair$PairNode.<init> (Pair.java:");
        fails(
                "return new PairNode(context);",
                "return null;",
                "at 0.000000s, n1 cannot be made: ",
                "the protocol's create() is null");
        fails(
                "return new NodeState(primary ? \"primary\" : \"backup\", epoch, primary, List.of());",
                "return null;",
                "reports no state: ",
                "its state() is null");
        fails(
                "return \"A primary with one backup.\";",
                "return Integer.toString(1 / 0);",
                "lab.Pair cannot be used: / by zero",
                "in lab.Pair.summary (Pair.java:");
        fails(
                "to.word(name());",
                "describe(to);",
                "your protocol has failed: java.lang.StackOverflowError",
                "in lab.Pair$Alarm.describe (Pair.java:");
    }

    private void fails(String right, String wrong, String what, String where) throws IOException {
        Files.writeString(source, pair().replace(right, wrong));
        int code = anachron("run", scenario.toString(), "--no-report", "--out", out());
        assertThat(said).contains(what).contains(where).doesNotContain("fault of Anachron");
        assertThat(code).isEqualTo(2);
    }

    @Test
    void editorsMaySaveItInTheirWay() throws IOException {
        String text = "\ufeff" + pair().replace("\n", "\r\n");
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.write(source, text.getBytes(charset));
            assertThat(anachron("validate", scenario.toString())).as(said).isZero();
        }
        Files.write(source, ("// für\n" + pair()).getBytes(StandardCharsets.ISO_8859_1));
        assertThat(anachron("validate", scenario.toString())).isEqualTo(2);
        assertThat(said).contains("this is not UTF-8; save the file as UTF-8");
    }

    @Test
    void whatHasNoProtocolIsRefused() throws IOException {
        Files.createDirectory(folder.resolve("empty"));
        source = folder;
        assertThat(anachron("list")).as("a folder with one source").isZero();
        Files.copy(folder.resolve("Pair.java"), folder.resolve("Copy.java"));
        for (String[] one : new String[][] {
            {"nothing.jar", "there is no such file or folder"},
            {
                "early answer.yaml",
                "this is no jar; expected one, a folder of classes, a file in Java or a program"
            },
            {"", "expected one program in it"},
            {"empty", "it is empty; expected a program, or classes"},
        }) {
            source = folder.resolve(one[0]);
            assertThat(anachron("list")).isEqualTo(2);
            assertThat(said).contains("--with " + source + ": " + one[1]);
        }
        source = folder.resolve("Again.java");
        Files.writeString(
                source,
                pair().replace("class Pair ", "class Again ").replace("\"pair\"", "\"raft\""));
        assertThat(anachron("list")).isEqualTo(2);
        assertThat(said).contains("there is a protocol 'raft' already");
    }

    private String out() {
        return folder.resolve("out").toString();
    }
}
