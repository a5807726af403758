package dev.anachron.run.replay;

import dev.anachron.base.SimTime;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.GroupCommit;
import dev.anachron.spi.Settings;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the corrections of protocols that followed from comparisons with real systems. */
final class SystemCorrections {
    private SystemCorrections() {}

    /** A sentence for each. The settings are new, so a scenario of an earlier release has them from its profile. */
    static List<String> of(Setup setup) {
        String protocol = setup.cluster().protocol().name();
        Settings settings = setup.cluster().settings();
        List<String> sentences = new ArrayList<>();
        if (protocol.equals("raft")
                && settings.has("tell-commit")
                && settings.flag("tell-commit")) {
            sentences.add(
                    "a leader of etcd now tells its followers of a commit at once; in earlier releases they learnt of it with its next message");
        }
        if (protocol.equals("raft") && settings.has("step-down-after")) {
            sentences.add(
                    "Consul now has pre-vote, and its leader steps down after 'step-down-after'; in earlier releases it went on for longer");
        }
        if (protocol.equals("raft") && addsServers(setup)) {
            sentences.add(
                    "a leader now gives up adding a server that makes no progress; in earlier releases it waited for ever");
        }
        if (protocol.equals("program")) {
            sentences.add(
                    "programs now start a millisecond apart, and the fault 'timeout' ends their wait; in earlier releases all read the same time at their start");
        }
        if (protocol.equals("zab") && settings.has("tick")) {
            sentences.add(
                    "ZooKeeper now notices a crash at once, counts in ticks, and its clients wait a second before they ask again; earlier releases had none of these");
        }
        if (protocol.equals("transactions") && settings.has("deadlock-timeout")) {
            sentences.add(
                    "PostgreSQL now waits for row locks without a limit, takes its snapshot at the first query, and finds deadlocks after 'deadlock-timeout'; earlier releases had none of these");
        }
        if (protocol.equals("transactions")
                && settings.choice("timestamps").equals("clocks")
                && hasShards(setup.cluster())) {
            sentences.add(
                    "a shard now replicates a commit during its commit wait, and a single shard waits too; in earlier releases several shards waited first, and a single one not at all");
        }
        if (GroupCommit.isOn(setup.cluster().protocol(), settings)) {
            sentences.add(
                    "writes that wait now share a flush; 'group-commit: false' gives each its own, as in earlier releases");
        }
        return sentences;
    }

    /** The corrections that can show only after a fault. */
    static List<String> afterFaults(
            Setup setup, ClusterTimeline timeline, Optional<TraceDivergence> parting) {
        long atNanos = parting.map(TraceDivergence::atNanos).orElse(SimTime.NEVER);
        Setup.Cluster cluster = setup.cluster();
        boolean restarted = timeline.stops().stream()
                .anyMatch(stop ->
                        stop.endedBy(ProcessChanged.Change.RESTARTED) && stop.toNanos() <= atNanos);
        if (cluster.protocol().name().equals("primary-backup") && restarted) {
            return List.of(
                    "a backup now notices that its primary has restarted without some entries ('backup-ahead'); in earlier releases it kept them and missed the new ones");
        }
        return cluster.protocol().name().equals("zab")
                        && cluster.protocol().keepsSessions(cluster.settings())
                        && timeline.faults().stream()
                                .anyMatch(fault -> fault.fromNanos() <= atNanos)
                ? List.of(
                        "a follower that returns no longer renews the sessions that it already knew; in earlier releases they lasted longer")
                : List.of();
    }

    /** The only shard of a cluster without 'shards' has no name. */
    private static boolean hasShards(Setup.Cluster cluster) {
        return !cluster.shards().all().get(0).name().isEmpty();
    }

    private static boolean addsServers(Setup setup) {
        return setup.faults().stream()
                .anyMatch(planned ->
                        planned.fault().failureModes().contains(FailureMode.RECONFIGURATION));
    }
}
