package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.report.warning.Warnings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The sentences beside an answer: what the profile leaves out, and why the question was not tested.
 */
@Tag("long")
class CaveatsTest {
    @TempDir
    private Path folder;

    private String said(String command) {
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.set(1, Case.FOLDER.resolve(words.get(1) + ".yaml").toString());
        words.addAll(List.of("--out", folder.toString()));
        Ran ran = Ran.of(words.toArray(String[]::new));
        return (ran.err() + ran.out()).replaceAll("\\s+", " ");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            run roaming-strong --no-report --set clients.user.consistency=eventual --set clients.user.routing=nearest | All reads went to the leader
            run far-replica --no-report --set clients.alice.sees=eu1                   | went to one node
            run only-a-follower --no-report                                            | c may not ask the leader n1
            run bounded-untested --no-report                                           | No read had a result after 0.9
            run nobody-asks --no-report                                                | n3 served no client's read
            sweep nobody-asks --seeds 1..3                                             | A replica served no client's read
            run writer-left-behind --no-report                                         | writer may not ask the leader n2: its 'sees' allows only n1
            sweep writer-left-behind --seeds 1..6 --set faults=none                    | writer may not ask the leader: its 'sees' allows only n1. That concerns
            run followers-means-all --no-report                                        | In ‘base’: No node led at 0.000 s, so 'followers' in the delay matched every live node
            sweep followers-means-all --seeds 1..2                                     | 'followers' in the delay matched every live node
            run gc-on-leader --no-report                                               | In ‘base’: The garbage collection stayed with n1 after n3 replaced it
            sweep gc-leader --seeds 1..2                                               | The garbage collection stayed with a node that no longer led
            sweep delay-stays-on-old-leader                                            | The delay stayed with a node that no longer led
            run crash-keeps-unsynced --no-report                                       | The fault 'power-cut' loses them
            run crash-of-the-leader --no-report --set faults.1.crash=all               | The fault 'power-cut' loses them
            run crash-of-the-leader --no-report --set cluster.nodes=1                  | The fault 'power-cut' loses them
            run crash-delivers-delayed --no-report                                     | Messages outlive their sender: those of n1 still arrived after it crashed at 2.000 s. To lose them, use 'loss' with 'share: 100%', or a partition
            run crash-delivers-delayed --no-report --set faults.1.delay.by=100ms..400ms | Messages outlive their sender
            run causal-not-named --no-report                                           | base NO NO 1 one-log untested held 2 Violated in all variants: linearizability
            run causal-not-named --no-report                                           | an effect was seen without its cause
            sweep causal-not-named --seeds 1..2                                        | writes-follow-reads was violated in 2 of 2 runs
            sweep fixed-timeout                                                        | and 'election-timeout' has no range
            """)
    void theAnswerHasItsCaveat(String command, String caveat) {
        assertThat(said(command)).containsOnlyOnce(caveat).doesNotContain("little was tested");
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
            crash-keeps-unsynced   | --set cluster.disk.sync=always          | power-cut
            crash-keeps-unsynced   | --set about=availability                | power-cut
            crash-of-a-follower | --seed 1 | were not synced
            crash-with-copies-under-way | --seed 1 | were not synced
            crash-of-the-leader | --seed 1 | were not synced
            crash-beside-power-cut | --seed 1 | were not synced
            crash-delivers-delayed | --set faults.1.at=1s                    | outlive
            crash-delivers-delayed | --set faults.1.delay.to=n2              | outlive
            crash-delivers-delayed | --set cluster.settings.replication=sync | outlive
            causal-not-named       | --variant one-log                       | without its cause
            """)
    void aClueNeedsItsMechanism(String file, String options, String clue) {
        assertThat(said("run " + file + " --no-report " + options))
                .contains("Result:")
                .doesNotContain(clue);
    }

    @Test
    void pageAndResultHaveItToo() {
        said("run only-a-follower --charts latency");
        assertThat(List.of("report.html", "result.json"))
                .allSatisfy(file -> assertThat(folder.resolve(file))
                        .content()
                        .contains("c may not ask the leader n1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cassandra-healthy | duration=2s
            gc-on-leader      | faults.1.gc.retarget=true
            nobody-asks       | clients.c.routing=roaming
            writer-left-behind | clients.writer.sees=[n1, n2, n3]
            roaming-strong    | clients.user.consistency=eventual
            only-a-follower   | clients.c.sees=[n3, n1]
            fixed-timeout     | cluster.settings.election-timeout=150ms..300ms
            """)
    void aFairRunHasNone(String file, String set) throws Exception {
        assertThat(Warnings.inSweep(Case.of(file, "base", set).judged(1))).isEmpty();
    }
}
