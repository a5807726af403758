package dev.anachron.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckReportTest {
    private static final String LOG = """
            INFO  jepsen.util - 0 :invoke :write "<b>"
            INFO  jepsen.util - 0 :ok :write "<b>"
            INFO  jepsen.util - :nemesis :info :start nil
            INFO  jepsen.util - :nemesis :info :start "Cut off {:n1 #{:n2}, :n2 #{:n1}}"
            INFO  jepsen.util - 1 :invoke :read nil
            INFO  jepsen.util - 1 :ok :read nil
            """;

    @TempDir
    private Path folder;

    private Ran check(String history, String... more) throws IOException {
        Path file = Files.writeString(folder.resolve("history"), history);
        return Ran.of(Stream.concat(
                        Stream.of(
                                "check",
                                file.toString(),
                                "--out",
                                folder.resolve("out").toString()),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    private String page() throws IOException {
        String html = Files.readString(folder.resolve("out/report.html"));
        int body = html.indexOf("<body");
        return html.substring(body, html.indexOf("<script", body));
    }

    @Test
    void thePageShowsFaultsNodesAndCharts() throws IOException {
        Ran ran = check("""
                {"process":"ann","type":"invoke","f":"write","value":1,"time":1700000000000}
                {"process":"ann","type":"ok","f":"write","value":1,"time":1700000000010,"node":"east"}
                {"process":"nemesis","type":"info","f":"start-partition","value":"west","time":1700000000020}
                {"process":"bob","type":"invoke","f":"read","value":null,"time":1700000000210}
                {"process":"bob","type":"ok","f":"read","value":null,"time":1700000000220,"node":"west"}
                """, "--time-unit", "ms");

        assertThat(ran.code()).isEqualTo(Exit.NOT_MET);
        assertThat(page())
                .contains(
                        "by up to 200 ms",
                        "Answered by west. Meanwhile: partition west.",
                        "0.020 s")
                .doesNotContainIgnoringCase(
                        "seed", "hash", "simulat", "virtual", "message", "what if");
        assertThat(folder.resolve("out/charts/latency.png")).isNotEmptyFile();
        assertThat(folder.resolve("out/charts/staleness.png")).isNotEmptyFile();
    }

    /** The end of the slow read is logged early, before the end or the call of a quick one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 :invoke 1000; 2 :invoke 1001; 2 :ok 1090; 1 :ok 1010 | :read | 1.000 s to 1.010 s
            2 :invoke 1001; 2 :ok 1090; 1 :invoke 1040; 1 :ok 1050 | :read | 1.040 s to 1.050 s
            2 :invoke 1001; 2 :ok 1090; 1 :invoke 1040; 1 :ok 1050 | :txn  | 1.040 s to 1.050 s
            """)
    void timesThatContradictTheOrderKeepTheirLatencies(String events, String function, String times)
            throws IOException {
        StringBuilder history = new StringBuilder();
        String all = "0 :invoke 0; 0 :ok 10; " + events + "; 0 :invoke 3000; 0 :ok 3010";
        for (String event : all.split("; ", -1)) {
            String[] words = event.split(" ", -1);
            // The page names the times of a wrong read.
            String read = event.startsWith("1 :ok") ? "7" : "nil";
            String value = function.equals(":txn") ? "[[:r 1 " + read + "] [:r 2 nil]]" : read;
            history.append("{:process %s :type %s :f %s :value %s :time %s}\n"
                    .formatted(words[0], words[1], function, value, words[2]));
        }

        check(history.toString(), "--time-unit", "ms");

        assertThat(page()).contains(times);
    }

    @Test
    void theOrderDecidesTheVerdictAndTheRecordedTimesTheLatency() throws IOException {
        Ran ran = check("""
                {:process 0 :type :invoke :f :write :value 1 :time 0}
                {:process 0 :type :ok :f :write :value 1 :time 1090}
                {:process 1 :type :invoke :f :read :value nil :time 1040}
                {:process 1 :type :ok :f :read :value nil :time 1063}
                """, "--time-unit", "ms");

        assertThat(ran.code()).isEqualTo(Exit.NOT_MET);
        assertThat(page()).contains("23 ms", "1 of 1 read");
        assertThat(ran.unwrapped()).contains("from 1.040 s to 1.063 s");
    }

    @Test
    void withoutTimesThereAreNoLatencies() throws IOException {
        check(LOG);

        assertThat(page())
                .contains("partition n1 | n2", "event 2", "1 of 1 read was stale.", "&lt;b&gt;")
                .doesNotContain("atency", "out of date", "\"<b>");
        assertThat(folder.resolve("out/charts/latency.png")).doesNotExist();
    }

    @Test
    void aTransactionIsCitedWhereItsReadsAre() throws IOException {
        Ran ran = check("""
                {:process :nemesis :type :info :f :pause :value ["n2"]}
                {:process 0 :type :invoke :f :txn :value [[:r 7 nil] [:append 8 16]]}
                {:process 1 :type :invoke :f :txn :value [[:r 8 nil] [:append 7 17]]}
                {:process 0 :type :ok :f :txn :value [[:r 7 []] [:append 8 16]] :node :n1}
                {:process 1 :type :ok :f :txn :value [[:r 8 []] [:append 7 17]]}
                """);

        assertThat(ran.unwrapped()).contains("append of 16 to key 8", "line 4 ", "line 5 ");
        assertThat(page())
                .contains("write skew", "Line 4: T1", "Answered by n1. Meanwhile: pause n2.");
    }

    @Test
    void onlyAnEarlierReportIsReplaced() throws IOException {
        Path own = Files.writeString(
                Files.createDirectory(folder.resolve("out")).resolve("report.html"), "mine");
        assertThat(check(LOG).code()).isEqualTo(Exit.USAGE);
        assertThat(own).hasContent("mine");

        Files.delete(own);
        check(LOG);
        assertThat(check(LOG, "--json").out()).startsWith("{").doesNotContain("Report:");

        Path added = Files.writeString(folder.resolve("out/charts/mine.png"), "mine");
        assertThat(check(LOG).unwrapped()).contains("Report:");
        assertThat(added).hasContent("mine");
    }
}
