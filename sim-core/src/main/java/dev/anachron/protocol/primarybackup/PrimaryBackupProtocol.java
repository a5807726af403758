package dev.anachron.protocol.primarybackup;

import dev.anachron.base.Counts;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Demand;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.GroupCommit;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Requirement;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.Timer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Registers primary-backup replication with the simulator: declares its settings, rejects
 * impossible ones, and creates its nodes.
 */
public final class PrimaryBackupProtocol implements Protocol {
    /**
     * The primary can be replaced, or has a lease that can end. Watchers keep their timers even if
     * they do not decide.
     */
    private static final Requirement PRIMARY_CAN_END = new Requirement(
                    "a 'failover' other than 'none'",
                    situation -> !situation.settings().choice("failover").equals("none")
                            || situation.settings().number("watchers") > 0)
            .inAnyVersion()
            .or(Requirement.choice("fencing", "lease"))
            .or(Requirement.failure(FailureMode.RECONFIGURATION, "the fault 'transfer'"));

    private static final List<Setting> SETTINGS = List.of(
            Setting.choice(
                            "replication",
                            "async",
                            Spelling.all(Rules.Wait.values()),
                            "How many backups must have a change before the primary acknowledges it: all of them,"
                                    + " as many as 'acks' says, or none. With 'sync', a new primary also waits for the failed one;"
                                    + " 'semi-sync' survives that failure.")
                    .needing(Requirement.SEVERAL_NODES),
            Setting.number("acks", "1", "How many backups must have a change, with 'semi-sync'.")
                    .needing(Requirement.choice("replication", "semi-sync")),
            Setting.choice(
                            "backups-acknowledge",
                            "saved",
                            Spelling.all(Rules.Acknowledges.values()),
                            "When a backup acknowledges a change: when it is on its disk; before that, so that"
                                    + " it can be lost there; or when its reads show it, which can be before the"
                                    + " client's acknowledgement.")
                    .needing(Requirement.SEVERAL_NODES),
            Setting.duration(
                    "replay-after",
                    "",
                    "How long a backup waits before its reads show a change, as PostgreSQL's standbys do."
                            + " Without it, they show changes that the primary has acknowledged."),
            Setting.duration(
                            "degrade-after",
                            "",
                            "How long the primary waits for the acknowledgements that it needs before it goes on"
                                    + " without them, silently, until its backups have caught up (MySQL's"
                                    + " rpl_semi_sync_source_timeout). Without it, it waits for ever.")
                    .needing(Requirement.choice("replication", "sync", "semi-sync")),
            Setting.duration("heartbeat", "50ms", "How often the primary makes itself heard."),
            Setting.choice(
                    "failover",
                    "majority",
                    Spelling.all(Rules.Failover.values()),
                    "How a new primary is chosen: by a majority of the nodes, which take the longest log"
                            + " among them; (wrong) by any backup that misses the primary, alone; by a"
                            + " majority of 'watchers'; by a service outside the cluster that every running node"
                            + " reaches, in the order of the nodes; or not at all. That service also takes silent"
                            + " backups offline, with 'sync' only a minority."),
            Setting.nodes(
                    "watchers",
                    "0",
                    "The number of nodes, the last ones, that have no data and watch the others, as Redis"
                            + " Sentinel, an orchestrator or Kafka's controllers do. They decide with"
                            + " 'failover: watchers'."),
            Setting.choice(
                            "promotes",
                            "furthest-log",
                            Spelling.all(Rules.Promotes.values()),
                            "Whom watchers promote, of the replicas that they hear: the one whose log goes"
                                    + " furthest; the first; one that was in sync when they last heard the old"
                                    + " primary (Kafka's in-sync replicas; with 'async' it may lag by 'failover-after'); or one that has all that was done then"
                                    + " (Kafka's eligible leader replicas, KIP-966).")
                    .needing(Requirement.choice("failover", "watchers")),
            Setting.flag(
                            "ask-replicas",
                            "false",
                            "Whether watchers that miss the primary also need every replica that they hear to miss"
                                    + " it before they promote another one, as Orchestrator does. Without it their"
                                    + " own view decides.")
                    .needing(Requirement.choice("failover", "watchers")),
            Setting.duration(
                            "tell-after",
                            "0ms",
                            "How long after they hear an old primary again watchers tell it that its epoch is"
                                    + " over. Until then it takes changes.")
                    .needing(Requirement.choice("failover", "watchers")),
            Setting.flag(
                            "count-from-ping",
                            "false",
                            "Whether watchers count 'failover-after' from the first ping without an answer, as"
                                    + " Sentinel does, and not from the last answer. Each then agrees only when its own time is over.")
                    .needing(Requirement.choice("failover", "watchers")),
            Setting.duration(
                            "max-lag",
                            "",
                            "The primary refuses changes while the answer of every backup is overdue by more"
                                    + " than this (Redis's min-replicas-max-lag).")
                    .needing(Requirement.choice("failover", "watchers")),
            Setting.range(
                            "failover-after",
                            "300ms..450ms",
                            "How long a backup waits for its primary before it takes it for dead, drawn each time.")
                    .needing(PRIMARY_CAN_END),
            Setting.choice(
                            "fencing",
                            "told",
                            Spelling.all(Rules.Fencing.values()),
                            "What stops a primary whose epoch is over: nothing; the first node that tells it; or"
                                    + " that no majority has answered it for the least 'failover-after', too.")
                    .needing(PRIMARY_CAN_END),
            Setting.choice(
                            "backup-ahead",
                            "resyncs",
                            Spelling.all(Rules.BackupAhead.values()),
                            "What a backup does if its primary restarts without changes that the backup has: it drops"
                                    + " them and copies the primary, as in Redis; or it keeps them and stops"
                                    + " replicating, as in PostgreSQL and MySQL.")
                    .needing(Requirement.SEVERAL_NODES),
            Setting.duration(
                            "max-staleness",
                            "",
                            "The greatest age of a copy that answers a bounded read, by the wall clocks.")
                    .needing(Requirement.level(ConsistencyLevel.BOUNDED)
                            .or(Requirement.flag("throttle"))),
            Setting.flag(
                            "throttle",
                            "false",
                            "Whether the primary refuses changes while a backup lacks one that is older than 'max-staleness'.")
                    .needing(new Requirement(
                            "'max-staleness', and a 'replication' other than 'sync'",
                            situation -> Rules.canThrottle(situation.settings()))),
            Setting.flag(
                            "local-reads",
                            "false",
                            "Whether backups answer strong reads. Such a read waits for the pending changes of its object."
                                    + " A change takes a second round trip, in which all backups apply it.")
                    .needing(new Requirement(
                            "'replication: sync' with 'failover: outside' or 'none', and the defaults of"
                                    + " 'backups-acknowledge', 'replay-after' and 'degrade-after'",
                            situation -> Rules.canReadLocally(situation.settings()))),
            Setting.share(
                            "lagging-reads",
                            "0%",
                            "If a node stands for several copies: the share of eventual and session reads that ask one which lags.")
                    .needing(Requirement.level(ConsistencyLevel.EVENTUAL)
                            .or(Requirement.level(ConsistencyLevel.SESSION))),
            Setting.duration("lagging-by", "10ms", "How long that copy lacks each change.")
                    .needing(new Requirement(
                            "'lagging-reads' above 0%",
                            situation -> situation.settings().share("lagging-reads") > 0)),
            Setting.flag(
                            "notice-crashes",
                            "false",
                            "Whether a crashed backup is taken offline at once, since it resets its connections."
                                    + " A silent backup and any primary still take 'failover-after'.")
                    .needing(Requirement.choice("failover", "outside")),
            Setting.flag(
                    "deduplicate",
                    "true",
                    "Whether a change that a client repeats is executed only once. Without it, an addition can count twice."),
            Setting.flag(
                            "outside-log",
                            "false",
                            "Whether the outside service keeps the log, so that a new primary has every change."
                                    + " In a partition, the service is on the side with more running nodes.")
                    .needing(Requirement.choice("failover", "outside")),
            Setting.number(
                            "read-replicas",
                            "0",
                            "With an outside log, how many backups answer reads. They send a first attempt to the primary.")
                    .needing(Requirement.flag("outside-log")),
            Setting.flag(
                    "recovers-alone",
                    "false",
                    "Whether a restarted primary shows its whole log without waiting for backups."),
            Setting.duration(
                    "reconnect-every",
                    "",
                    "How often backups try to reconnect after their primary's crash. Without it, they do so at once."),
            Setting.duration(
                    "ship-every",
                    "",
                    "How often the primary sends its new changes. Without it, it sends each at once."),
            Setting.duration(
                            "retry-failover-after",
                            "",
                            "How long a watcher begins no failover after it has voted, or found no replica to promote.")
                    .needing(Requirement.choice("failover", "watchers")),
            Setting.duration(
                            "tilt-for",
                            "",
                            "How long a watcher does not act after a pause or a jump of its clock (Sentinel's TILT).")
                    .needing(Requirement.choice("failover", "watchers")),
            Setting.names(
                            "bugs",
                            Spelling.all(Bug.values()),
                            "Rules to break, for scenarios that show why they are needed.")
                    .eachNeeding(Bug.values(), PrimaryBackupProtocol::requirement),
            GroupCommit.SETTING,
            ParallelFlush.SETTING);

    /**
     * The outside service of each shard; null unless this object is
     * {@linkplain #opened for one run}.
     */
    private final @Nullable Map<List<NodeId>, OutsideService> services;

    public PrimaryBackupProtocol() {
        this(null);
    }

    private PrimaryBackupProtocol(@Nullable Map<List<NodeId>, OutsideService> services) {
        this.services = services;
    }

    /** The setting without which a bug has no effect; null if the bug needs none. */
    private static @Nullable Requirement requirement(Bug bug) {
        return switch (bug) {
            case ACK_HALF -> Requirement.choice("replication", "sync");
            case PROMOTE_LONGEST_LOG -> Requirement.choice("failover", "majority");
            default -> null;
        };
    }

    @Override
    public String name() {
        return "primary-backup";
    }

    @Override
    public String summary() {
        return "A primary that orders all changes and sends its log to backups, with or without waiting"
                + " for them (Alsberg and Day, 1976; Budhiraja and others, 1993).";
    }

    @Override
    public boolean notesEveryCopy() {
        return true;
    }

    @Override
    public boolean usesConsensus() {
        return false;
    }

    @Override
    public List<KeptPromises> promises() {
        return Promises.KEPT;
    }

    /**
     * Only a failover by majority is certain to find a new primary after a hand-over that was lost.
     */
    @Override
    public Liveness liveness(Deployment deployment) {
        Settings settings = deployment.settings();
        if (!settings.choice("failover").equals("majority")) {
            return Liveness.NONE;
        }
        return settings.choice("replication").equals("async")
                ? Liveness.majority(deployment)
                : Liveness.ALL_NODES;
    }

    @Override
    public List<Setting> settings() {
        return SETTINGS;
    }

    @Override
    public List<Class<? extends Message>> messages() {
        return List.of(PrimaryBackupMessage.class);
    }

    @Override
    public List<Class<? extends Timer>> timers() {
        return List.of(
                PrimaryBackupTimer.Heartbeat.class,
                PrimaryBackupTimer.Suspect.class,
                PrimaryBackupTimer.GiveUpSwitchover.class,
                PrimaryBackupTimer.WriteBehind.class,
                PrimaryBackupTimer.Degrade.class,
                PrimaryBackupTimer.Replay.class,
                PrimaryBackupTimer.Ship.class,
                PrimaryBackupTimer.Look.class,
                PrimaryBackupTimer.TellOldPrimary.class);
    }

    /** The setting {@code replication} decides how safe a write is; clients cannot choose. */
    @Override
    public Service service(Deployment deployment) {
        Rules rules = Rules.of(deployment.settings());
        List<ConsistencyLevel> levels = new ArrayList<>(List.of(
                ConsistencyLevel.STRONG, ConsistencyLevel.SESSION, ConsistencyLevel.EVENTUAL));
        if (rules.maxStalenessNanos() != SimTime.NEVER) {
            levels.add(2, ConsistencyLevel.BOUNDED);
        }
        ConsistencyLevel[] all = levels.toArray(ConsistencyLevel[]::new);
        Service service = Service.BY_LEADER.reading(all).heedingTokens();
        return rules.localReads() ? service.readingAtReplicas(all) : service;
    }

    @Override
    public List<Objection> objections(Deployment deployment, Demand demand) {
        Settings settings = deployment.settings();
        long watchers = Rules.of(settings).watchers();
        int nodes = deployment.nodes().size();
        if (!(demand instanceof Demand.Run)) {
            return List.of();
        }
        if (settings.choice("failover").equals("watchers") && watchers >= nodes) {
            return List.of(new Objection(
                    Objection.NODES,
                    "'nodes' includes " + Counts.of(watchers, "watcher")
                            + " without data; expected nodes: " + (nodes + watchers) + " for "
                            + Counts.of(nodes, "data node")));
        }
        if (settings.choice("failover").equals("watchers") != watchers > 0) {
            return List.of(
                    new Objection(
                            "watchers",
                            watchers + " watchers with 'failover: " + settings.choice("failover")
                                    + "'; expected one or more with 'failover: watchers', and none without"));
        }
        long backups = nodes - watchers - 1;
        boolean tooMany = settings.choice("replication").equals("semi-sync")
                && settings.number("acks") > backups;
        return tooMany
                ? List.of(new Objection(
                        "acks",
                        settings.number("acks") + " acknowledgements of " + backups
                                + " backups; expected "
                                + (backups == 0
                                        ? "more nodes, or the setting replication: async"
                                        : "at most " + backups)))
                : List.of();
    }

    @Override
    public Node create(NodeContext context) {
        Rules rules = Rules.of(context.settings());
        return rules.watchers(context.nodes()).contains(context.self())
                ? new Watcher(context, rules)
                : new PrimaryBackupNode(context, rules, outsideService(context, rules));
    }

    @Override
    public Protocol opened() {
        return new PrimaryBackupProtocol(new LinkedHashMap<>());
    }

    /** Whether nodes with these settings share a state beside their messages. */
    public boolean hasOutsideService(Settings settings) {
        return Rules.of(settings).failover() == Rules.Failover.OUTSIDE;
    }

    private @Nullable OutsideService outsideService(NodeContext context, Rules rules) {
        if (rules.failover() != Rules.Failover.OUTSIDE) {
            return null;
        }
        long rounds = Math.max(2, rules.minSuspectNanos() / rules.heartbeatNanos());
        return Objects.requireNonNull(services, "a protocol that is not opened")
                .computeIfAbsent(context.nodes(), nodes -> new OutsideService(nodes, rounds));
    }
}
