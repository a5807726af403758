package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plain scenarios whose numbers could come from the simulator and not from the store, with their
 * right results.
 */
@Tag("long")
class ArtefactCasesTest {
    @TempDir
    private Path out;

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        sweep | rw-staleness --details        | 1 100 % [^%]* 1?\\d % .* 3 100 % [^%]* 0 % .* 1 [^A-Z]* NO in 3 of 3
        sweep | read-scaling                  | 1 4\\d\\d/s .* 3 1,\\d+/s 5 2,\\d+/s
        sweep | raft-eventual --details       | 3 100 % [^%]* [34]\\d % .* Violated in all settings: linearizability
        sweep | lag-load --details            | 2/s 100 % [^%]* 1?\\d % .* 5/s 100 % [^%]* 2\\d % .* 20/s 100 % [^%]* 5\\d %
        sweep | no-fault                      | In all settings: availability 100 %
        sweep | far-replica --details         | At 80ms, the longest outage was 2\\d\\d ms .* 80ms 3\\d\\d ms \\(c\\) .* 150 ms longer than network and disks need
        sweep | cap --details                 | strong 0 % > 1 s 0 % > 1 s .* success rate .* eventual 0.3 % .* 47.6 %
        sweep | loss-systems                  | cassandra 2 ms 204 ms [^a-z]* ms 2 ms 204 ms
        sweep | late-answers                  | In all settings: availability 100 %
        sweep | short-cut                     | longest outage 1 s
        run   | tie-no-overlap --details      | (100 % 4.1 ms [^%]* [234]\\d % .*){3}
        run   | tie-partial-write --details   | Violated in all variants: monotonic-reads.* ‘base’, 70 reads went back.* ‘at-n3’, 76 reads went back
        run   | script-two                    | served 50 % of the time
        run   | script-beside                 | Availability 9[5-9][.\\d]* %, lost writes 0, longest outage 1 s \\(a\\)
        run   | script-last                   | served 80 % of the time
        run   | script-outage                 | got no answer for 1 s.* there was no outage
        run   | outage-after-last-request     | got no answer for 1 s.* there was no outage
        run   | first-election-as-outage --details | follower 0 none .* after the first election
        run   | crash-behind-partition        | base = and-crash 72 % .* In all variants: lost writes 0, longest outage 1 s
        run   | no-leader-yet                 | No node led at 2.000 s, so 'leader' in the partition matched none
        run   | healthy-but-unavailable       | In all variants: availability 100 %, lost
        run   | crash-before-the-first-leader | n1 crashed.* longest outage 1[01].. s
        run   | follower-returns              | In all variants: lost writes 0, no outage
        run   | failover-by-system            | dynamodb 2\\.\\d s \\(app\\)
        run   | mongodb-w1                    | In all variants: lost writes 1[01]\\d
        run   | mongo-late-commit --details   | base [^‘]* n3 answered 1. told
        run   | postgresql-standby-down       | Lost writes 0, no outage
        run   | primary-reads-stale --details | base 100 % 2 ms [^%]* 0 % .* far-standbys 100 % 2 ms [^%]* 0 %
        run   | standby-reads-ask-the-primary --details | base = only-n2 = (mysql )?100 % 2 ms 2 ms 99.8 % 1 s .* far 100 % 80 ms 80 ms 99.8 % 1 s .* Violated in all variants: linearizability
        run   | slow-is-not-silent --details  | 100 % 251 ms 37. ms .* no outage
        """)
    void theResultIsThatOfTheStore(String command, String name, String pattern) {
        assertThat(said(command, name)).containsPattern(pattern);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "measure.from=0s",
                "faults=[{ at: 0s, for: 1s, crash: [n1, n2] }]",
                "cluster.settings.election-timeout=150ms..150ms"
            })
    void aStartCountsOnRequestOrIfItIsNotOrdinary(String set) {
        assertThat(said("run", "first-election-as-outage", "--set", set, "--variant", "follower"))
                .contains("The longest outage took")
                .doesNotContain("after the first election");
    }

    private String said(String command, String name, String... more) {
        List<String> words = new ArrayList<>(List.of(name.split(" ", -1)));
        words.set(0, "src/test/resources/dev/anachron/artefacts/" + words.get(0) + ".yaml");
        words.addAll(0, List.of(command, "--out", out.toString()));
        words.addAll(command.equals("run") ? List.of("--no-report") : List.of());
        words.addAll(List.of(more));
        Ran ran = Ran.of(words.toArray(String[]::new));
        return (ran.err() + ran.out()).replaceAll("\\s+", " ");
    }
}
