package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A derived answer begins with the reason, and the terminal tells the same story. */
class ReasonFirstTest {
    @TempDir
    private Path out;

    @Test
    void aWritersSingleLevelGetsANotice() {
        assertThat(Ran.of("validate", "src/test/resources/dev/anachron/answers/single-level.yaml")
                        .err())
                .contains("consistency: { writes: all }");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            disk-overload       | 3 | With group commit off, n1's disk could not keep up: | 350 of 776 | at most 1.1 s
            lagging-follower    | 3 | After the delay at 2.000 s | 2.321 s bob asked n3 | x=401
            slower-than-timeout | 3 | Elections kept failing: n2 timed out after 294 ms | began a new term | unavailable-for
            sloppy              | 3 | After the partition | asked n5 and n1 to stand in | let n5 stand in
            retry-storm         | 3 | With a retry after 200 ms, after the pause at 1.500 s, n1 could not keep up with requests and their retries | n1 paused | were delayed
            closed-lag          | 2 | n3 was set to answer from a copy at least 3 s old ('closed-lag'). r got | r asked n3 | 2@1. r got
            only-a-follower     | 4 | At 4.010 s, c asked n3 | may not ask the leader n1 | later, either
            late-replay         | 2 | n2 was set to execute each entry only 100 ms | 53.2 % | 74 stale reads
            shared-round        | 2 | n1 waited for a majority | took 26 ms | NextOperation
            bounded-untested    | 3 | No answer was out of date | no answer in time for at least 4.0 s | despite
            stalled-follower    | 3 | After the disk fault | why answers were | 17 stale reads instead
            stalled-leader      | 2 | There was nothing to measure | from n1 yet (926 ms | after 917 ms
            paused-follower     | 3 | The main cost was writing to disk | no answer in time for 2.7 s | a write waited 14.1 ms
            blackout            | 3 | The store answered like a single copy | until the run ended | reads were answered
            failover            | 3 | The leader n1 went down, and n2 took over 145 ms later | c's retry timer | RetryDue
            isolated-leader     | 3 | The leader n1 was cut off by a partition | Without the partition | unavailable-for
            processor-overload  | 3 | n2 could not keep up | overloaded | timer
            never-elected       | 3 | n1, n2 and n3 began a new term | none of 8 | unavailable-for
            expired-tombstone   | 3 | After the crash at 1.000 s, n3 still had | (no tombstone) | x=1 from n2
            batches             | 2 | The main cost was writing to disk | 99 % of writes | timer
            throughput          | 3 | The main cost was writing to disk | 14.7/s | latency.write
            """)
    void aRun(String name, int sentences, String beginning, String said, String unsaid) {
        String file = "src/test/resources/dev/anachron/answers/" + name + ".yaml";
        String all = Ran.of("run", file, "--no-report", "--out", out.toString()).out();
        assertThat(all.replaceAll("\\s+", " ")).contains(said).doesNotContain(unsaid);
        assertThat(Stream.of(all.split("\n\n", -1))
                        .map(one -> one.replaceAll("\\s+", " ").strip()))
                .filteredOn(paragraph -> paragraph.startsWith(beginning))
                .as(all)
                .last()
                .satisfies(answer -> assertThat(answer.split("\\. ", -1)).hasSize(sentences));
    }
}
