package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Transactions wait and end as on PostgreSQL and InnoDB. A script gives each transaction's start in
 * milliseconds and its statements. An outcome gives the values that it read and C for a commit, or
 * A for an abort. Where the waiters for a row race on a real server, the first one wins here.
 */
class SqlModelsTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        first updater wins      | repeatable read | 10 write x=1, wait 5ms, write y=1; 12 write x=2, write y=2; 99 read x, read y | C; A; 1 1 C
        readers do not wait     | repeatable read | 10 write x=1, wait 9s; 12 read x                       | ?; 10 C
        no limit                | read committed  | 10 write x=1, wait 3s; 50 write x=2                    | C; C
        the scenario's limit    | read committed, lock-timeout: 1s | 10 write x=1, wait 3s; 50 write x=2   | C; A
        increment after a wait  | read committed  | 10 add x=1, wait 9ms; 12 add x=2; 99 read x            | 10 C; 11 C; 13 C
        the holder aborts       | repeatable read | 10 write x=1, wait 9ms, write y=1; 12 write y=2; 14 add x=3 | A; C; 10 C
        snapshot at first query | repeatable read | 10 wait 50ms, read x; 20 write x=2                     | 2 C; C
        a write is a query      | repeatable read | 10 write y=1, wait 50ms, read x; 20 write x=2          | 10 C; C
        no phantom              | repeatable read | 10 read p*, wait 10ms, read p*; 13 write p1=30         | 0 0 C; C
        three in a deadlock     | read committed  | 10 write x=1, wait 9ms, write y=1; 12 write y=2, wait 9ms, write z=2; 14 write z=3, wait 9ms, write x=3 | A; C; C
        the same with snapshots | repeatable read | 10 write x=1, wait 9ms, write y=1; 12 write y=2, wait 9ms, write z=2; 14 write z=3, wait 9ms, write x=3 | A; A; C
        a waiter searches once  | read committed  | 10 write x=1, wait 5ms, write y=1; 12 write y=2, wait 1500ms, write x=2 | C; A
        and for each new holder | read committed  | 10 write x=1, wait 1500ms; 12 write x=2, wait 9ms, write y=2; 14 write y=3, write x=3 | C; C; A
        abort before the commit | serializable    | 10 read x, write y=1; 10 read y, wait 9ms, write x=2, wait 9s | 10 C; A
        """)
    void postgresql(String name, String level, String script, String outcomes) throws Exception {
        assertThat(outcomes(play("postgresql", level, script))).as(name).isEqualTo(outcomes);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a lost update           | repeatable read | 10 read x, wait 5ms, write x=x+1; 11 read x, wait 5ms, write x=x+1; 99 read x | 10 C; 10 C; 11 C
        MariaDB can prevent it  | repeatable read, innodb_snapshot_isolation: on | 10 read x, wait 5ms, write x=x+1; 11 read x, wait 5ms, write x=x+1 | 10 C; A
        so do locks             | serializable    | 10 read x, wait 5ms, write x=x+1; 11 read x, wait 5ms, write x=x+1 | 10 C; A
        writes see the newest   | repeatable read | 10 read x, wait 9ms, read x, add x=1, read x; 12 write x=20 | 10 10 20 21 C; C
        snapshot at first read  | repeatable read | 10 write y=1, wait 50ms, read x; 20 write x=2          | 2 C; C
        the smaller one aborts  | read committed  | 10 write x=1, wait 5ms, write y=1; 12 write y=2, write z=2, wait 5ms, write x=2 | A; C
        not one that only queues | read committed | 10 write x=1, wait 5ms, write y=1; 12 write y=2, wait 5ms, write x=2; 14 write x=3 | C; A; C
        locks count, too        | serializable    | 10 read y, wait 40ms, write x=1; 15 write y=1; 30 read x, read y | 10 C; A; 10 10 C
        """)
    void mysql(String name, String level, String script, String outcomes) throws Exception {
        assertThat(outcomes(play("mysql", level, script))).as(name).isEqualTo(outcomes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        postgresql | read committed                       | A; C | 1000
        postgresql | serializable, deadlock-timeout: 50ms | A; C | 50
        mysql      | repeatable read                      | C; A | 0
        """)
    void aDeadlockLastsUntilItIsLookedFor(String system, String level, String outcomes, long millis)
            throws Exception {
        Run run = play(
                system,
                level,
                "10 write x=1, wait 5ms, write y=1; 12 write y=2, wait 5ms, write x=2");
        assertThat(outcomes(run)).isEqualTo(outcomes);
        assertThat(aborts(run).findFirst().orElseThrow().atNanos())
                .isBetween(SimTime.millis(millis + 17), SimTime.millis(millis + 20));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes: 1", "nodes: 3", "nodes: 3, shards: 1", "nodes: 6, shards: 2"})
    void noLockOutlivesDeadlocksAndFaults(String cluster) throws Exception {
        StringBuilder yaml = new StringBuilder("""
            duration: 5s
            cluster: { protocol: transactions, %s, settings: { isolation: snapshot-isolation, first-updater-wins: true,
              unlimited-lock-waits: true, deadlock-timeout: 30ms, lock-timeout: 100ms } }
            network: { latency: 1ms, loss: 3%% }
            clients: [{ name: c, count: 3, retry: 20ms, timeout: 90ms }, { name: last, retry: 50ms, timeout: 2s }]
            faults: [{ at: 706ms, for: 50ms, crash: n1 }, { at: 1404ms, for: 3s, pause: c2 }]
            script:
              - { at: 3s, client: last, transaction: [add k0=1, add k1=1, add k2=1] }
            """.formatted(cluster));
        for (int i = 0; i < 30; i++) {
            yaml.append(
                    "  - { at: %dms, client: c%d, transaction: [add k%d=1, wait 5ms, add k%d=1] }\n"
                            .formatted(500 + i / 3 * 100, i % 3 + 1, i % 3, (i + 1) % 3));
        }
        for (long seed = 1; seed <= Long.getLong("anachron.seeds", 3); seed++) {
            assertThat(SystemModelsTest.run(yaml.toString(), seed).history().operations())
                    .as("seed %s", seed)
                    .anyMatch(one -> one.client().name().equals("last") && one.ok());
        }
    }

    private static Run play(String system, String level, String script) throws Exception {
        StringBuilder yaml = new StringBuilder("""
            duration: 5s
            cluster: { system: %s, nodes: 1, settings: { initially: 10, isolation: %s } }
            network: { latency: 1ms }
            clients: [{ name: c, count: 3, timeout: 4s }]
            script:
            """.formatted(system, level));
        int client = 0;
        for (String transaction : script.split("; ", -1)) {
            String[] parts = transaction.split(" ", 2);
            yaml.append("  - { at: %sms, client: c%d, transaction: [%s] }\n"
                    .formatted(parts[0], ++client, parts[1]));
        }
        return SystemModelsTest.run(yaml.toString(), 1);
    }

    private static Stream<Noted> aborts(Run run) {
        return run.trace()
                .of(Noted.class)
                .filter(noted -> noted.fact() instanceof Fact.Progress step
                        && step.stage() == Fact.Progress.Stage.ABORTED);
    }

    /** Of the first attempts: a client tries an aborted transaction again. */
    private static String outcomes(Run run) {
        List<NodeId> aborted = aborts(run)
                .map(noted -> ((Fact.Progress) noted.fact()).client())
                .toList();
        return run.history().operations().stream()
                .map(one ->
                        aborted.contains(one.client()) ? "A" : one.ok() ? reads(one) + "C" : "?")
                .collect(Collectors.joining("; "));
    }

    private static String reads(Operation one) {
        return ((Value.Actions) one.value())
                .actions().stream()
                        .filter(action -> !action.kind().writes())
                        .map(action -> action.value().text() + " ")
                        .collect(Collectors.joining());
    }
}
