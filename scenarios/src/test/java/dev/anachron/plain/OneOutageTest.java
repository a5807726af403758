package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.anachron.check.words.MeasureSentences;
import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Table, expectation, answer, story, picture and result file tell the same outage, and name its
 * kind.
 */
class OneOutageTest {
    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        writes, closed | settings: { read-quorum: 1, write-quorum: 3 } | closed | crash: n3                   | 0s | writes
        reads, open    | settings: { read-quorum: 3, write-quorum: 1 } | open   | crash: n3                   | 0s | reads
        late answers   | settings: {}                                  | closed | delay: { by: 250ms, to: c } | 0s | all
        a pause, open  | settings: {}                                  | open   | pause: [n2, n3]             | 0s | all
        cut by a window | settings: {}                                 | open   | crash: [n2, n3]             | 3s | all
        """)
    void allTellTheSameOutage(
            String what, String settings, String arrivals, String fault, String from, String kind)
            throws IOException {
        Path file = Files.writeString(
                folder.resolve("case.yaml"), """
                duration: 7s
                cluster: { protocol: quorum, nodes: 3, %s }
                clients: [{ name: c, sees: n1, workload: register, rate: 20/s, arrivals: %s, timeout: 400ms }]
                faults: [{ at: 2s, for: 3s, %s }]
                measure: { from: %s }
                about: unavailable-for
                expect: { unavailable-for: "< 1s" }
                """.formatted(settings, arrivals, fault, from));
        Path out = folder.resolve("out");
        String said = Ran.of("run", file.toString(), "--out", out.toString()).unwrapped();
        JsonNode result =
                new ObjectMapper().readTree(out.resolve("result.json")).at("/variants/0");

        double millis = result.at("/measures/unavailable-for").doubleValue();
        String length = MeasureSentences.number(millis, "ms");
        boolean all = kind.equals("all");
        String whose = all ? " (c)" : " (" + kind + " of c)";
        assertThat(millis).isGreaterThan(1900);
        assertThat(result.at("/longestOutage/of").asString()).isEqualTo(kind);
        assertThat(result.at("/longestOutage/untilMillis").doubleValue()
                        - result.at("/longestOutage/fromMillis").doubleValue())
                .isCloseTo(millis, within(0.01));
        assertThat(said)
                .contains(
                        "longest outage " + length + whose,
                        "The longest outage took " + length + whose)
                .containsPattern("So c got no answer( on time)?" + (all ? "" : " to its " + kind)
                        + " for " + length);
        Matcher expected =
                Pattern.compile("but it is ([\\d.]+) s" + Pattern.quote(whose)).matcher(said);
        assertThat(expected.find()).as(said).isTrue();
        assertThat(1000 * Double.parseDouble(expected.group(1))).isCloseTo(millis, within(10.0));
        assertThat(Pattern.compile(
                                "<title>((?:outage|no answer|no success)[^<]* for [^<]*)</title>")
                        .matcher(Files.readString(out.resolve("report.html")))
                        .results()
                        .map(bar -> bar.group(1)))
                .as("the bars")
                .isNotEmpty()
                .allMatch(bar -> bar.endsWith((all ? "" : "outage of " + kind) + " for " + length));
    }
}
