package dev.anachron.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.SubjectNames;
import dev.anachron.cli.Ran;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plain scenarios with the rows and sentences that answer their questions. */
@Tag("long")
class SummaryCasesTest {
    @TempDir
    private Path out;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        sleeping-leader        | bob read price n1 answered 10. Stale by .* read-index untested .* lease untested .* still believed
        own-write              | read-your-writes base NO session held Violated in all variants: linearizability
        score-backwards        | Violated: monotonic-reads, linearizability.* 11 reads went back in time
        raft-safe              | Held in this run: linearizability
        rw-choices             | r1w1 NO r2w2 held r1w3 held .* did not overlap
        minority-write         | ann write x=. No answer
        converge               | 5.. s .* 1.. s
        failover-loss          | durability .* base NO \\S+ 10 none .* semi-sync held 0 .* 10 acknowledged writes were lost
        lock-pause             | Granted with token 2 .* Violated: mutual-exclusion
        two-offices            | ann read .* answered
        slow-follower          | During the delay one-slow 8.7 ms both-slow 59 ms
        gc-tail                | read p99 .* write p99 .* During the garbage collection 8.1 ms 81 ms 0 % 86 ms
        how-stale              | by up to 2.9 s. Cause of the stalest read: n3 was cut off
        level-cost             | one ann 2 ms .* quorum ann 82 ms .* all ann 202 ms
        lease-saves            | read-index 40 ms 0 % lease 20 ms
        quorum-hides-gc        | read median stale reads Before .* During the garbage collection 8.1 ms 0 % Held
        bounded                | bounded .* % [\\d.]+ ms .*eventual .* % [12].. s
        sync-price             | async 2 ms 0 % 2.3 ms sync 2 ms 0 % 73 ms
        cache-ttl              | by up to 1.8 s.* time to live
        congestion             | The p99 write latency was 129 ms .the maximum, since a p99 needs 100 requests.. The main cost was the network
        timeout-outage         | base 3\\d\\d ms \\(app\\) patient 2 s \\(app\\)
        three-way              | longest outage 2.. s
        pause-length           | leader changes longest outage short 0 none long 1 218 ms \\(app\\)
        which-side             | west got no answer
        write-all-pause        | write-all 1.4 s \\(writes of writer\\) majority none
        follower-returns       | base 1 2\\d\\d ms \\(app\\) pre-vote 0 none
        delay-spike            | longest outage 2.. s
        etcd-two-down          | three 1 3.9 s \\(kube\\) five 0 none
        primary-crash          | longest outage 3\\d\\d ms
        zab-leader             | The longest outage took 2\\d\\d ms \\(app\\). The leader n3 was paused
        copies-never-agree     | Untested: convergence. .* add 'final-reads'. .* Nothing tested convergence
        alphabetical-violation | Violated: durability
        deaf-follower          | During the partition 4.1 ms 308 ms .* leader changes 18
        deaf-remedies          | base 8 271 ms \\(c\\) pre-vote 0 none check-quorum 1 211 ms
        consul-labels          | base reader: consistency leader .* both also pause of leader .* In ‘both’, .* had been paused and was cut off
        sync-is-called-leader  | linearizable stale reads longest outage base NO 1 sync held 0
        late-hand-over         | TimeoutNow.* Lost writes 0, .*outage 870 ms \\(reads of reader\\).* after it had told another node to take over
        script-outage          | b read x n. answered 1
        levels                 | During the partition strong 83 ms 0 % bounded 83 ms 22 % 482 ms eventual 3 ms 100 % 2.9 s
        retries-before-timer   | took 300 ms for c2's retry timer, and 10 ms for the rest
        names                  | answered
        """)
    void theTerminalAnswers(String name, String pattern) {
        Ran ran = Ran.of("run", file(name), "--no-report", "--out", out.toString());
        assertThat((ran.err() + ran.out()).replaceAll("\\s+", " "))
                .containsPattern(pattern)
                .doesNotContain("Nothing was expected", "replica-timeout:");
        assertThat(ran.out().lines().skip(2).filter(line -> !line.contains(out.toString())))
                .allMatch(line -> line.length() <= 80);
    }

    @ParameterizedTest
    @CsvSource({"blame-another-promise, durability", "how-stale, linearizable"})
    void blameAndShrinkKeepTheFaultThatRunNames(String name, String promise) {
        assertThat(Ran.of("blame", file(name)).out())
                .contains(promise + " violated", "needed    partition");
        assertThat(Ran.of("run", file(name), "--blame", "--no-report", "--out", out + "/run")
                        .out())
                .contains(
                        "Violated: " + SubjectNames.parse(promise).noun(),
                        "to blame     " + promise);
        assertThat(Ran.of("shrink", file(name), "--runs", "60", "--out", out + "/shrunk")
                        .out())
                .contains("partition");
    }

    @Test
    void anEndlessOutageIsALowerBoundEverywhere() {
        assertThat(page("endless-outage"))
                .content()
                .contains("outage took over 2", ">at least 2", "&gt; 2")
                .doesNotContain("Infinity s");
        assertThat(Ran.of("compare", "--twin", file("endless-outage"), "--set", "duration=6s")
                        .unwrapped())
                .contains("> 2 s (c1)", "> 4 s (c1)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"healthy-variant-pictured", "pause-length"})
    void theWorseVariantIsPictured(String name) {
        assertThat(page(name)).content().contains("class=\"variant shown\" id=\"variant-2\"");
    }

    private Path page(String name) {
        Ran.of("run", file(name), "--charts", "none", "--out", out.toString());
        return out.resolve("report.html");
    }

    private static String file(String name) {
        return "src/test/resources/dev/anachron/summary/" + name + ".yaml";
    }
}
