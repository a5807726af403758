package dev.anachron.protocol.primarybackup;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;

import java.util.List;
import java.util.Set;

/**
 * The settings of {@link PrimaryBackupProtocol}, typed.
 *
 * @param waitsFor the backups for which a primary waits before it answers a client
 * @param acks the number of these backups, with {@link Wait#SEMI_SYNC}
 * @param acknowledges the moment at which a backup acknowledges a change
 * @param replayNanos the time after which a backup shows a change that it has; -1 for the moment at
 *     which it counts as done
 * @param degradeNanos the time after which a primary no longer waits for missing backups; 0 for
 *     never
 * @param heartbeatNanos the time between two messages to a backup that lacks nothing
 * @param failover the nodes that decide on a new primary
 * @param minSuspectNanos the least time for which a silent primary is believed to be alive
 * @param maxSuspectNanos the longest such time
 * @param fencing the way to stop an old primary
 * @param watchers the number of nodes, the last ones, that have no data and watch the others
 * @param promotes the replica that watchers promote
 * @param asksReplicas whether replicas that still hear the primary keep watchers from promoting
 * @param tellNanos the time after which they tell an old primary, once they hear it again, that its
 *     epoch is over
 * @param countsFromPing whether a node is silent only from the first ping that it does not answer
 * @param maxLagNanos how long the answers of all backups may be overdue before the primary refuses
 *     changes
 * @param backupAhead what a backup does if it has entries that its primary has lost
 * @param maxStalenessNanos the greatest age of a copy that answers a bounded read;
 *     {@link SimTime#NEVER} without such reads
 * @param throttles whether the primary refuses changes while a backup lags by more than that
 * @param localReads whether backups answer strong reads
 * @param laggingReads the share of weak reads that ask a {@link LaggingCopy}
 * @param laggingNanos the time for which that copy lacks a change
 * @param noticesCrashes whether a backup that resets its connections is taken offline at once
 * @param deduplicates whether a change that a client repeats is executed only once
 * @param outsideLog whether the outside service keeps the log
 * @param readReplicas with an outside log, the number of backups that answer reads
 * @param recoversAlone whether a restarted primary counts its whole log as done
 * @param reconnectNanos the time between a backup's attempts to reach a primary that has crashed; 0
 *     for none
 * @param shipNanos the time between the moments at which the primary sends its new entries; 0 for
 *     none
 * @param retryFailoverNanos how long a watcher makes no attempt after one in which it took part
 * @param tiltNanos how long a watcher does not act after a gap in its time
 * @param bugs the broken rules
 */
record Rules(
        Wait waitsFor,
        int acks,
        Acknowledges acknowledges,
        long replayNanos,
        long degradeNanos,
        long heartbeatNanos,
        Failover failover,
        long minSuspectNanos,
        long maxSuspectNanos,
        Fencing fencing,
        long watchers,
        Promotes promotes,
        boolean asksReplicas,
        long tellNanos,
        boolean countsFromPing,
        long maxLagNanos,
        BackupAhead backupAhead,
        long maxStalenessNanos,
        boolean throttles,
        boolean localReads,
        double laggingReads,
        long laggingNanos,
        boolean noticesCrashes,
        boolean deduplicates,
        boolean outsideLog,
        long readReplicas,
        boolean recoversAlone,
        long reconnectNanos,
        long shipNanos,
        long retryFailoverNanos,
        long tiltNanos,
        Set<Bug> bugs) {
    /** The backups for which a primary waits. */
    enum Wait {
        /** Every backup. */
        SYNC,
        /** Some backups. */
        SEMI_SYNC,
        /** No backup. */
        ASYNC
    }

    /**
     * The moment at which a backup acknowledges a change, with PostgreSQL's values of
     * synchronous_commit.
     */
    enum Acknowledges {
        /** When the change is on the disk: on. */
        SAVED,
        /** Before that: remote_write. */
        RECEIVED,
        /** When the change is on the disk and reads show it: remote_apply. */
        APPLIED
    }

    /** The nodes that decide on a new primary. */
    enum Failover {
        /** A majority of the nodes. */
        MAJORITY,
        /** Any node that no longer hears the primary. */
        ALONE,
        /** Nodes without data, which only watch: a majority of them. */
        WATCHERS,
        /** A service outside the cluster. */
        OUTSIDE,
        /** No node. */
        NONE
    }

    /** The replica that watchers promote, out of those that they hear. */
    enum Promotes {
        /** The one with the longest log. */
        FURTHEST_LOG,
        /** The first in the scenario, whatever its log has. */
        FIRST,
        /**
         * A replica that was in sync when the old primary was last heard; if there was none, no
         * replica is promoted.
         */
        IN_SYNC,
        /**
         * One that has all changes of which clients could know when the old primary was last heard.
         */
        ELIGIBLE
    }

    /** The way to stop a primary whose epoch is over. */
    enum Fencing {
        /** Nothing. */
        NONE,
        /** A message about the later epoch. */
        TOLD,
        /** Such a message, or the end of its lease, if no majority answers it any more. */
        LEASE
    }

    /** What a backup does if it has entries that its primary has lost. */
    enum BackupAhead {
        /** The backup drops these entries and copies the primary. */
        RESYNCS,
        /** The backup keeps these entries, and neither takes nor acknowledges any more. */
        STOPS
    }

    static Rules of(Settings settings) {
        Settings.Range suspect = settings.range("failover-after");
        return new Rules(
                Spelling.constant(Wait.class, settings.choice("replication")),
                (int) settings.number("acks"),
                Spelling.constant(Acknowledges.class, settings.choice("backups-acknowledge")),
                settings.duration("replay-after", -1),
                settings.duration("degrade-after", 0),
                settings.duration("heartbeat"),
                Spelling.constant(Failover.class, settings.choice("failover")),
                suspect.lowNanos(),
                suspect.highNanos(),
                Spelling.constant(Fencing.class, settings.choice("fencing")),
                settings.number("watchers", 0),
                settings.has("promotes")
                        ? Spelling.constant(Promotes.class, settings.choice("promotes"))
                        : Promotes.FURTHEST_LOG,
                isOn(settings, "ask-replicas"),
                settings.duration("tell-after", 0),
                isOn(settings, "count-from-ping"),
                settings.has("max-lag") && settings.choice("failover").equals("watchers")
                        ? settings.duration("max-lag")
                        : SimTime.NEVER,
                settings.has("backup-ahead")
                        ? Spelling.constant(BackupAhead.class, settings.choice("backup-ahead"))
                        : BackupAhead.RESYNCS,
                settings.duration("max-staleness", SimTime.NEVER),
                isOn(settings, "throttle") && canThrottle(settings),
                isOn(settings, "local-reads") && canReadLocally(settings),
                settings.has("lagging-reads") ? settings.share("lagging-reads") : 0,
                settings.duration("lagging-by", 0),
                isOn(settings, "notice-crashes"),
                !settings.has("deduplicate") || settings.flag("deduplicate"),
                isOn(settings, "outside-log") && settings.choice("failover").equals("outside"),
                settings.number("read-replicas", 0),
                isOn(settings, "recovers-alone"),
                settings.duration("reconnect-every", 0),
                settings.duration("ship-every", 0),
                settings.duration("retry-failover-after", 0),
                settings.duration("tilt-for", 0),
                Spelling.constants(Bug.class, settings.names("bugs")));
    }

    private static boolean isOn(Settings settings, String flag) {
        return settings.has(flag) && settings.flag(flag);
    }

    static boolean canThrottle(Settings settings) {
        return settings.has("max-staleness") && !settings.choice("replication").equals("sync");
    }

    /** Every backup that answers must have each change that is done, also after a restart. */
    static boolean canReadLocally(Settings settings) {
        return settings.choice("replication").equals("sync")
                && settings.choice("backups-acknowledge").equals("saved")
                && List.of("outside", "none").contains(settings.choice("failover"))
                && !settings.has("replay-after")
                && !settings.has("degrade-after");
    }

    /** Whether messages and changes carry the time of day. */
    boolean usesWallClock() {
        return maxStalenessNanos != SimTime.NEVER;
    }

    /**
     * The time from a node's last answer until a watcher calls it silent (sentinel.c,
     * act_ping_time).
     */
    long silentAfterNanos() {
        return countsFromPing ? heartbeatNanos : 0;
    }

    /** The nodes that have data. */
    List<NodeId> replicas(List<NodeId> nodes) {
        return nodes.subList(0, (int) Math.max(1, nodes.size() - watchers));
    }

    /** The nodes without data, which watch the others. */
    List<NodeId> watchers(List<NodeId> nodes) {
        return nodes.subList(replicas(nodes).size(), nodes.size());
    }

    /** Whether backups replay entries before these count as done. */
    boolean replays() {
        return replayNanos >= 0;
    }

    /** Whether a backup applies entries without the news that they are done. */
    boolean showsWholeLog() {
        return waitsFor == Wait.ASYNC || replays() || acknowledges == Acknowledges.APPLIED;
    }

    boolean has(Bug bug) {
        return bugs.contains(bug);
    }

    /** The number of backups that must have a change before its client gets the answer. */
    int needed(int backups) {
        return switch (waitsFor) {
            case SYNC -> has(Bug.ACK_HALF) ? backups / 2 : backups;
            case SEMI_SYNC -> Math.min(acks, backups);
            case ASYNC -> 0;
        };
    }
}
