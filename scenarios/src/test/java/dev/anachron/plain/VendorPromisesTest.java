package dev.anachron.plain;

import static dev.anachron.plain.ForwardedRequestsTest.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.RandomStream;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.load.systems.ConsistencyKeys;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.yaml.Tree;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Without faults, no profile violates what its vendor promises, however far away its clients are.
 */
@Tag("long")
class VendorPromisesTest {
    /**
     * The columns: system; settings; level of the clients; workloads; promises. A comment names the
     * source of the rows below it; the profiles have the addresses. A promise that a vendor makes
     * only while nothing fails counts, too.
     */
    private static final String PROMISES = """
            # Architecture, Dynamo: a read sees a write if R + W > RF. Read repair: quorum reads are monotonic.
            # Guarantees: writes are durable, and lightweight transactions are linearizable.
            cassandra | | ONE          | register counter | durability
            cassandra | | LOCAL_ONE    | register         | durability
            cassandra | | TWO          | register         | durability regular
            cassandra | | THREE        | register         | durability regular
            cassandra | | QUORUM       | register         | durability regular monotonic-reads
            cassandra | | QUORUM       | counter          | durability read-your-writes
            cassandra | | LOCAL_QUORUM | register         | durability regular
            cassandra | | EACH_QUORUM  | register         | durability regular
            cassandra | | ALL          | register         | durability regular
            cassandra | | SERIAL       | cas              | linearizable
            # CockroachDB's consistency model: no stale reads, and serializable transactions. Follower reads. Read Committed transactions.
            cockroachdb | | strong            | register counter cas | linearizable
            cockroachdb | | bounded-staleness | register             | durability consistent-prefix
            cockroachdb | isolation: SERIALIZABLE   | | list-append rw-register | serializable
            cockroachdb | isolation: READ COMMITTED | | list-append             | read-committed
            # Consistency modes: 'default' is strongly consistent unless the leader changes.
            consul | | consistent | register cas | linearizable
            consul | | default    | register cas | linearizable
            consul | | stale      | register     | durability
            # Consistency levels, and the SDK's ConsistencyLevel.
            cosmos-db | | Strong           | register counter cas | linearizable
            cosmos-db | | BoundedStaleness | register         | durability consistent-prefix
            cosmos-db | | Session          | register         | durability read-your-writes monotonic-reads monotonic-writes writes-follow-reads
            cosmos-db | | Session          | counter          | durability read-your-writes monotonic-reads
            cosmos-db | | ConsistentPrefix | register         | durability consistent-prefix
            cosmos-db | | Eventual         | register counter | durability
            # Technical overview: committed documents are durable. No level promises a fresh read, and with w=1 only a conflict may keep a write.
            couchdb | | quorum | register | durability
            couchdb | versions: dotted | { reads: r=1, writes: w=1 } | register | durability
            # Developer guide, Read consistency, and Multi-Region strong consistency: a strong read has all earlier successful writes.
            dynamodb | | strong   | register counter cas | linearizable
            dynamodb | | eventual | register counter     | durability
            dynamodb | MultiRegionConsistency: STRONG | strong | register counter | linearizable
            # API guarantees: operations are linearizable and durable, and a serializable read may be stale.
            etcd | | linearizable | register cas | linearizable
            etcd | | serializable | register     | durability consistent-prefix
            # ACID semantics: a successful change is visible and durable. Timeline-consistent reads: replicas apply changes in one order.
            hbase | | STRONG | register counter cas | linearizable
            hbase | REGION_REPLICATION: 3 | TIMELINE | register | durability consistent-prefix
            # Manual, Read concern and Write concern. Transactions and read concern.
            mongodb | | linearizable | register counter cas | linearizable
            mongodb | | { reads: majority, writes: "w:majority" } | register counter | durability read-your-writes
            mongodb | | { reads: local, writes: "w:1" }           | register counter | durability read-your-writes
            mongodb | | available | register | durability
            mongodb | | nearest   | register | durability
            mongodb | isolation: snapshot | | list-append rw-register | snapshot-isolation
            mongodb | isolation: majority | | list-append | read-committed
            mongodb | isolation: local    | | list-append | read-committed
            # Reference manual, Replication: the source has every commit, and a replica applies them in order. Transaction isolation levels.
            mysql | | source  | register counter cas | linearizable
            mysql | | replica | register             | durability consistent-prefix
            mysql | isolation: serializable     | | list-append rw-register | serializable
            mysql | isolation: repeatable read  | | list-append | read-committed
            mysql | isolation: read committed   | | list-append | read-committed
            mysql | isolation: read uncommitted | | list-append | read-uncommitted
            # Documentation, Hot standby, and synchronous_commit: with remote_apply, a synchronous standby shows each commit. Transaction isolation.
            postgresql | | primary | register counter cas | linearizable
            postgresql | | standby | register             | durability consistent-prefix
            postgresql | synchronous_commit: remote_apply, synchronous_standby_names: ANY 2 (*) | standby | register | read-your-writes regular
            postgresql | isolation: serializable     | | list-append rw-register | serializable
            postgresql | isolation: repeatable read  | | list-append | snapshot-isolation
            postgresql | isolation: read committed   | | list-append | read-committed
            postgresql | isolation: read uncommitted | | list-append | read-committed
            # Replication: the master executes commands one by one, and its replicas follow that stream.
            redis | | master  | register counter cas | linearizable
            redis | | replica | register             | durability consistent-prefix
            # Replication properties: a read meets a write if R + W > N. Causal context: concurrent writes become siblings.
            riak | | one    | register cart | durability
            riak | | quorum | register      | durability
            riak | | quorum | cart          | durability read-your-writes
            riak | | all    | cart          | durability read-your-writes
            # Timestamp bounds, and Isolation levels: external consistency.
            spanner | | strong            | register counter cas | linearizable
            spanner | | bounded-staleness | register             | durability consistent-prefix
            spanner | isolation: serializable    | | list-append rw-register | strict-serializable
            spanner | isolation: repeatable read | | list-append             | snapshot-isolation
            # Programmer's guide, Consistency guarantees. Internals: a read after sync is up to date unless the leader changes.
            zookeeper | | read      | register counter cas | sequential durability
            zookeeper | | sync-read | register             | linearizable
            """;

    /** It has deliberate bugs, and no vendor. */
    private static final String WITHOUT_PROMISES = "lab-store";

    /**
     * Each trial draws the one-way distance of its clients from one of these ranges, in
     * milliseconds.
     */
    private static final int[][] DISTANCES = {{1, 1}, {2, 299}, {300, 300}};

    record Trial(List<String> row, String workload, String pace, long millis, long seed) {
        /**
         * One client is near, so that it overtakes the distant ones. The seed decides whether the
         * nodes are close, too.
         */
        String yaml() {
            String system = row.get(0);
            boolean single = row.get(1).startsWith("isolation") && system.endsWith("sql");
            List<String> nodes = IntStream.rangeClosed(
                            1, single ? 1 : system.equals("redis") ? 6 : 3)
                    .mapToObj(number -> "n" + number)
                    .toList();
            String links = nodes.stream()
                    .map(node -> "far1-%1$s: %2$dms, far2-%1$s: %2$dms, near-%1$s: 1ms"
                            .formatted(node, millis))
                    .collect(Collectors.joining(", "));
            String client = "workload: %s, %s%s"
                    .formatted(
                            switch (workload) {
                                case "register" -> "{ register: { keys: 2 } }";
                                case "cas" -> "{ register: { keys: 2, cas: 100% } }";
                                case "cart" -> "{ cart: { removals: 0% } }";
                                default -> workload;
                            },
                            pace,
                            row.get(2).isEmpty() ? "" : ", consistency: " + row.get(2));
            return """
                    duration: 8s
                    cluster: { system: %s, nodes: %s, settings: { %s } }
                    network: { latency: { uniform: 500us..%dms }, regions: { here: %2$s }, links: { %s } }
                    clients:
                      - { name: far, count: 2, %s }
                      - { name: near, %6$s }
                    """.formatted(system, nodes, row.get(1), seed % 2 == 0 ? 2 : 60, links, client);
        }

        @Override
        public String toString() {
            return "%s, %s, %s, %d ms, seed %d"
                    .formatted(row.subList(0, 3), workload, pace, millis, seed);
        }
    }

    static List<Trial> trials() {
        List<Trial> trials = new ArrayList<>();
        for (long seed : Case.seeds()) {
            RandomStream random = RandomStream.root(seed);
            for (List<String> row : Case.rows(PROMISES)) {
                for (String workload : row.get(3).split(" ", -1)) {
                    for (int[] range : DISTANCES) {
                        for (String pace : List.of("rate: 8/s", "think: 50ms")) {
                            long millis = (long) range[0] + random.nextInt(range[1] - range[0] + 1);
                            trials.add(
                                    new Trial(row, workload, pace, millis, random.nextInt(1000)));
                        }
                    }
                }
            }
        }
        return trials;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("trials")
    void noPromiseIsViolated(Trial trial) throws Exception {
        Run run = Case.all(trial.yaml()).get(0).run(trial.seed);

        assertThat(Case.operations(run, "far1", 0, 8)).as(trial.yaml()).anyMatch(Operation::ok);
        for (String promise : trial.row.get(4).split(" ", -1)) {
            Verdict verdict = verdict(promise, run);
            assertThat(verdict.status())
                    .as("%s: %s\n%s", promise, verdict.reason(), trial.yaml())
                    .isEqualTo(Verdict.Status.VALID);
        }
    }

    @Tag("brief")
    @Test
    void theTableHasEveryProfileAndLevel() {
        for (String system : SystemProfile.NAMES) {
            SystemProfile profile = SystemProfile.named(system, SourcePosition.option(system));
            List<String> levels = new ArrayList<>(Tree.keysOf(profile.part("isolation")));
            ConsistencyKeys.KEYS.forEach(kind -> levels.addAll(profile.levels(kind)));
            String rows = Case.rows(PROMISES).stream()
                    .filter(row -> row.get(0).equals(system))
                    .map(row -> row.subList(1, 3))
                    .toList()
                    .toString();
            if (!system.equals(WITHOUT_PROMISES)) {
                assertThat(rows).as(system).contains(levels);
            }
        }
    }
}
