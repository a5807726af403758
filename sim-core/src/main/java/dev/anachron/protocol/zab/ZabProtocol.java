package dev.anachron.protocol.zab;

import dev.anachron.base.ZnodeRequest;
import dev.anachron.spi.ConnectionClosed;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Deployment;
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
import dev.anachron.spi.SessionMessage;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.StepRules;
import dev.anachron.spi.Timer;

import java.util.List;

/**
 * Registers ZAB, the protocol of ZooKeeper, with the simulator: declares its settings and
 * consistency levels, and creates its nodes.
 */
public final class ZabProtocol implements Protocol {
    static final String SESSION_TIMEOUT = "session-timeout";

    private static final List<Setting> SETTINGS = List.of(
            Setting.duration("heartbeat", "50ms", "The time between two heartbeats of a leader."),
            Setting.duration(
                    "sync-limit",
                    "200ms",
                    "A follower that hears no leader for this long, or a leader that hears no quorum, starts an"
                            + " election."),
            Setting.flag(
                            "connections",
                            "false",
                            "Whether nodes watch their connections, as ZooKeeper does. A crash closes them, so that"
                                    + " followers and clients react at once, and any message of the leader restarts 'sync-limit'.")
                    .needing(Requirement.SEVERAL_NODES),
            Setting.duration(
                    "finalize-wait",
                    "20ms",
                    "How long a node that looks for a leader waits for a better vote, unless all have voted."),
            Setting.number(
                            "epoch-size",
                            "",
                            "The number of transactions in one epoch, after which a new epoch begins; unlimited if it is not"
                                    + " given (ZooKeeper: 2^32).")
                    .free("20"),
            Setting.duration(
                            SESSION_TIMEOUT,
                            "",
                            "With it, the cluster is a coordination service: a client's session ends when the leader has not heard"
                                    + " of the client for this long, and the client's nodes go with it.")
                    .needing(Requirement.command(
                            ZnodeRequest.class,
                            "a client with a session, for example workload: election")),
            Setting.duration(
                            "tick",
                            "",
                            "ZooKeeper's tickTime. With it, a leader counts its quorum only once in a tick, and a"
                                    + " 'session-timeout' is raised to 2 ticks or lowered to 20.")
                    .needing(Requirement.SEVERAL_NODES.or(Requirement.above(SESSION_TIMEOUT, 0))),
            Setting.flag(
                    "deduplicate",
                    "true",
                    "Whether a change that a client repeats is executed only once. Without it, an addition can count twice."),
            Setting.names(
                    "bugs",
                    Spelling.all(Bug.values()),
                    "Rules to break, for scenarios that show why they are needed."),
            GroupCommit.SETTING,
            ParallelFlush.SETTING);

    @Override
    public String name() {
        return "zab";
    }

    @Override
    public String summary() {
        return "The atomic broadcast of ZooKeeper (Junqueira, Reed and Serafini, 2011): one leader orders all"
                + " writes, any server answers reads.";
    }

    @Override
    public boolean notesEveryCopy() {
        return true;
    }

    @Override
    public List<KeptPromises> promises() {
        return Promises.KEPT;
    }

    @Override
    public StepRules stepRules(Deployment deployment) {
        return StepRules.LOG;
    }

    @Override
    public Liveness liveness(Deployment deployment) {
        return Liveness.majority(deployment).catchingUp();
    }

    @Override
    public List<Setting> settings() {
        return SETTINGS;
    }

    @Override
    public boolean reliesOnOrder() {
        return true;
    }

    @Override
    public boolean keepsSessions(Settings settings) {
        return settings.has(SESSION_TIMEOUT);
    }

    @Override
    public List<Class<? extends Message>> messages() {
        return List.of(ZabMessage.class, SessionMessage.class, ConnectionClosed.class);
    }

    @Override
    public List<Class<? extends Timer>> timers() {
        return List.of(
                ZabTimer.CountVotes.class,
                ZabTimer.Reconnect.class,
                ZabTimer.GiveUp.class,
                ZabTimer.WriteBehind.class,
                ZabTimer.Heartbeat.class);
    }

    /**
     * Reads: {@code session} uses the server's own state, {@code leader} syncs first, and
     * {@code strong} is broadcast like a write.
     */
    @Override
    public Service service(Deployment deployment) {
        return Service.BY_LEADER
                .forwardingWrites()
                .reading(ConsistencyLevel.SESSION, ConsistencyLevel.LEADER, ConsistencyLevel.STRONG)
                .heedingTokens();
    }

    @Override
    public Node create(NodeContext context) {
        return new ZabNode(context);
    }
}
