package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.engine.Simulation;
import dev.anachron.explain.Claim;
import dev.anachron.explain.ShortAnswer;
import dev.anachron.explain.text.Narrator;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.picture.view.story.StoryDiagram;
import dev.anachron.report.Judged;
import dev.anachron.report.story.Stories;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.run.blame.StoryCauses;
import dev.anachron.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Outages, slow operations and elections: the cause in the answer, and what the story must and must
 * not say.
 */
@Tag("long")
class OutageCasesTest {

    private static final Path CASES = Path.of("src/test/resources/dev/anachron/audit/outages");

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            followers-disk-stall | but no answer had come from n2 and n3 yet (2 s each for writing to disk) | a majority to store | heartbeats
            nemesis-pb           | n1 and n3 were down | n1 and n2 crashed | n2 and n3 each
            pbft-mute-plus-crash | n4 was down | n3 broke the protocol (silence) | refused
            paxos-slow-wan       | it had promised a higher ballot | ms each on the network | No node led
            fast-clock-follower  | timed out when it had gone 179 ms without a message from the leader n1, which had sent it none | 70% too slow | lost
            session-read-waits   | the AppendEntries to n3 was lost | I am behind | down
            hung-disk-story      | The heartbeats of n1 went on | 60 s for writing to disk | majority
            two-of-five          | the votes of a majority, but n1, n2 and n3 were down; n5 answered | for 3.2 s | RequestVote
            slow-tail            | ms on the network between n1 and n3 | waited for all 3 of the replicas | no answer
            primary-stall        | in the queue for the disk of n1 | without failover | of its backups
            zab-slow-disk        | looking for a leader | 300 ms for the disk of n3 | but no answer had come from n1 after less
            frozen-followers     | after a timeout of 2.1 s | The clocks of n2 and n3 stopped | majority
            endless-stall        | got the AppendEntries, but sent nothing back | until the run ended | end of the run
            minority             | but the AppendEntries messages to n2 and n3 were lost in the partition | n3 became leader | votes
            impatient            | no answer had come from n1 and n2 yet (302 ms each on the network) | gave up | waited for [^;.]*, but
            lost-request         | the request to n1 was lost | took 1.5 s | waited for [^;.]*, but
            backup-jam           | but no answer had come from n3 | all of its backups | n2 was paused
            nobody-stands        | without failover | No node led | election
            overload             | in the queue of n1 | 248 were outdated | disk
            slow-leader          | ms for the disk of n1 | took 85 ms | waited for [^;.]*, but
            storage-cut-off      | the Register to n2 was lost in the partition | the storage to confirm | request to n1
            full-disk            | c1 asked n2: n2 was down | n2 crashed. | waited
            late-request         | n4 was down | but n3 got the PrePrepare, but sent nothing back | In the next
            all-accepted-lost    | the answers of n2 and n3 were lost | a majority of the acceptors | No node led
            long-sync-limit      | after a timeout of 2 s | n3 was paused | on the network
            votes-lost           | but the answers of n1 and n3 were lost | VoteReply | was down
            cache-layer-down     | (its own had expired); n2 was down | n2 restarted | waited for [^;.]*, but
            only-watcher         | which only the watcher n3 could promote | n1 and n3 were still down | election
            rolling-crashes      | but n2 and n3 were down | its log ended in a later term | got the VoteReply
            far-replica          | 140 ms on the network between n1 and n3 | all 3 of the replicas | waited for [^;.]*, but
            even-split           | but n1 was down, and the Notification messages to n4 and n5 were lost | No node led | heartbeats
            crash-after-slow-start | I know no leader | No node led for 665 ms | crashed
            three-sides          | but the AppendEntries messages to n3, n4 and n5 were lost in the partition | n1 answered | (?<!stepped )down
            lost-timestamps      | the GetTime to n1 was lost | waiting 500 ms | waited for [^;.]*, but
            late-wait            | n1, n2 and n4 were paused | n3 waited for the primary | down
            paused-choice        | n1 was paused | which it took for the leader | waited for [^;.]*, but
            long-lease           | whose lease had not run out | was not served on time for 2.3 s | waited
            long-commit-wait     | commit wait | gave up | no answer had come
            token-cut-off        | the Get to n1 was lost in the partition | a replica with the version that the client's session had seen | 1 of the replicas
            rotten-disks         | but n1 and n2 were down | n1 and n2 could not start | paused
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
        List<Claim> story =
                new Stories(judged).claims(new Stories(judged).unanswered().get(0));
        Narrator narrator = new Narrator(judged.dossier());

        assertThat(story).allMatch(new Auditor(judged.dossier())::isTrue);
        assertThat(narrator.paragraph(Stream.concat(
                                ShortAnswer.outcome(story).stream(),
                                ShortAnswer.reasons(story).stream())
                        .toList()))
                .contains(cause);
        assertThat(narrator.sentences(story).stream()
                        .map(Evidence::text)
                        .collect(Collectors.joining("\n")))
                .contains(said)
                .doesNotContainPattern(unsaid);
        assertThat(StoryDiagram.of(judged, story).orElseThrow().wide().omitted())
                .isEmpty();
    }
}
