package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A setting has an effect, or gets a notice or a refusal. In the tables a semicolon ends a line.
 */
class UnusedSettingsTest {
    private static final String VERSIONS =
            "cluster: { protocol: raft, nodes: 3, versions: { new: { settings: { pre-vote: true } } } };";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            cluster: { protocol: raft, nodes: 3, settings: { lease: 1s } }                      | 3:50: notice: 'lease' has no effect: it needs 'reads: lease'
            cluster: { protocol: primary-backup, nodes: 3, settings: { acks: 2 } }              | it needs 'replication: semi-sync'
            cluster: { protocol: transactions, nodes: 3, settings: { heartbeat: 9ms } }         | it needs 'shards'
            cluster: { protocol: primary-backup, nodes: 3, settings: { failover: none, failover-after: 1s } } | 'failover-after' has no effect: it needs a 'failover' other than 'none'
            cluster: { protocol: primary-backup, nodes: 3, settings: { failover: none, fencing: none } } | 'fencing' has no effect
            cluster: { protocol: primary-backup, nodes: 3, settings: { bugs: ack-half } }       | 'ack-half' has no effect: it needs 'replication: sync'
            cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 3 } };clients: [{ name: c, workload: register, consistency: one }]  | at level 'strong'
            cluster: { protocol: quorum, nodes: 3, settings: { write-quorum: 3 } };clients: [{ name: c, workload: register, consistency: { reads: one, writes: one } }] | at level 'strong'
            cluster: { protocol: quorum, nodes: 3, settings: { serial-reads: ask-only } }       | at level 'serial' or with a condition
            cluster: { protocol: quorum, nodes: 3, settings: { anti-entropy: 9s } }             | an interval shorter than the run
            cluster: { protocol: quorum, nodes: 4, settings: { replicas: 2, joining: 1, joining-at: 9s } } | the nodes never join
            cluster: { protocol: raft, nodes: 3, settings: { max-staleness: 1s } }              | at level 'bounded'
            cluster: { protocol: raft, nodes: 3, settings: { bugs: [forget-vote, install-old-snapshot] } } | 3:70: notice: 'install-old-snapshot' has no effect: it needs 'snapshot-every' above 0
            cluster: { protocol: transactions, nodes: 1, settings: { bugs: [no-first-committer-wins] } } | it needs 'isolation: snapshot-isolation' or
            cluster: { protocol: transactions, nodes: 1, settings: { bugs: [forget-vote] } }    | it needs more than one node
            cluster: { protocol: raft, nodes: 3, disk: { write: 5ms, sync: 1s } }               | 'write' has no effect: it needs 'sync: always'
            cluster: { protocol: lab-store, nodes: 3, disk: { sync: 1s } }                      | saves nothing
            cluster: { protocol: raft, nodes: 3, versions: { new: {} } }                        | 'new' has no effect: no node has this version
            cluster: { protocol: raft, nodes: 3, versions: { new: { nodes: n1, settings: { lease: 1s } } } } | 'lease' has no effect
            cluster: { protocol: raft, nodes: 3 };clients: [{ name: c, timeout: 1s }]           | c has neither a workload nor a step
            cluster: { protocol: raft, nodes: 3 };clients: [{ name: c, workload: { register: { skew: 1 } } }] | it needs 'keys' above 1
            cluster: { protocol: quorum, nodes: 3 };clients: [{ name: c, workload: register, backoff: 1s }]   | it needs a 'retry'
            cluster: { protocol: zab, nodes: 3, settings: { session-timeout: 1s } };clients: [{ name: c, workload: election, routing: roaming }] | a client with a session
            cluster: { protocol: raft, nodes: 3 };faults: [none, { at: 3s, for: 2s, crash: n1 }] | 'for' has no effect: the run ends 1s after
            cluster: { protocol: raft, nodes: 3 };faults: [{ at: 3s, every: 2s, crash: one }]   | 'every' has no effect
            cluster: { protocol: raft, nodes: 3 };faults: [{ at: 1s, rolling-restart: { on: [followers, leader] } }] | 1 of 3 nodes is not restarted
            """)
    void aKeyWithoutEffectGetsANotice(String lines, String notice) throws Exception {
        assertThat(load(lines).notices()).singleElement().asString().contains(notice);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``        | every: 5s           | the upgrade does not fit into the run, which ends at 4s: n2 and n3 are not restarted
            for: 1s,  | every: 600ms        | the upgrade does not fit into the fault, which ends at 2s: n3 is not restarted
            ``        | every: 1450ms       | n3 is not restarted
            ``        | every: 1s, back: 9s | the way back does not fit into the run
            ``        | every: 1s           |
            """)
    void anUpgradeSaysWhichNodesItDoesNotReach(String lasts, String pace, @Nullable String notice)
            throws Exception {
        Loaded loaded = load(VERSIONS + "faults: [{ at: 1s, " + lasts
                + " upgrade: { on: all, version: new, down: 200ms, " + pace + " } }]");
        if (notice == null) {
            assertThat(loaded.notices()).isEmpty();
        } else {
            assertThat(loaded.notices()).singleElement().asString().contains(notice);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "primary-backup, nodes: 3, settings: { failover: none, fencing: lease, failover-after: 1s } }",
                "primary-backup, nodes: 3, settings: { failover: none, fencing: none } };faults: [{ at: 1s, transfer: n2 }]",
                "quorum, nodes: 3, settings: { serial-reads: ask-only } };clients: [{ name: c, workload: { username: { by: put-if-absent } } }]",
                "quorum, nodes: 3, settings: { read-quorum: 3 } };clients: [{ name: c, workload: counter, consistency: { reads: one } }]",
                "quorum, nodes: 3, settings: { anti-entropy: 5s } };faults: [{ at: 1s, timeout: n1 }]",
                "raft, nodes: 3, settings: { pre-vote: true },"
                        + " versions: { old: { nodes: n1, settings: { pre-vote: false, bugs: ignore-old-pre-votes } } } }"
            })
    void aSettingThatActsIndirectlyGetsNoNotice(String lines) throws Exception {
        assertThat(load("cluster: { protocol: " + lines).notices()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pause: n1          | restart: n1 | 2
            for: 2s, pause: n1 | restart: n1 | 2
            pause: [n1, n2]    | restart: n1 | 4
            pause: n1          | crash: n1   | 2
            """)
    void aRestartEndsThePauseOfItsNode(String pause, String next, long endSeconds)
            throws Exception {
        Loaded loaded = load("cluster: { protocol: raft, nodes: 3 };faults: [{ at: 1s, " + pause
                + " }, { at: 2s, " + next + " }]");
        Run run = Simulation.run(loaded.scenario().variants().get(0).setup(), 1);
        assertThat(run.faults().get(0).untilNanos()).isEqualTo(SimTime.millis(1000 * endSeconds));
    }

    @Test
    void aSettingMayBeForAnotherVariantOrRepeatItsDefault() throws Exception {
        String lines =
                "cluster: { protocol: raft, nodes: 3, settings: { lease: 1s, membership-change: one-server } };"
                        + "variants: { lease: { cluster.settings.reads: lease } }";
        assertThat(load(lines).notices()).isEmpty();
        Overrides onlyBase = new Overrides(List.of(), null, List.of("base"));
        assertThat(ScenarioLoader.load(source(lines), onlyBase).notices()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            cluster: { protocol: quorum, nodes: 3, versions: { new: { settings: { read-quorum: 7 }, nodes: [n1] } } } | in the version 'new', a quorum of 7 of 3
            cluster: { protocol: quorum, nodes: 3, versions: { new: { settings: { replicas: 9 }, nodes: [n1] } } }    | in the version 'new', 9 replicas on 3 nodes
            cluster: { protocol: quorum, nodes: 3, versions: { new: { settings: { replicas: 2 }, nodes: [n1] } } };clients: [{ name: c, workload: register, consistency: three }] | in the version 'new', 'three': 3 replicas
            cluster: { protocol: raft, nodes: 3, versions: { new: { protocol: gossip, nodes: [n1] } } };clients: [{ name: c }];script: [{ at: 1s, client: c, cas: { x: [1, 2] } }] | in the version 'new', 'cas' has a condition
            cluster: { protocol: raft, nodes: 4, shards: 2, versions: { new: { protocol: lock, nodes: [n1] } } }      | in the version 'new', the protocol 'lock' has one lock service
            cluster: { protocol: zab, nodes: 3, settings: { session-timeout: 1s } };clients: [{ name: c, workload: configuration, consistency: strong }] | never by a broadcast
            cluster: { protocol: raft, nodes: 1 };questions: [{ at: 99s, ask: Is it?, answer: Yes, reason: It is. }]  | 4:19: this is after the end of the run
            cluster: { protocol: raft, nodes: 1 };variants: { short: { duration: 1s } };questions: [{ at: 2s, variant: short, ask: Is it?, answer: Yes, reason: It is. }] | its duration of 1s
            """)
    void whatWouldBeIgnoredIsRefused(String lines, String problem) {
        assertThatThrownBy(() -> load(lines)).hasMessageContaining(problem);
    }

    @Test
    void aRestartStopsARunningLeader() throws Exception {
        Loaded loaded =
                load("cluster: { protocol: raft, nodes: 3 };faults: [{ at: 1s, restart: leader }]");
        Run run = Simulation.run(loaded.scenario().variants().get(0).setup(), 1);
        assertThat(run.faults().get(0).effects()).containsKeys("crashes", "restarts");
        assertThat(run.trace()
                        .of(Noted.class)
                        .filter(noted -> noted.fact() instanceof Fact.Role role
                                && role.role().equals("leader")))
                .hasSize(2);
    }

    private static Loaded load(String lines) throws InvalidScenarioException {
        return ScenarioLoader.load(source(lines), Overrides.NONE);
    }

    private static Source source(String lines) {
        return new Source("s.yaml", "name: s\nduration: 4s\n" + lines.replace(';', '\n') + "\n");
    }
}
