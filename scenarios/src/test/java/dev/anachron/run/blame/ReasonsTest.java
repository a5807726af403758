package dev.anachron.run.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.engine.Simulation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.report.story.Stories;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Outages with several causes, of some clients or shards only, or of clusters in which not every
 * node has a vote.
 */
class ReasonsTest {
    private static final String RAFT = """
            name: outage
            seed: 3
            duration: 16s
            cluster: { protocol: raft, nodes: 3, disk: { write: 1ms } }
            network: { latency: 2ms }
            clients:
              - { name: c1, workload: { register: { keys: 6 } }, rate: 50/s, arrivals: closed, retry: 100ms }
              - { name: c2, workload: { register: { keys: 6 } }, rate: 50/s, arrivals: closed, retry: 100ms }
            expect: { unavailable-for: "< 2s" }
            """;

    private static final String SENTINELS = """
            name: outage
            seed: 1
            duration: 15s
            cluster:
              protocol: primary-backup
              nodes: [r1, r2, s1, s2, s3]
              settings: { failover: watchers, watchers: 3, failover-after: 1s..1500ms, heartbeat: 100ms }
            network: { latency: 1ms }
            clients: [ { name: c1, workload: register, rate: 50/s, sees: [r1, r2] } ]
            expect: { unavailable-for: "< 2s" }
            """;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            { at: 3s, for: 5s, crash: [n1, n2] }, { at: 8s, for: 5s, disk: { on: all, stall: true } } | 4.8 s in the queue for the disk & but n1 and n2 were down
            { at: 3s, for: 3s, crash: [n1, n2] }, { at: 6s, for: 3s, pause: all }, { at: 9s, for: 3s, loss: { share: 100%, from: clients } } | were down & were paused & were lost
            { at: 3s, for: 5s, crash: [n1, n2] }, { at: 3s, for: 6s, loss: { share: 100%, from: clients } } | but n1 and n2 were down & the request to n3 was lost
            { at: 0s, for: 4s, crash: [n1, n2] } | No node led & but n1 and n2 were down
            { at: 3s, for: 5s, loss: { share: 100%, from: c2 } } | So c2 got no answer on time for 5 s & the requests to n2, n3 and n1 were lost
            { at: 3s, for: 8s, delay: { by: 700ms, from: all, to: all } } | No node led & 1.4 s each on the network
            { at: 3s, for: 8s, bandwidth: { rate: 1KB/s, queue: 4KB } } | 1.8 s each on the network
            { at: 3s, for: 8s, byzantine: { on: [n1, n2], mute: true } } | No node led & n1 and n2 got the request, but sent nothing back
            """)
    void theStoryNamesEachCauseInItsTurn(String faults, String story) throws Exception {
        assertThat(story(RAFT, "faults=[" + faults + "]")).contains(story.split(" & "));
    }

    /** Its client is served by the other shard all the time. */
    @Test
    void anOutageOfOneShardIsOne() throws Exception {
        assertThat(story(
                        RAFT,
                        "cluster.nodes=6",
                        "cluster.shards={ a: [n1, n2, n3], b: [n4, n5, n6] }",
                        "faults=[{ at: 3s, for: 8s, crash: [n4, n5] }]"))
                .contains(" was not served on time by b for 8.")
                .contains("n6 waited for the votes of a majority, but n4 and n5 were down");
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
            { learners: 3 }            | { at: 3s, crash: [n1, n2] } | the voters (n1, n2 and n3)
            { members: 3 }             | { at: 3s, crash: [n1, n2] } | the voters (n1, n2 and n3)
            { members: 2 }             | { at: 3s, membership: { add: n3 } }, { at: 5s, crash: [n1, n2] } | the voters (n1, n2 and n3)
            """)
    void onlyThoseWithAVoteCount(String settings, String faults, String cause) throws Exception {
        assertThat(story(
                        RAFT,
                        "cluster.nodes=6",
                        "cluster.settings=" + settings,
                        "faults=[" + faults + "]"))
                .contains("No node led", cause);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            { at: 3s, crash: [r1, s1, s2] } | r1 was down; s1 and s2 were down
            { at: 3s, crash: [r1, r2] }     | waited for a replica to promote in place of r1, but heard none
            { at: 2s, partition: { links: [s1-s2, s1-s3, s2-s3] } }, { at: 3s, crash: r1 } | the Missed messages to s1 and s3 were lost in the partition
            { at: 2s, partition: { links: [s1-r2, s2-r2, s3-r2] } }, { at: 3s, crash: r1 } | for a replica to promote in place of r1, but heard none
            """)
    void watchersThatPromoteNoNodeHaveAReason(String faults, String cause) throws Exception {
        assertThat(story(SENTINELS, "faults=[" + faults + "]")).contains("No node led", cause);
    }

    /** Afterwards the old leader sends its client to a node that this client does not know. */
    @Test
    void anOutageMayOutlastItsFault() throws Exception {
        assertThat(story(
                        RAFT,
                        "cluster.settings={ check-quorum: true }",
                        "clients=[{ name: c1, workload: register, rate: 50/s, sees: n2 }]",
                        "faults=[{ at: 3s, for: 8s, partition: [[n2, c1], [n1, n3]] }]"))
                .contains("it had stepped down for lack of a majority")
                .contains("from n1 and n3 ended.", "not served for 13 s");
    }

    /** The client knows only servers that do not lead, from the start on. */
    @Test
    void aLeaderThatTheClientDoesNotKnowIsNamed() throws Exception {
        assertThat(story(
                        SENTINELS,
                        "cluster={ protocol: primary-backup, nodes: [r1, r2, r3] }",
                        "clients=[{ name: c1, workload: register, rate: 50/s, sees: [r2, r3] }]"))
                .contains(": r2 and r3 answered \"ask r1\".");
    }

    /**
     * The successor does not hear that it shall lead, and the leader serves no client until it
     * gives up.
     */
    @Test
    void aHandOverThatDoesNotArriveIsNamed() throws Exception {
        assertThat(
                        story(
                                RAFT,
                                "cluster.settings={ election-timeout: 1s..2s }",
                                "faults=[{ at: 3s, transfer: n2 }, { at: 3500ms, loss: { share: 100%, type: TimeoutNow } },"
                                        + " { at: 4s, transfer: n1 }, { at: 6s, transfer: n1 }, { at: 8s, transfer: n1 }]"))
                .contains("(it was handing its leadership over to n1)");
    }

    /** Neither can tell that the other one is alive. */
    @Test
    void electionsWithoutAnEndHaveAReason() throws Exception {
        assertThat(story(
                        SENTINELS,
                        "cluster={ protocol: primary-backup, nodes: [r1, r2, r3], settings: { failover: alone } }",
                        "faults=[{ at: 3s, for: 8s, partition: { links: [r1-r2] } }]",
                        "expect={ elections: '< 2' }"))
                .contains("to r2 was lost in the partition", "r2 timed out");
    }

    /** After Pulsar's issue 308: the new leader of ZooKeeper had to send a large snapshot. */
    @Test
    void theOnlySlowTypeOfMessagesIsNamed() throws Exception {
        assertThat(
                        story(
                                RAFT,
                                "cluster={ protocol: zab, nodes: 3 }",
                                "faults=[{ at: 3s, delay: { by: 800ms, type: NewLeader } }, { at: 4s, crash: leader }]"))
                .contains(
                        "store its history; no answer had come from n1 yet (802 ms on the network)");
    }

    /**
     * After Slack's incident of 22 February 2022: caches were replaced by empty ones, and the
     * database could not answer all that they asked. At first only every second request arrives, so
     * that the caches can fill.
     */
    @Test
    void cachesThatStartEmptyOverloadTheirSource() throws Exception {
        String story = story("""
                name: outage
                seed: 1
                duration: 60s
                measure: { from: 25s }
                cluster:
                  protocol: cache
                  nodes: [db, m1]
                  settings: { ttl: 5m, fetch-timeout: 300ms }
                  handler-times: { Fetch: 8ms }
                clients:
                  - { name: app, count: 100, workload: { register: { keys: 1000, reads: 100% } }, rate: 5/s, arrivals: closed, routing: sticky, sees: m1 }
                faults:
                  - { at: 0s, for: 20s, loss: { share: 50%, from: clients } }
                  - { at: 30s, for: 200ms, crash: m1 }
                expect: { unavailable-for: "< 2s" }
                """);
        assertThat(story).contains("in the queue of db");
    }

    private static String story(String yaml, String... sets) throws InvalidScenarioException {
        Scenario scenario = ScenarioLoader.load(
                        new Source("outage.yaml", yaml),
                        new Overrides(List.of(sets), null, List.of()))
                .scenario();
        Variant variant = scenario.variants().get(0);
        Judged judged = Judgement.check(List.of(
                        new Simulated(variant, Simulation.run(variant.setup(), scenario.seed()))))
                .get(0);
        return Stream.of(new Stories(judged).unanswered().get(0))
                .map(new Stories(judged)::steps)
                .map(steps -> steps.stream().map(Evidence::text).collect(Collectors.joining("\n")))
                .findFirst()
                .orElseThrow();
    }
}
