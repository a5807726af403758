package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The nodes of each protocol name the cause of a scenario's outage or loss themselves. */
class ProtocolReasonsTest {
    private static List<String> reasons(Source source, List<String> variants) throws Exception {
        Scenario scenario = ScenarioLoader.load(source, new Overrides(List.of(), null, variants))
                .scenario();
        return Simulation.run(scenario.variants().get(0).setup(), scenario.seed())
                .trace()
                .reasons()
                .stream()
                .map(reason -> reason.node() + " " + reason.kind() + " " + reason.party() + ": "
                        + reason.why())
                .distinct()
                .toList();
    }

    /** A star stands for a version. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            arbiter             | with-arbiter               | s WAITS c1: a majority to store the entry, which the arbiter a could not do
            dead-server-cleanup | cleanup                    | n3 WAITS n3: the votes of a majority of the voters (n1 and n3)
            silenced-candidates | reset-timer-on-any-request | n2 REFUSES n3: its log was longer than that of n3, with the same last term
            split-vote          | equal                      | n1 REFUSES n2: it had already voted for itself in that term
            pre-vote-rules      | refuse-for-old-leader      | b REFUSES a: it still took a for the leader, although it no longer heard it
            missed-ticks        | check-quorum               | n1 REFUSES c1: it had stepped down for lack of a majority, and knew no new leader
            textbook-election   | first-node-leads           | n2 WAITS n2: an answer from n1, which it took for the leader
            session-rules       | rules-kept                 | zk1 REFUSES c3: it lacked changes that the client had already seen
            lock-queue          | recipe                     | c3 WAITS c3: the deletion of /lock/c1-0, a node before its own that it watched
            kafka-kip-966       | in-sync                    | k1 WAITS k1: a replica fit to promote, since b2 and b3 had not been in sync with b1
            kafka-kip-966       | unclean                    | b1 REFUSES b1: it had stopped waiting for its backups, after 500 ms without the acknowledgements that it needed
            patroni-lock        | lock                       | p1 REFUSES c1: it had no lease, since no majority of the watchers had confirmed it lately
            duelling-proposers  | no-back-off                | n2 REFUSES n1: it had promised a higher ballot
            censoring-primary   | any-progress               | n2 WAITS n2: its timeout for a view change, which the requests of other clients started again
            lww-clock-skew      | clock-ahead                | n1 REFUSES n2: it kept x with timestamp * s, which won over * s
            lww-clock-skew      | true-clocks                | n1 WAITS c1: 2 of the replicas (n1, n2 and n3) to store the value
            slow-clock-primary  | wall-clock                 | n1 REFUSES n2: it kept x with timestamp * s, which won over * s
            blocked-coordinator | coordinator-alone          | rome WAITS ben: the lock on rome-ben, which a transaction of anna held until the decision of its coordinator bern
            write-skew          | locks                      | db REFUSES bob: it aborted the transaction, which was in a deadlock with another one
            replicated-branches | raft-groups                | rome3 WAITS ben: a majority of its shard to store its log
            late-fill           | version-is-remembered      | c1 REFUSES origin: it had been told of a newer version, and did not keep this one
            gc-pause-lock       | fencing                    | storage REFUSES c1: it had already seen token 34, which was newer than that of the write
            first-lab           | as-written                 | node-1 REFUSES node-1: it had stopped waiting for its write quorum, after its timeout
            generals            | one-of-four                | n1 WAITS c1: the rounds in which the generals pass on its orders
            """)
    void aNodeGivesItsReason(String scenario, String variant, String reason) throws Exception {
        assertThat(reasons(new Library().find(scenario), List.of(variant)))
                .map(given -> given.replaceAll("\\d+@\\d+|(?<=timestamp |over )\\d+\\.\\d+", "*"))
                .contains(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos", "zab", "pbft", "primary-backup", "quorum"})
    void aNodeThatIsAloneWaitsForNoOther(String protocol) throws Exception {
        String yaml = """
                name: alone
                duration: 1s
                cluster: { protocol: %s, nodes: 1 }
                clients: [{ name: c1, workload: register, rate: 50/s }]
                """.formatted(protocol);

        assertThat(reasons(new Source("alone.yaml", yaml), List.of()))
                .noneMatch(reason -> reason.contains("WAITS"));
    }
}
