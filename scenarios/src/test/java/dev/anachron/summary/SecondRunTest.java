package dev.anachron.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a student sees who applies a cure or changes a scenario. */
@Tag("long")
class SecondRunTest {
    private static final Path CASES = Path.of("src/test/resources/dev/anachron/second");

    @TempDir
    private Path out;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        cured   | No read was stale, and no acknowledged write was lost. The longest outage took 2 s \\(reads of reader\\)
        healthy | No read was stale, and no acknowledged write was lost. The median read took 9.8 ms.
        advice  | No read was stale, and no acknowledged write was lost.
        """)
    void goodNewsIsOnTheFirstScreenAndTheSlide(String name, String facts) throws IOException {
        ran("run", name + ".yaml", "--svg", "--charts", "why");
        assertThat(Jsoup.parse(out.resolve("report.html"))
                        .select("header .lead")
                        .text())
                .containsPattern(facts)
                .doesNotContain("Yes.", "No.");
        assertThat(chart("why")).containsPattern(facts);
    }

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        redirect.yaml           | steps    | first asked n2, which was.*behind, but n1 answered | first asked n1
        write-cost.yaml         | why      | write x=\\d+: ok \\(9.8 ms\\)                      | 115 ms
        follower-gc.yaml        | why      | [35]\\.\\d{3} s                                    | 1.01
        no-majority.yaml        | why      | leads term 1                                       | as leader, waits
        forgotten-vote          | why      | (?s)elected.*elected                               | …
        sloppy-quorum           | why      | confirmed.*network partition.*stand in             | …
        ../shown/busy-cart.yaml | why      | without "plums".*lost in the partition             | …
        five-acceptors          | why      | instance 1                                         | …
        paxos-t1-t7             | why      | 11: "X".*23: "Y"                                   | …
        when-chosen             | why      | 13: read                                           | …
        version-numbers         | why      | and 16 is greater than 4                           | …
        how-many-liars          | why      | 0: null                                            | …
        raft-log-figure         | why      | c1: write y=7                                      | writes 7
        session-token-failover  | why      | the replica notices and refuses                    | stayed with
        gc-pause-lock           | overview | ✗.mutual-exclusion                                 | linearizability
        """)
    void aPictureShows(String scenario, String chart, String shown, String omitted)
            throws IOException {
        ran("run", scenario, "--svg", "--charts", chart);
        assertThat(chart(chart)).containsPattern(shown).doesNotContain(omitted);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        advice.yaml                       | Held in this run                                     | roaming
        redirect.yaml                     | n1 answered 7. ines first asked n2, which was behind | first asked n1
        majority-quorum.yaml              | ben got no answer                                    | served no
        in-flight.yaml --seed 2 --details | 1.000 s ann asked .*n1 got the request               | 1.100 s
        wrong-side.yaml                   | n1 was cut off from n5                               | cut off, and
        decisive.yaml --details           | Rerun without any fault: 2 stale reads               | decisive fault
        paxos-minority.yaml               | Lost writes 0, no outage                             | termination
        paxos-unseen.yaml                 | c1 100 % .* c2 0 %                                   | termination
        refusal-as-silence.yaml           | Refused after 8 ms                                   | No answer for 8
        half-accepted --variant ask-only  | alice read seat n2 answered 7                        | had put-if-absent
        no-money.yaml                     | transaction median                                   | Held in this run
        """)
    void theTerminalSaysNothingFalse(String command, String said, String unsaid) {
        List<String> words = List.of((command + " --no-report").split(" ", -1));
        assertThat(text(ran(
                        "run",
                        words.get(0),
                        words.subList(1, words.size()).toArray(String[]::new))))
                .containsPattern(said)
                .doesNotContain(unsaid);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"starts-with-cas.edn", "starts-with-failed-cas.edn"})
    void checkSuggestsTheInitialValueFirst(String history) {
        assertThat(text(Ran.of("check", CASES.resolve(history).toString())))
                .contains("say --initial 0")
                .doesNotContain("The answer fits");
    }

    @Test
    void theTerminalNamesThePictureOfStepsIfThereIsOne() {
        assertThat(ran("run", "redirect.yaml", "--details", "--charts", "steps").out())
                .contains("Steps: " + out.resolve("charts").resolve("steps.png"));
        assertThat(ran("run", "redirect.yaml", "--details", "--charts", "none").out())
                .doesNotContain("Steps: ");
    }

    @Test
    void whyItHeldTellsNoRequestThatTheTableLeavesOut() throws IOException {
        ran("run", "healthy.yaml", "--charts", "none");
        assertThat(Jsoup.parse(out.resolve("report.html")).select(".why li").text())
                .containsPattern("acknowledged after \\d\\d\\.\\d+ms")
                .doesNotContain("ask n1");
    }

    @Test
    void theHeadingsOfFourPanelsAreWhole() throws IOException {
        ran("run", "../tables/backwards.yaml", "--seed", "2", "--svg", "--charts", "why");
        assertThat(chart("why")).contains("n3 gets the").doesNotContain("…");
    }

    @Test
    void aStoryIsToldOnce() {
        assertThat(text(ran(
                        "run",
                        "quorum-picture",
                        "--no-report",
                        "--set",
                        "cluster.settings.read-quorum=1")))
                .containsOnlyOnce("So reader got a stale read");
    }

    @Test
    void aWithdrawnNoteIsNotPrintedAmongTheChanges() {
        assertThat(text(ran(
                        "run",
                        "dethroned-t0-t5",
                        "--details",
                        "--no-report",
                        "--set",
                        "faults=none")))
                .contains("lease-5s (cluster.settings.reads: lease")
                .doesNotContain("note", "returned stale data");
    }

    @Test
    void lettersThatThePicturesLackAreMentioned() {
        assertThat(ran("run", "japanese.yaml", "--charts", "why").err())
                .contains("lacks letters such as 読み取", "--svg")
                .doesNotContain("question mark");
        assertThat(ran("run", "japanese.yaml", "--charts", "why", "--svg").err())
                .doesNotContain("lacks");
    }

    @Test
    void aSweepPrintsTheNameAsWritten() {
        Ran sweep = ran("sweep", "japanese.yaml", "--seeds", "1..2");
        assertThat(sweep.out()).startsWith("読み取り, seeds 1..2");
        assertThat(sweep.err()).contains("lacks letters");
    }

    private String chart(String name) throws IOException {
        return String.join(
                " ",
                Jsoup.parse(out.resolve("charts/" + name + ".svg"))
                        .select("text")
                        .eachText());
    }

    private String text(Ran ran) {
        return ran.out().replace(out.toString(), "").replaceAll("\\s+", " ");
    }

    private Ran ran(String command, String scenario, String... options) {
        List<String> words = new ArrayList<>(List.of(
                command,
                scenario.endsWith(".yaml") ? CASES.resolve(scenario).toString() : scenario,
                "--out",
                out.toString()));
        words.addAll(List.of(options));
        return Ran.of(words.toArray(String[]::new));
    }
}
