package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict;
import dev.anachron.client.ReadPolicies;
import dev.anachron.engine.Run;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.protocol.Protocols;
import dev.anachron.spi.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each setting that cures something is off and on in its plainest scenario, at several distances
 * and sizes.
 */
@Tag("long")
class EveryRemedyHelpsTest {
    /**
     * The columns: a scenario of {@code remedies.yaml}; what is set without the remedy; what is set
     * with it; a measure or promise; its bound without the remedy, and with it. A bare key is a
     * setting of the cluster. Times are in milliseconds, and d is the delay between two nodes.
     */
    private static final String REMEDIES = """
            # Raft: the dissertation, sections 4.2.3, 6.2, 6.4, 9.6 and 10.2
            old-leader       | reads=local | reads=read-index         | stale-reads | > 0 | = 0
            old-leader       | reads=local | reads=lease              | stale-reads | > 0 | = 0
            old-leader       | reads=local | reads=log                | stale-reads | > 0 | = 0
            old-leader       | reads=local | check-quorum=true        | staleness.max | > 1500 | < 600
            old-leader       | reads=local | check-quorum=true; check-quorum-every=shortest | staleness.max | > 1500 | < 300
            old-leader       | reads=local | check-quorum=true; step-down-after=200ms       | staleness.max | > 1500 | < 200
            slow-clock       |             | clock-drift-bound=75%    | stale-reads | > 0 | = 0
            clock-set-back   | lease-clock=wall | lease-clock=monotonic | stale-reads | > 0 | = 0
            old-leader       | reads=lease; lease=5s | lease=0ms      | stale-reads | > 0 | = 0
            healthy-raft     |             | reads=lease              | latency.read.p50 | > 2d | < 3
            follower-returns |             | pre-vote=true            | elections | > 1 | = 1
            deaf-leader      |             | check-quorum=true        | unavailable-for | > 4000 | < 3000
            paused-leader    |             | election-timeout=1s..2s  | elections | > 1 | = 1
            slow-leader-disk |             | separate-heartbeats=true | elections | > 1 | = 1
            follower-reads   | heartbeat=140ms | tell-commit=true     | staleness.max | > 20 + 1d | < 2 + 1d
            follower-reads   | heartbeat=140ms | heartbeat=10ms       | staleness.max | > 20 + 1d | < 12 + 1d
            follower-reads   | heartbeat=140ms; separate-heartbeats=true | commit-timeout=10ms | staleness.max | > 20 + 1d | < 12 + 1d
            all-restart      |             | read-after-contact=true  | stale-reads | > 0 | = 0
            all-restart      | clients.r.consistency=session | read-after-contact=true | stale-reads | > 0 | = 0
            all-restart      | clients.r.consistency=leader  | read-after-contact=true | stale-reads | > 0 | = 0
            cut-off-follower |             | clients.r.consistency=bounded; max-staleness=500ms | staleness.max | > 1500 | < 500
            own-writes       |             | clients.c.consistency=session | read-your-writes | violated | holds
            own-writes       |             | clients.c.guarantee=read-your-writes | read-your-writes | violated | holds
            fast-writes      |             | clients.w.consistency.writes=strong | lost-writes | > 0 | = 0
            fast-own-writes  |             | read-uncommitted=true    | read-your-writes | violated | holds
            busy-far-raft    | entries-per-message=1 | pipelining=true | latency.write.p50 | > 1000 | < 130
            busy-far-raft    | entries-per-message=1 | entries-per-message=64 | latency.write.p50 | > 1000 | < 130
            far-leader       |             | preferred=2              | latency.read.p50 | > 100 | < 3
            slow-election    |             | preferred-starts=true    | unavailable-for | > 1000 | < 10 + 8d
            busy-disk        | cluster.protocol=raft | group-commit=true | latency.write.p50 | > 1000 | < 120 + 2d
            reads-and-disk   | cluster.protocol=raft | parallel-flush=true | latency.read.max | > 30 | < 3

            # Quorums: Gifford (1979), ABD (1995) and Dynamo, sections 4.4 to 4.7
            lagging-replica  | read-quorum=1; write-quorum=1 | read-quorum=$n  | stale-reads | > 0 | = 0
            lagging-replica  | read-quorum=1; write-quorum=1 | write-quorum=$n | stale-reads | > 0 | = 0
            replica-returns  |             | hints=true               | stale-reads | > 0 | = 0
            replica-returns  |             | anti-entropy=200ms       | stale-reads | > 0 | = 0
            replica-returns  | hints=true; handoff=30s | handoff=1s   | stale-reads | > 0 | = 0
            replica-returns  | hints=true; hint-expiry=500ms | hint-expiry=0ms | stale-reads | > 0 | = 0
            replica-returns  | hints=true; hint-window=200ms | hint-window=0ms | stale-reads | > 0 | = 0
            read-before      |             | read-repair=async        | stale-reads | > 0 | = 0
            read-before      |             | read-repair=blocking     | stale-reads | > 0 | = 0
            read-before      | write-quorum=1 | read-repair=blocking  | stale-reads | > 0 | = 0
            split-ring       |             | sloppy=true              | requests.timed-out | > 0 | = 0
            split-ring       | writes-to=first; reads-from=first | sloppy=true | requests.timed-out | > 0 | = 0
            far-ring         | replica-timeout=20ms | replica-timeout=1s | stale-reads | > 0 | = 0
            one-replica-down | replicas=1  | replicas=3               | requests.timed-out | > 0 | = 0
            one-replica-down | replicas=3; writes-to=first; reads-from=first | writes-to=all; reads-from=all | requests.timed-out | > 0 | = 0
            wrong-clock      |             | order=read-first         | linearizable | violated | holds
            wrong-clock      |             | commit-wait=true         | linearizable | violated | holds
            split-cart       |             | versions=dotted          | lost-items | > 0 | = 0
            split-cart       |             | versions=vector-clock    | lost-items | > 0 | = 0
            split-cart       |             | updates=merge            | lost-items | > 0 | = 0
            missed-delete    | deletes=forget | deletes=tombstone     | stale-reads | > 0 | = 0
            missed-delete    | tombstone-expiry=500ms | tombstone-expiry=0ms | stale-reads | > 0 | = 0
            growing-ring     | ring-change=at-once | ring-change=in-steps | stale-reads | > 0 | = 0
            busy-disk        | cluster.protocol=quorum | group-commit=true | latency.write.p50 | > 1000 | < 120 + 2d
            reads-and-disk   | cluster.protocol=quorum | parallel-flush=true | latency.read.max | > 30 | < 3

            # Primary-backup: Budhiraja and others (1993), and the manuals of MySQL, PostgreSQL, Redis and Kafka
            primary-cut-off  |             | replication=semi-sync; acks=2 | lost-writes | > 0 | = 0
            primary-cut-off  |             | replication=sync         | lost-writes | > 0 | = 0
            backup-reads     | replication=sync; replay-after=100ms | backups-acknowledge=applied | stale-reads | > 0 | = 0
            backup-reads     | replay-after=100ms | replication=sync; replay-after=0ms | stale-reads | > 0 | = 0
            backup-reads     | heartbeat=200ms | replication=sync     | staleness.max | < 2 + 1d | < 2 + 1d
            backup-reads     | heartbeat=200ms | replication=semi-sync | staleness.max | < 2 + 1d | < 2 + 1d
            backup-down      | replication=sync | replication=semi-sync | unavailable-for | > 3000 | = 0
            backup-down      | replication=sync | degrade-after=300ms | unavailable-for | > 3000 | < 1000
            primary-down     | failover=none | failover=majority      | unavailable-for | > 5000 | < 1000 + 6d
            primary-down     | failover-after=3s | failover-after=500ms | unavailable-for | > 2500 | < 1500 + 6d
            # A new primary waits for every backup, the old primary included.
            primary-down     | replication=sync | replication=semi-sync | unavailable-for | > 5000 | < 1000 + 8d
            watched-crash    | failover-after=20s | failover-after=1s | unavailable-for | > 5000 | < 1500 + 6d
            watched-crash    | failover-after=20s | failover-after=1s; count-from-ping=true | unavailable-for | > 5000 | < 1500 + 6d
            watched-crash    | failover-after=20s | failover-after=1s; promotes=in-sync | unavailable-for | > 5000 | < 1500 + 6d
            watched-laggard  | promotes=first | promotes=furthest-log | lost-writes | > 0 | = 0
            watched-laggard  | promotes=first | promotes=in-sync      | lost-writes | > 0 | = 0
            watched-laggard  | promotes=first | promotes=eligible     | lost-writes | > 0 | = 0
            blind-watchers   |             | ask-replicas=true        | elections | > 1 | = 1
            old-primary      | fencing=told | fencing=lease           | stale-reads | > 0 | = 0
            old-primary      | fencing=none | fencing=told            | staleness.max | > 3500 | < 2100 + 2d
            mute-primary     | fencing=told | fencing=lease           | stale-reads | > 0 | = 0
            mute-primary     | fencing=told; faults.1.for=1s; tell-after=3s | tell-after=0ms | staleness.max | > 2000 | < 1000
            lonely-primary   |             | max-lag=200ms            | lost-writes | > 25 | < 6
            lonely-primary   | max-staleness=200ms | throttle=true     | lost-writes | > 25 | < 6
            client-abroad    | cluster={ protocol: primary-backup, nodes: $n, settings: { replication: sync, failover: none } }; clients.c.consistency=strong | local-reads=true | latency.read.p50 | > 100 | < 3
            busy-disk        | cluster.protocol=primary-backup | group-commit=true | latency.write.p50 | > 1000 | < 120 + 2d
            reads-and-disk   | cluster.protocol=primary-backup | parallel-flush=true | latency.read.max | > 30 | < 3

            # Routing: Terry and others (1994), and Kleppmann (2017), chapter 5
            own-writes       |             | clients.c.routing=leader | read-your-writes | violated | holds
            own-writes       |             | clients.c.routing=sticky-after-write | read-your-writes | violated | holds
            client-abroad    |             | clients.c.routing=leader | read-your-writes | violated | holds
            client-abroad    |             | clients.c.routing=sticky-after-write | read-your-writes | violated | holds
            client-abroad    | cluster={ protocol: raft, nodes: $n, settings: { preferred-starts: true } }; clients.c.routing=replicas | clients.c.routing=leader | read-your-writes | violated | holds
            lagging-backup   | clients.r.routing=roaming | clients.r.routing=sticky | monotonic-reads | violated | holds
            lagging-backup   | clients.r.routing=roaming | clients.r.guarantee=monotonic-reads | monotonic-reads | violated | holds
            client-abroad    | clients.c.routing=leader | clients.c.routing=nearest | latency.read.p50 | > 100 | < 3
            first-node-down  | clients.r.routing=sticky | clients.r.routing=in-order | unavailable-for | > 3000 | = 0
            first-node-down  | clients.r.routing=sticky | clients.r.routing=leader-first | unavailable-for | > 3000 | = 0
            busy-readers     | clients.r.routing=sticky | clients.r.routing=spread   | latency.read.p50 | > 500 | < 50
            busy-readers     | clients.r.routing=sticky | clients.r.routing=in-turn  | latency.read.p50 | > 500 | < 50
            busy-readers     | clients.r.routing=sticky | clients.r.routing=replicas | latency.read.p50 | > 500 | < 50
            # The profiles, by their manuals. Clients set nothing but their level.
            system-splits    | cluster.system=riak; down-after=100ms; sloppy=false | sloppy=true | ok-fraction | < 1 | = 1
            system-splits    | cluster.system=cassandra; clients.c.consistency=ALL | clients.c.consistency=ONE | requests.timed-out | > 0 | = 0
            system-loses-standbys | synchronous_commit=on | synchronous_commit=local | requests.timed-out | > 0 | = 0
            system-lags      | cluster.system=riak; clients.w.consistency=one; clients.r.consistency=one | clients.r.consistency=quorum; clients.w.consistency=quorum | stale-reads | > 0 | = 0
            system-lags      | cluster.system=cassandra | clients.r.consistency=QUORUM; clients.w.consistency=QUORUM | stale-reads | > 0 | = 0
            system-lags      | cluster.system=couchdb; cluster.nodes=3; clients.r.consistency=r=1 | clients.r.consistency=quorum | stale-reads | > 0 | = 0
            system-lags      | cluster.system=etcd; clients.r.consistency=serializable | clients.r.consistency=linearizable | stale-reads | > 0 | = 0
            system-lags      | cluster.system=consul; clients.r.consistency=stale | clients.r.consistency=consistent | stale-reads | > 0 | = 0
            system-lags      | cluster.system=cockroachdb; clients.r.consistency=bounded-staleness | clients.r.consistency=strong | stale-reads | > 0 | = 0
            system-lags      | cluster.system=spanner; clients.r.consistency=bounded-staleness | clients.r.consistency=strong | stale-reads | > 0 | = 0
            system-lags      | cluster.system=cosmos-db; clients.r.consistency=Eventual | clients.r.consistency=Strong; clients.w.consistency=Strong | stale-reads | > 0 | = 0
            system-lags      | cluster.system=dynamodb | clients.r.consistency=strong | stale-reads | > 0 | = 0
            system-lags      | cluster.system=mongodb; clients.r.consistency=nearest | clients.r.consistency=linearizable | stale-reads | > 0 | = 0
            system-lags      | cluster.system=zookeeper | clients.r.consistency=sync-read | stale-reads | > 0 | = 0
            system-lags      | cluster.system=hbase; read-replicas=4; faults.1.delay={ from: n1, to: [n2, r], by: 150ms }; clients.r.consistency=TIMELINE | clients.r.consistency=STRONG | stale-reads | > 0 | = 0
            system-lags      | cluster.system=mysql; clients.r.consistency=replica | clients.r.consistency=source | stale-reads | > 0 | = 0
            system-lags      | cluster.system=postgresql; clients.r.consistency=standby | clients.r.consistency=primary | stale-reads | > 0 | = 0
            system-lags      | cluster.system=redis; cluster.nodes=$w; clients.r.consistency=replica | clients.r.consistency=master | stale-reads | > 0 | = 0
            system-lags      | cluster.system=lab-store; faults.1.delay.by=1200ms | clients.r.consistency=strong; read-quorum=$n; repairs=[newest-answer] | stale-reads | > 0 | = 0
            """;

    /** Settings that are no remedy, or whose scenario is not plain. */
    private static final String OTHER_SETTINGS = """
            members learners witnesses arbiters leaseholder stores replicas-per-region watchers | They describe the cluster.
            joining joining-at ring-delay                 | They describe how the cluster grows.
            late-commits execute-at-once closed-lag failover-wait separate-read backup-ahead deduplicate request-timeout | They imitate a real system.
            down-after hints-expire-with-tombstones       | They imitate Cassandra, whose test shows them.
            outside-log read-replicas                     | They imitate HBase, whose test shows them.
            recovers-alone reconnect-every ship-every retry-failover-after tilt-for | SqlAndRedisTest shows them.
            lagging-reads lagging-by notice-crashes       | CosmosDbTest shows them.
            context-from max-siblings best-effort         | RiakAndCouchDbTest shows them.
            snapshot-every read-batch session-wait membership-change | They save memory, work or steps, and cure no failure.
            forward vote-at-once strict-reconfig-check    | ForwardedRequestsTest and EtcdMembersTest show them.
            bugs ties read-rule serial-reads lease-check  | Their defaults are right, and the catalogue shows each mistake.
            """;

    private static final List<Integer> DELAYS_MILLIS = List.of(1, 30, 60);
    private static final List<Integer> NODES = List.of(3, 5);
    private static final List<String> TYPES = List.of("register", "counter", "cart");

    record Trial(
            List<String> row, String scenario, int delayMillis, int nodes, String type, long seed) {
        Dossier run(String sets) throws Exception {
            String[] all = Stream.of(filled(sets).split(";"))
                    .map(String::strip)
                    .filter(set -> !set.isEmpty())
                    .map(set -> set.matches("(cluster|clients|faults)\\b.*")
                            ? set
                            : "cluster.settings." + set)
                    .toArray(String[]::new);
            Run run = Case.all(filled(scenario), all).get(0).run(seed);
            return new Dossier(run.history(), run.trace());
        }

        private String filled(String text) {
            return text.replace("$d", delayMillis + "ms")
                    .replace("$n", "" + nodes)
                    .replace("$w", "" + (nodes + 3))
                    .replace("$r", "" + 2 * nodes)
                    .replace("$type", type);
        }

        void expect(Dossier run, String bound, String when) {
            String name = row.get(3);
            if (bound.equals("holds") || bound.equals("violated")) {
                Verdict verdict = Checkers.GENERAL.stream()
                        .filter(checker -> checker.promise().key().equals(name))
                        .findFirst()
                        .orElseThrow()
                        .check(run);
                assertThat(verdict.status())
                        .as("%s: %s", when, verdict.reason())
                        .isEqualTo(
                                bound.equals("holds")
                                        ? Verdict.Status.VALID
                                        : Verdict.Status.INVALID);
                return;
            }
            double limit = Stream.of(bound.substring(1).split("\\+"))
                    .map(String::strip)
                    .mapToDouble(term -> term.endsWith("d")
                            ? Double.parseDouble(term.substring(0, term.length() - 1)) * delayMillis
                            : Double.parseDouble(term))
                    .sum();
            double value = Measures.named(name).orElseThrow().measure(run);
            assertThat(
                            Double.isNaN(value)
                                    ? '?'
                                    : "<=>".charAt(1 + (int) Math.signum(value - limit)))
                    .as("%s, %s is %s; expected %s", when, name, value, bound)
                    .isEqualTo(bound.charAt(0));
        }

        @Override
        public String toString() {
            return "%s with %s, %d ms, %d nodes, %s, seed %d"
                    .formatted(row.get(0), row.get(2), delayMillis, nodes, type, seed);
        }
    }

    static List<Trial> trials() throws IOException {
        List<String> scenarios =
                List.of(Files.readString(Case.FOLDER.resolve("remedies.yaml")).split("(?m)^---\n"));
        List<Trial> trials = new ArrayList<>();
        for (List<String> row : Case.rows(REMEDIES)) {
            String scenario = scenarios.stream()
                    .filter(one -> one.startsWith("name: " + row.get(0) + "\n"))
                    .findFirst()
                    .orElseThrow();
            for (int delay : scenario.contains("$d") ? DELAYS_MILLIS : List.of(0)) {
                for (int nodes : NODES) {
                    for (String type : scenario.contains("$type") ? TYPES : List.of("register")) {
                        Case.seeds()
                                .forEach(seed -> trials.add(
                                        new Trial(row, scenario, delay, nodes, type, seed)));
                    }
                }
            }
        }

        return Sample.unlessExhaustive(trials, 11);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("trials")
    void theRemedyCuresTheFailure(Trial trial) throws Exception {
        List<String> row = trial.row;
        trial.expect(trial.run(row.get(1)), row.get(4), "without the remedy");
        Dossier cured = trial.run(row.get(1) + ";" + row.get(2));
        trial.expect(cured, row.get(5), "with the remedy");
        assertThat(cured.history().operations()).anyMatch(one -> one.ok());
    }

    @Test
    void theTablesHaveEverySettingProfileAndRouting() {
        List<String> others = Case.rows(OTHER_SETTINGS).stream()
                .flatMap(row -> Stream.of(row.get(0).split(" ")))
                .toList();
        Protocols.ALL.stream()
                .filter(protocol ->
                        List.of("raft", "quorum", "primary-backup").contains(protocol.name()))
                .flatMap(protocol -> protocol.settings().stream().map(Setting::name))
                .filter(name -> !others.contains(name))
                .forEach(name ->
                        assertThat(REMEDIES.contains(" " + name + "=")).as(name).isTrue());
        SystemProfile.NAMES.forEach(
                system -> assertThat(REMEDIES).contains("cluster.system=" + system));
        ReadPolicies.ALL.forEach(
                policy -> assertThat(REMEDIES).contains("routing=" + policy.name() + " "));
    }
}
