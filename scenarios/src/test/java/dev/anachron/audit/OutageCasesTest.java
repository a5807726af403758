package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.engine.Simulation;
import dev.anachron.explain.Claim;
import dev.anachron.explain.text.Narrator;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.picture.view.story.StoryDiagram;
import dev.anachron.report.Judged;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.run.blame.StoryCauses;
import dev.anachron.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Outages, slow operations and elections: the cause in the answer, and what the story must and must not say. */
@Tag("slow")
class OutageCasesTest {

    private static final Path CASES = Path.of("src/test/resources/dev/anachron/audit/outages");

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            followers-disk-stall | n2 and n3 each needed 1.99 s for one write | a majority to store | busy
            nemesis-pb           | later 2 of the 3 nodes (n1 and n3) were down | The causes are the crash at 1.700 s and the crash at 3.100 s | n2 and n3 each
            pbft-mute-plus-crash | n4 was down, and n3, a traitor, sent nothing | 3 of the 4 replicas | refused
            paxos-slow-wan       | a round trip of 802 ms was longer than the time-out | took 401 ms | no node led
            fast-clock-follower  | were due only every 333 ms | timed out after 179 ms | asked for votes
            session-read-waits   | AppendEntries messages from n1 to n3 were lost | I am behind | PreVote
            hung-disk-story      | the heartbeats of n1 went on | did not stand for election | majority
            two-of-five          | 3 of the 5 nodes (n1, n2 and n3) were down, which left no majority | for 3.21 s | RequestVote
            slow-tail            | from n1 to n3 took 84 ms | waited for all 3 of the replicas | no answer
            primary-stall        | n1 needed 1.99 s for one write | without failover | of its backups
            zab-slow-disk        | longer than the time-out of n1, n2 and n3 (200 ms) | 300 ms for one write | busy
            frozen-followers     | timers of n2 and n3 stood still | (2.11 s) ran out only at | majority
            endless-stall        | faulty disks | No answer came later | end of the run
            minority             | only 1 of the 3 nodes | n3 became leader | votes
            impatient            | longer than the time-out of a (200 ms) | had given up | majority
            lost-request         | one request from a to n1 was lost | no further request for 1.5 s | replicas
            backup-jam           | from n3 to n1 were held back | all of its backups | paused
            nobody-stands        | without failover | no node led | election
            overload             | n1 was busy | already repeated | disk
            slow-leader          | n1 needed 80 ms for one write | took | majority
            storage-cut-off      | left n1 out of touch with n2 | 19 Register messages | left c1
            full-disk            | c1 had asked only n2, but n2 was down, after the disk fault | n2 crashed. | wait ended
            late-request         | n3, a traitor | from 1.323 s | In the next
            all-accepted-lost    | Accepted messages | a majority of the acceptors | heartbeats
            long-sync-limit      | the time-out of n1 and n2 (2 s) did not run out before | and 2.988 s | round trip
            votes-lost           | VoteReply messages among n1, n2 and n3 | ran out only at | from n1 and n3 to
            cache-layer-down     | (its own had expired), but n2 was down | outlasted the fault by 332 ms | given up
            only-watcher         | which only the watcher n3 could promote | n1 and n3 were down | election
            rolling-crashes      | later all nodes | no majority | each time
            far-replica          | in both directions between n1 and n3 took 70 ms | all 3 of the replicas | one Put
            even-split           | so no side had 3 of the 5 nodes | n1 was down | given up
            crash-after-slow-start | n1 was down | got no answer for 736 ms | without any fault
            three-sides          | were lost in the partition | only 2 of the 5 nodes | c1, n1
            lost-timestamps      | GetTime messages from n2 to n1 were lost | next success came at 3.159 s | n3 waited
            late-wait            | n1, n2 and n4 were paused | n3 waited, from 0.983 s on, for the primary | first at
            paused-choice        | n1 was paused | repeatedly, from 0.278 s on | each waited for
            long-lease           | whose lease had not run out | got no answer for 2.3 s | and 2.400 s
            long-commit-wait     | commit wait | came when the client had given up | No answer came later
            rotten-disks         | after the disk fault | 'crashed.\nn1 and n2 could not start' | first at
            """)
    void theStoryIsTrueAndNamesTheMechanism(String name, String cause, String said, String unsaid)
            throws Exception {
        Scenario scenario = ScenarioLoader.load(
                        new Source(name, Files.readString(CASES.resolve(name + ".yaml"))),
                        Overrides.NONE)
                .scenario();
        Scenario.Variant variant = scenario.variants().get(0);
        Judged judged = StoryCauses.of(Judgement.check(List.of(
                        new Simulated(variant, Simulation.run(variant.setup(), scenario.seed()))))
                .get(0));
        List<Claim> story = judged.claims(judged.unanswered().get(0));
        Narrator narrator = new Narrator(judged.dossier());

        assertThat(story).allMatch(new Auditor(judged.dossier())::isTrue);
        assertThat(narrator.cause(story).orElseThrow()).contains(cause);
        assertThat(narrator.sentences(story).stream()
                        .map(Evidence::text)
                        .collect(Collectors.joining("\n")))
                .contains(said)
                .doesNotContain(unsaid);
        assertThat(StoryDiagram.of(judged, story).orElseThrow().wide().omitted())
                .isEmpty();
    }
}
