package dev.anachron.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The times of Jepsen's logs are used for sentences and charts, and the order of the lines for the
 * verdict.
 */
class LogTimesTest {
    private static final String LAYOUT = "%s %s{GMT}\tINFO\t[jepsen worker 0] jepsen.util: %s";
    private static final List<String> STALE_READ = List.of(
            "0 :invoke :write 1", "0 :ok :write 1", "1 :invoke :read nil", "1 :ok :read nil");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                LAYOUT,
                "INFO [%s %s] jepsen worker 0 - jepsen.util %s",
                "%2$s [jepsen worker 0] INFO  jepsen.util - %3$s",
                "2026-05-05T01:02:03.4567890Z " + LAYOUT,
                "{\"@timestamp\": \"%sT%s+00:00\", \"message\": \"%s\", \"logger_name\": \"jepsen.util\"}"
            })
    void everyLayoutSaysWhenAcrossMidnight(String layout) throws IOException {
        Ran ran = check(layout, "23:59:51,000 23:59:51,020 00:00:21,000 00:00:21,900", STALE_READ);
        assertThat(ran.code()).as(ran.toString()).isEqualTo(1);
        assertThat(ran.unwrapped())
                .contains("30.000 s", "0.020 s")
                .doesNotContain("does not say", "nanoseconds");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10:00:01,000 10:00:01,020 10:00:01,020 10:00:01,020 | 0.020 s
            10:00:01,000 10:00:01,090 10:00:01,010 10:00:01,020 | 0.090 s
            10:00:01,050 10:00:01,000 10:00:01,001 10:00:01,002 | at 0.000000002 s
            10:00:01,000 10:00:01,000 10:00:01,000 10:00:01,000 | all the same
            10:59:59,000 10:59:59,020 10:00:00,000 10:00:00,020 | go back by
            10:00:01,000 10:00:01,020 10:61:01,000 10:00:02,000 | not say of every event
            """)
    void theOrderOfLinesDecidesWhateverTheClockDid(String times, String said) throws IOException {
        Ran stale = check(LAYOUT, times, STALE_READ);
        assertThat(stale.code()).as(stale.toString()).isEqualTo(1);
        assertThat(stale.unwrapped()).contains(said);
        Ran concurrent =
                check(LAYOUT, times, Stream.of(0, 2, 1, 3).map(STALE_READ::get).toList());
        assertThat(concurrent.code()).as(concurrent.toString()).isZero();
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource(delimiter = '|', textBlock = """
            :write 1                            | :read nil                     | :read 1
            :txn [[:append 1 1] [:append 2 1]]  | :txn [[:r 1 nil] [:r 2 nil]]  | :txn [[:r 1 [1]] [:r 2 [1]]]
            """)
    void thePageHasLatenciesAndTheTimesOfFaults(String write, String read, String answer)
            throws IOException {
        Path out = folder.resolve("report");
        Ran ran = check(
                LAYOUT,
                "10:00:01,000 10:00:01,020 10:00:03,000 10:00:03,100 10:00:04,000 10:00:10,100 10:00:12,000 10:00:12,500",
                List.of(
                        "0 :invoke " + write,
                        "0 :ok " + write,
                        ":nemesis :info :start-partition nil",
                        ":nemesis :info :start-partition nil",
                        "1 :invoke " + read,
                        "1 :ok " + answer,
                        ":nemesis :info :stop-partition nil",
                        ":nemesis :info :stop-partition nil"),
                "--out",
                out.toString());
        assertThat(ran.code()).as(ran.toString()).isZero();
        assertThat(out.resolve("charts/latency.png")).exists();
        assertThat(Files.readString(out.resolve("report.html")))
                .contains("partition, 2.000 s to 9.100 s", "6.1 s")
                .doesNotContain("event 0");
    }

    /** Replicas may differ while a partition lasts, however long it is. */
    @Test
    void convergenceWaitsForTheNemesis() throws IOException {
        List<String> events = new ArrayList<>(STALE_READ);
        events.addAll(List.of("2 :invoke :read nil", "2 :ok :read 1", ":nemesis :info :stop nil"));
        String times =
                "10:00:01,000 10:00:01,020 10:00:09,000 10:00:09,020 10:00:09,100 10:00:09,120 10:00:10,000";
        assertThat(check(LAYOUT, times, events, "--level", "convergence").code())
                .isNotEqualTo(1);
    }

    /** A time that begins with 00 is on the second day. */
    private Ran check(String layout, String times, List<String> events, String... options)
            throws IOException {
        List<String> lines = new ArrayList<>();
        for (String time : times.split(" ", -1)) {
            lines.add(layout.formatted(
                    time.startsWith("00") ? "2026-03-01" : "2026-02-28",
                    time,
                    events.get(lines.size())));
        }
        Path file = Files.write(folder.resolve("jepsen.log"), lines);
        return Ran.of(Stream.concat(Stream.of("check", file.toString()), Stream.of(options))
                .toArray(String[]::new));
    }
}
