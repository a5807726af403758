package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.protocol.Protocols;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Protocol;
import dev.anachron.text.SourcePosition;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Clients that name only their level, in three regions with one node each. The table follows from
 * the definitions of the levels and from the sources of the profiles.
 */
@Tag("long")
class EveryLevelTest {
    /**
     * The columns after the levels: reads stay in the region; reads work with a node down; writes
     * do; reads work in a region that has been cut off for half a minute or longer. "one" holds
     * only beside one node, and "two" in the other two cases. Systems that need a minute or more to
     * notice a fault have shorter times.
     */
    private static final String TABLE = """
            protocol: raft           | strong quorum                        | no  | yes | yes | no
            protocol: raft           | leader                               | one | yes | yes | one
            protocol: raft           | session eventual                     | yes | yes | yes | yes
            protocol: raft, settings: { max-staleness: 5s } | bounded       | yes | yes | yes | no
            protocol: paxos          | strong                               | no  | yes | yes | no
            protocol: paxos          | session eventual                     | yes | yes | yes | yes
            protocol: zab            | session                              | yes | yes | yes | no
            protocol: zab            | leader                               | one | yes | yes | no
            protocol: zab            | strong                               | no  | yes | yes | no
            protocol: primary-backup, settings: { fencing: lease } | strong | one | yes | yes | no
            protocol: primary-backup | session eventual                     | yes | yes | yes | yes
            protocol: quorum         | one eventual session                 | yes | yes | yes | yes
            protocol: quorum         | local-one local-quorum               | yes | no  | no  | yes
            protocol: quorum         | strong two quorum serial             | no  | yes | yes | no
            protocol: quorum         | three all each-quorum                | no  | no  | no  | no
            protocol: gossip         | strong eventual                      | yes | yes | yes | yes
            protocol: multi-primary  | strong eventual                      | yes | yes | yes | yes
            protocol: lab-store      | eventual read-your-writes            | yes | yes | two | yes
            protocol: lab-store      | strong                               | no  | yes | two | yes
            system: cassandra        | ONE LOCAL_ONE LOCAL_QUORUM           | yes | no  | no  | yes
            system: cassandra        | TWO QUORUM SERIAL THREE ALL EACH_QUORUM | no | no | no  | no
            system: cockroachdb      | strong                               | one | yes | yes | no
            system: cockroachdb      | bounded-staleness                    | yes | yes | yes | no
            system: consul           | default                              | one | yes | yes | no
            system: consul           | consistent                           | no  | yes | yes | no
            system: consul           | stale                                | yes | yes | yes | yes
            system: cosmos-db, settings: { failover-after: 1s } | Strong                               | yes | yes | yes | no
            system: cosmos-db, settings: { failover-after: 1s } | BoundedStaleness Session ConsistentPrefix Eventual | yes | yes | yes | yes
            system: couchdb          | r=1                                  | yes | yes | yes | yes
            system: couchdb, settings: { down-after: 10s } | quorum                               | no  | yes | yes | yes
            system: dynamodb, settings: { MultiRegionConsistency: STRONG, election-timeout: 2s..2500ms } | eventual | yes | yes | yes | yes
            system: dynamodb, settings: { MultiRegionConsistency: STRONG, election-timeout: 2s..2500ms } | strong | no  | yes | yes | no
            system: etcd             | linearizable                         | no  | yes | yes | no
            system: etcd             | serializable                         | yes | yes | yes | yes
            system: hbase            | STRONG TIMELINE                      | one | yes | yes | no
            system: lab-store        | eventual read_your_writes            | yes | yes | two | yes
            system: lab-store        | strong                               | no  | yes | two | yes
            system: mongodb          | local available majority             | one | yes | yes | no
            system: mongodb          | nearest                              | yes | yes | yes | yes
            system: mongodb          | linearizable                         | no  | yes | yes | no
            system: mysql            | source                               | one | two | two | one
            system: mysql            | replica                              | two | yes | two | two
            system: postgresql       | primary                              | one | two | two | one
            system: postgresql       | standby                              | two | yes | two | two
            system: redis            | master                               | one | yes | yes | one
            system: redis            | replica                              | yes | yes | yes | yes
            system: riak             | one                                  | yes | yes | yes | yes
            system: riak, settings: { down-after: 10s } | quorum all                           | no  | yes | yes | yes
            system: spanner          | strong                               | one | yes | yes | no
            system: spanner          | bounded-staleness                    | yes | yes | yes | no
            system: zookeeper        | read                                 | yes | yes | yes | no
            system: zookeeper        | sync-read                            | one | yes | yes | no
            protocol: pbft           | strong                               | no  | yes | yes | no
            protocol: cache          | strong eventual                      | yes | two | two | one
            """;

    /** These keep no copies from which a client could choose. */
    private static final List<String> WITHOUT_CHOICE =
            List.of("clocks", "generals", "lock", "transactions");

    private static final List<String> REGIONS = List.of("a", "b", "c");
    private static final List<String> COUNTS = List.of("no", "one", "two", "yes");

    private static Stream<List<String>> rows() {
        return Case.rows(TABLE).stream();
    }

    static Stream<Arguments> levels() {
        return rows().flatMap(row -> Stream.of(row.get(1).split(" "))
                .map(level -> Arguments.of(row.get(0), level, row.subList(2, 6))));
    }

    @ParameterizedTest(name = "{0} at {1}")
    @MethodSource("levels")
    @Sample.OneRowIn(3)
    void theOutcomesAreThoseOfTheTextbook(String store, String level, List<String> expected)
            throws Exception {
        assertThat(outcomes(store, level, List.of("n1", "n2", "n3"), "n1, n2, n3"))
                .isEqualTo(expected);
        assertThat(outcomes(store, level, List.of("oak", "elm", "ash"), "elm, ash, oak"))
                .as("with other names in another order")
                .isEqualTo(expected);
    }

    @Test
    void theTableHasEveryProfileProtocolAndLevel() throws Exception {
        for (String system : SystemProfile.NAMES) {
            assertThat(levelsOf("system: " + system))
                    .containsExactlyInAnyOrderElementsOf(
                            SystemProfile.named(system, SourcePosition.option(system))
                                    .levels("reads"));
        }
        for (Protocol protocol : Protocols.ALL) {
            if (!WITHOUT_CHOICE.contains(protocol.name())) {
                String store = "protocol: " + protocol.name();
                Setup.Cluster cluster = Case.all(
                                "{ duration: 1s, cluster: { nodes: 4, " + store + " } }")
                        .get(0)
                        .variant()
                        .setup()
                        .cluster();
                assertThat(cluster.service(cluster.shards().all().get(0)).reads())
                        .as(store)
                        .extracting(ConsistencyLevel::text)
                        .containsExactlyInAnyOrderElementsOf(levelsOf(store));
            }
        }
    }

    private static List<String> levelsOf(String store) {
        return rows().filter(row -> (row.get(0) + ",").startsWith(store + ","))
                .flatMap(row -> Stream.of(row.get(1).split(" ")))
                .toList();
    }

    private static List<String> outcomes(
            String store, String level, List<String> nodes, String order) throws Exception {
        int[] counts = new int[4];
        for (int i = 0; i < REGIONS.size(); i++) {
            String region = REGIONS.get(i);
            Run down = run(store, level, nodes, order, "crash: " + nodes.get(i));
            Run cut = run(
                    store,
                    level,
                    nodes,
                    order,
                    "partition: [[\"region:" + region + "\"], [others]]");
            counts[0] += Case.share(
                                    Case.operations(down, "read-" + region, 32, 39),
                                    one -> one.ok() && one.latencyNanos() < SimTime.millis(10))
                            > 0.7
                    ? 1
                    : 0;
            counts[1] += REGIONS.stream().allMatch(any -> works(down, "read-" + any)) ? 1 : 0;
            counts[2] += REGIONS.stream().allMatch(any -> works(down, "write-" + any)) ? 1 : 0;
            counts[3] += works(cut, "read-" + region) ? 1 : 0;
        }
        return IntStream.of(counts).mapToObj(COUNTS::get).toList();
    }

    /** Looks at the last ten seconds, when a failover is over. */
    private static boolean works(Run run, String client) {
        double end = run.simulatedNanos() / (double) SimTime.SECOND;
        double share = Case.share(Case.operations(run, client, end - 10, end), Operation::ok);
        assertThat(share == 0 || share >= 0.9)
                .as("%s had a share of %s", client, share)
                .isTrue();
        return share > 0;
    }

    private static Run run(
            String store, String level, List<String> nodes, String order, String fault)
            throws Exception {
        // PBFT tolerates a failure only with a fourth node.
        boolean fourth = store.equals("protocol: pbft");
        boolean sentinels = store.equals("system: redis");
        // A cache needs repeated reads, while serial operations on one key would compete.
        int keys = store.equals("protocol: cache") ? 1 : 50;
        StringBuilder regions = new StringBuilder(fourth ? "d: [n4], " : "");
        StringBuilder clients = new StringBuilder();
        for (int i = 0; i < REGIONS.size(); i++) {
            regions.append("%1$s: [%2$s, read-%1$s, write-%1$s], "
                    .formatted(
                            REGIONS.get(i),
                            nodes.get(i) + (sentinels ? ", s" + REGIONS.get(i) : "")));
            clients.append("""
                  - { name: read-%1$s, workload: { register: { reads: 100%%, keys: %3$d } }, from: 30s, rate: 2/s, consistency: %2$s }
                  - { name: write-%1$s, workload: { register: { reads: 0%%, keys: %3$d } }, from: 30s, rate: 1/s, consistency: %2$s }
                """.formatted(REGIONS.get(i), level, keys));
        }
        return Case.all("""
                duration: %ds
                cluster: { %s, nodes: [%s] }
                network: { latency: 500us, remote: 15ms, regions: { %s } }
                faults: [{ at: 40s, %s }]
                clients:
                %s""".formatted(
                                store.equals("system: hbase") ? 155 : 80,
                                store,
                                order + (fourth ? ", n4" : sentinels ? ", sa, sb, sc" : ""),
                                regions,
                                fault,
                                clients))
                .get(0)
                .run(1);
    }
}
