package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A generated answer gives the result and then its cause, and the terminal tells the same story.
 */
@Tag("long")
class ResultThenCauseTest {
    @TempDir
    private Path out;

    @Test
    void aWritersSingleLevelGetsANoticeOnlyIfItIsNotThatOfWrites() {
        String file = "src/test/resources/dev/anachron/answers/single-level.yaml";
        assertThat(Ran.of("validate", file).err()).isEmpty();
        assertThat(Ran.of(
                                "run",
                                file,
                                "--set",
                                "cluster.protocol=raft",
                                "--set",
                                "clients.w.consistency=eventual",
                                "--no-report",
                                "--out",
                                out.toString())
                        .err())
                .contains("consistency: { writes: eventual }");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            disk-overload       | p99 write latency was over .* n1's disk could not keep up | 350 of 776 | at most 1.1 s
            lagging-follower    | Reads were stale by up to .* n3 got messages late | 2.321 s bob asked n3 | x=401
            slower-than-timeout | The longest outage took .* Elections kept failing | attempts to become leader | unavailable-for
            sloppy              | reads were stale, .* did not overlap | asked n5 and n1 to stand in | let n5 stand in
            retry-storm         | n1 could not keep up with requests and their retries | n1 paused | were delayed
            closed-lag          | was stale, .* a copy at least 3 s old | r asked n3 | 2@1. r got
            only-a-follower     | The median write took over 1 s | may not ask the leader n1 | later, either
            late-replay         | of reads were stale. .* only 100 ms | 100 % of reads | 74 stale reads
            gossip-cut-off      | stale, by up to .* n1 was cut off from n3 | Rerun without | decisive fault
            async-not-named     | writes were lost.* n1 did not wait for a backup \\(asynchronous replication\\)\\.\\s*$ | Rerun without | decisive fault
            fencing-not-named   | 4 updates were lost.* n2 checked no tokens \\(no fencing\\)\\.\\s*$ | Rerun without | decisive fault
            own-write           | n3 got messages late, and lacked the write. The quorums did not overlap. Also, a client missed its own write | was stale | decisive fault
            pre-vote-no-answer  | In ‘base’.* outage took 320 ms .* In ‘cure’, there was no outage | leader changes | No check failed
            lease-pause-silent  | no read was stale.* The leader n1 was paused, and n3 took over | n1 paused | No check failed
            shared-round        | The median read took | took 27 ms | NextOperation
            bounded-untested    | outage took over 4 s | No read had a result after | despite
            stalled-follower    | Reads were stale by | So r got a stale read | 17 stale reads instead
            stalled-leader      | There was nothing to measure | from n1 yet (944 ms | after 917 ms
            paused-follower     | The slowest write took | longest outage 715 ms (w) | a write waited 14 ms
            blackout            | The store was linearizable. But the longest outage took 1 s | Held in this run: linearizability | reads were answered
            failover            | Clients were served .* The leader n1 went down, and n2 took over 145 ms later | c's retry timer | RetryDue
            isolated-leader     | The longest outage .* The leader n1 was cut off | Rerun without the partition | unavailable-for
            processor-overload  | n3 could not keep up | overloaded | timer
            never-elected       | Clients were served 0 % | none succeeded | again and again
            expired-tombstone   | was stale, .* had deleted x | it had expired | x=1 from n2
            batches             | The main cost was writing to disk | p99 write latency | timer
            throughput          | The main cost was writing to disk | 14.7/s | latency.write
            """)
    void aRun(String name, String answer, String said, String unsaid) {
        String file = "src/test/resources/dev/anachron/answers/" + name + ".yaml";
        Ran ran = Ran.of("run", file, "--no-report", "--out", out.toString());
        assertThat(ran.answer()).containsPattern(answer);
        assertThat(ran.out().replaceAll("\\s+", " ")).doesNotContain(unsaid);
        assertThat(Ran.of("run", file, "--details", "--no-report", "--out", out.toString())
                        .out()
                        .replaceAll("\\s+", " "))
                .contains(said);
    }
}
