package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.protocol.Protocols;
import dev.anachron.trace.ClusterTimeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Before a fault and again after it, a store answers every request and keeps its leader, and its
 * weak reads are no older than its delays and intervals allow. In between, no read falls behind the
 * state at the start of the fault.
 */
@Tag("long")
class EveryStoreRecoversTest {
    /**
     * The columns after the cluster: its weak level ("-" for none, "bank" for transactions); the
     * interval after which a healthy replica shows a write at the latest; its longest timeout or
     * interval of repair; its exceptions. Times are in milliseconds, and come from the defaults of
     * the protocol or from the manuals that the profile cites. Times of minutes are shortened.
     */
    private static final String STORES = """
            protocol: raft, nodes: 3                    | eventual    | 50  | 300   | RESTARTS_EMPTY
            protocol: raft, nodes: 5, settings: { read-after-contact: true, tell-commit: true, pre-vote: true } | eventual | 0 | 300 |
            protocol: paxos, nodes: 3                   | eventual    | 50  | 300   | RESTARTS_EMPTY
            protocol: zab, nodes: 3                     | session     | 0   | 300   |
            protocol: pbft, nodes: 4, settings: { timeout: 1s } | -   | 0   | 2000  |
            protocol: primary-backup, nodes: 3          | eventual    | 0   | 450   | ROLLS_BACK
            protocol: primary-backup, nodes: 3, settings: { replication: semi-sync } | eventual | 0 | 450 |
            protocol: primary-backup, nodes: 3, settings: { replication: sync }      | eventual | 0 | 450 |
            protocol: primary-backup, nodes: 6, settings: { failover: watchers, watchers: 3, failover-after: 1s, fencing: lease } | eventual | 0 | 1000 | ROLLS_BACK
            protocol: quorum, nodes: 3                  | one         | 0   | 100   | NO_LEADER NO_REPAIR
            protocol: quorum, nodes: 3, settings: { anti-entropy: 500ms } | one | 0 | 2000 | NO_LEADER
            protocol: gossip, nodes: 3                  | eventual    | 900 | 1000  | NO_LEADER
            protocol: multi-primary, nodes: 3           | eventual    | 0   | 200   | NO_LEADER
            protocol: cache, nodes: 3                   | eventual    | 5000 | 5000 | NO_LEADER
            protocol: transactions, nodes: 3            | bank        | 0   | 1000  | NO_LEADER
            protocol: transactions, nodes: 3, shards: 1 | bank        | 0   | 1000  |
            system: cassandra, nodes: 3                 | ONE         | 0   | 10000 | NO_LEADER HINTS_ONLY
            system: couchdb, nodes: 3                   | r=1         | 0   | 2000  | NO_LEADER ROLLS_BACK
            system: riak, nodes: 3, settings: { down-after: 5s, anti-entropy: 15s } | one         | 0   | 15000 | NO_LEADER
            system: riak, nodes: 5, settings: { down-after: 5s, anti-entropy: 15s } | quorum | 0 | 15000 | NO_LEADER STAND_INS
            system: cockroachdb, nodes: 3               | bounded-staleness | 10000 | 6000 |
            system: consul, nodes: 3                    | stale       | 100 | 10000 |
            system: cosmos-db, nodes: 3, settings: { failover-after: 1s } | Eventual | 10  | 2000  | ROLLS_BACK
            system: cosmos-db, nodes: 3, settings: { failover-after: 1s } | Session  | 10  | 2000  | ROLLS_BACK
            # A woken node would pass on its copy of a write that was repeated long ago.
            system: dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG, election-timeout: 2s..2500ms, deduplicate: true } | eventual    | 50  | 2500  |
            system: etcd, nodes: 3                      | serializable | 0  | 2000  |
            system: mongodb, nodes: 3                   | nearest     | 0   | 11500 |
            system: spanner, nodes: 3                   | bounded-staleness | 15000 | 12000 |
            system: zookeeper, nodes: 3                 | read        | 0   | 10000 |
            system: hbase, nodes: 3, settings: { REGION_REPLICATION: 3 } | TIMELINE    | 0   | 95000 |
            system: mysql, nodes: 3                     | replica     | 0   | 60000 |
            system: postgresql, nodes: 3                | standby     | 0   | 5000  |
            system: redis, nodes: 6, settings: { appendonly: yes } | replica     | 0   | 31000 | ROLLS_BACK
            system: cockroachdb, nodes: 3, settings: { isolation: SERIALIZABLE } | bank | 0 | 6000 |
            system: mongodb, nodes: 3, settings: { isolation: snapshot }         | bank | 0 | 11500 |
            system: spanner, nodes: 3, settings: { isolation: serializable }     | bank | 0 | 12000 |
            """;

    private static final Map<String, String> NOT_IN_THE_TABLE = Map.of(
            "clocks", "It keeps no data.",
            "generals", "It decides once.",
            "lock", "It has no replicas.",
            "lab-store", "It has deliberate bugs.");

    enum Excuse {
        /** Any node coordinates, so faults strike fixed nodes. */
        NO_LEADER,
        /**
         * As in the papers, the commit index is not saved. A restarted node has applied nothing
         * until it hears a leader.
         */
        RESTARTS_EMPTY,
        /**
         * A failover or a merge may discard acknowledged writes. Reads are fresh again after the
         * next write.
         */
        ROLLS_BACK,
        /** A replica that missed a write is mended by the next write only. */
        NO_REPAIR,
        /**
         * A coordinator that crashes keeps no hint, so a replica that is down with it misses its
         * last write.
         */
        HINTS_ONLY,
        /** During a fault, a quorum may consist of nodes that never had the object. */
        STAND_INS
    }

    enum Network {
        NEAR("latency: 1ms", 1),
        JITTERY("latency: { uniform: 1ms..20ms }", 20),
        THREE_REGIONS(
                "regions: { us: [n1, w, later, s, r1%s], eu: [n2, r2%s], asia: [n3, r3%s] },"
                        + " between: { us-eu: 40ms, us-asia: 70ms, eu-asia: 90ms }",
                90);

        private final String yaml;
        private final long longestDelayMillis;

        Network(String yaml, long longestDelayMillis) {
            this.yaml = yaml;
            this.longestDelayMillis = longestDelayMillis;
        }
    }

    private static final List<String> FAULTS = List.of(
            "crash: leader",
            "crash: follower",
            "crash: all",
            "partition: [[leader], [others]]",
            "partition: [[follower], [others]]",
            "pause: leader",
            "pause: follower");

    /** Enough for a first election that takes several rounds. */
    private static final long START_MILLIS = 4000;

    private static final long CALM_MILLIS = 4000;

    /** For handlers and flushes. */
    private static final long WORK_MILLIS = 5;

    record Trial(List<String> row, Network network, String fault, long seed) {
        boolean has(Excuse excuse) {
            return List.of(row.get(4).split(" ")).contains(excuse.name());
        }

        long faultMillis() {
            return START_MILLIS + CALM_MILLIS;
        }

        /** Long enough for a failover. */
        long healedMillis() {
            return faultMillis() + 1000 + 3 * Long.parseLong(row.get(3)) / 2;
        }

        /** Allows for two split votes. */
        long recoveredMillis() {
            return healedMillis() + 3000 + 3 * Long.parseLong(row.get(3));
        }

        /** The news of a commit crosses one link. */
        long oldestMillis() {
            return Long.parseLong(row.get(2)) + network.longestDelayMillis + WORK_MILLIS;
        }

        String yaml() {
            boolean many = !row.get(0).contains("nodes: 3");
            return """
                    duration: %dms
                    cluster: { %s }
                    network: { %s }
                    faults: [{ at: %dms, for: %dms, %s }]
                    clients:
                    %s""".formatted(
                            recoveredMillis() + CALM_MILLIS,
                            row.get(0),
                            network.yaml.formatted(
                                    many ? ", n4" : "",
                                    row.get(0).matches(".*nodes: [56].*") ? ", n5" : "",
                                    row.get(0).contains("nodes: 6") ? ", n6" : ""),
                            faultMillis(),
                            healedMillis() - faultMillis(),
                            has(Excuse.NO_LEADER)
                                    ? fault.replace("leader", "n1").replace("follower", "n3")
                                    : fault,
                            row.get(1).equals("bank") ? bankClients() : registerClients());
        }

        private static String bankClients() {
            return """
                      - { name: s, workload: bank, rate: 2/s, timeout: 5s }
                      - { name: r, count: 3 }
                      - { name: w }
                      - { name: later }
                    """;
        }

        /**
         * No client writes during the recovery and just after it, so the replicas have to catch up
         * by themselves.
         */
        private String registerClients() {
            boolean needsAWrite = has(Excuse.ROLLS_BACK)
                    || has(Excuse.NO_REPAIR)
                    || (has(Excuse.HINTS_ONLY) && fault.equals("crash: all"));
            String writes = "workload: { register: { reads: 0%, values: counted } }, think: 400ms";
            String reads = "workload: { register: { reads: 100% } }, rate: 8/s";
            String weak = row.get(1).equals("-")
                    ? ""
                    : ", sees: round-robin, consistency: { reads: '" + row.get(1) + "' }, " + reads;
            return """
                      - { name: w, %s, until: %dms }
                      - { name: later, %1$s, from: %dms }
                      - { name: s, %s }
                      - { name: r, count: 3%s }
                    """.formatted(
                            writes,
                            healedMillis(),
                            recoveredMillis() + (needsAWrite ? -1500 : CALM_MILLIS / 2),
                            reads,
                            weak);
        }

        @Override
        public String toString() {
            return "%s at %s, %s, %s, seed %d"
                    .formatted(row.get(0), row.get(1), network, fault, seed);
        }
    }

    static List<Trial> trials() {
        List<Trial> trials = new ArrayList<>();
        for (List<String> row : Case.rows(STORES)) {
            for (Network network : Network.values()) {
                for (String fault : FAULTS) {
                    Case.seeds().forEach(seed -> trials.add(new Trial(row, network, fault, seed)));
                }
            }
        }
        return Sample.unlessExhaustive(trials, 11);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("trials")
    void theStoreIsHealthyBeforeAFaultAndAfterIt(Trial trial) throws Exception {
        Run run = Case.all(trial.yaml()).get(0).run(trial.seed);
        ClusterTimeline timeline = new ClusterTimeline(run.trace());
        List<Operation> all = run.history().operations();
        List<Operation> writes = all.stream()
                .filter(one -> one.command() instanceof Command.Write)
                .toList();

        // A request in the last second before the fault or the end may not finish.
        for (long from : List.of(START_MILLIS, trial.recoveredMillis())) {
            List<Operation> calm = between(all, from, from + CALM_MILLIS - 1500);
            assertThat(calm).as("requests from %d ms", from).isNotEmpty().allMatch(Operation::ok);
            assertThat(timeline.elections())
                    .as("new leaders from %d ms", from)
                    .noneMatch(led -> led.fromNanos() >= SimTime.millis(from)
                            && led.fromNanos() < SimTime.millis(from + CALM_MILLIS));
            for (Operation read : calm) {
                assertThat(overwrittenNanos(read, writes))
                        .as(read::text)
                        .isGreaterThanOrEqualTo(
                                read.invokedNanos() - SimTime.millis(trial.oldestMillis()));
            }
        }
        if (!trial.has(Excuse.RESTARTS_EMPTY) && !trial.has(Excuse.STAND_INS)) {
            for (Operation read : between(all, trial.faultMillis(), trial.recoveredMillis())) {
                assertThat(overwrittenNanos(read, writes))
                        .as(read::text)
                        .isGreaterThanOrEqualTo(
                                SimTime.millis(trial.faultMillis() - trial.oldestMillis()));
            }
        }
    }

    @Test
    void theTableHasEveryProtocolAndProfile() {
        Stream.concat(
                        Protocols.ALL.stream().map(protocol -> "protocol: " + protocol.name()),
                        SystemProfile.NAMES.stream().map(name -> "system: " + name))
                .filter(store ->
                        !NOT_IN_THE_TABLE.containsKey(store.substring(store.indexOf(' ') + 1)))
                .forEach(store -> assertThat(STORES).contains(store + ","));
    }

    private static List<Operation> between(List<Operation> all, long fromMillis, long untilMillis) {
        return all.stream()
                .filter(one -> one.invokedNanos() >= SimTime.millis(fromMillis)
                        && one.invokedNanos() < SimTime.millis(untilMillis))
                .toList();
    }

    /**
     * When a later write than the one that a read returned was first acknowledged. A write without
     * an answer may apply at any time.
     */
    private static long overwrittenNanos(Operation read, List<Operation> writes) {
        if (!read.ok() || !(read.command() instanceof Command.Read)) {
            return SimTime.NEVER;
        }
        long seen = number(read.value());
        long first = SimTime.NEVER;
        for (Operation write : writes) {
            long written = number(((Command.Write) write.command()).value());
            if (written == seen && !write.ok()) {
                return SimTime.NEVER;
            } else if (written > seen && write.ok()) {
                first = Math.min(first, write.returnedNanos());
            }
        }
        return first;
    }

    private static long number(Value value) {
        if (value instanceof Value.Siblings siblings) {
            return siblings.values().stream()
                    .mapToLong(EveryStoreRecoversTest::number)
                    .max()
                    .orElse(0);
        }
        return value instanceof Value.Int whole ? whole.number() : 0;
    }
}
