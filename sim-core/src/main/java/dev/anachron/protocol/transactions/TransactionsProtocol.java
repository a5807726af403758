package dev.anachron.protocol.transactions;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.protocol.transactions.Rules.Isolation;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.FinalState;
import dev.anachron.spi.GroupCommit;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.ReplicatedLog;
import dev.anachron.spi.Requirement;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.Timer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Registers the transactional database with the simulator: declares its settings, creates its
 * nodes, and tells clients which node coordinates a transaction.
 */
public final class TransactionsProtocol implements Protocol {
    private static final String LOCKS = "locks";
    private static final String SNAPSHOTS = "snapshots";
    static final String REPLICATED = "replicated";
    static final String CLOCKS = "clocks";

    /** Never met here: a cluster with shards runs {@link ShardedTransactions}. */
    static final Requirement SHARDS = new Requirement("'shards'", situation -> false);

    private static final Requirement SNAPSHOT_READS =
            Requirement.choice("isolation", "snapshot-reads");
    static final Requirement SNAPSHOT_ISOLATION = Requirement.choice(
                    "isolation", "snapshot-isolation")
            .or(Requirement.choice("serializable-by", SNAPSHOTS));

    private static final List<Setting> SETTINGS = List.of(
            Setting.choice(
                    "isolation",
                    Spelling.of(Isolation.SERIALIZABLE),
                    Spelling.all(Isolation.values()),
                    "What transactions may notice of each other."),
            Setting.choice(
                            "serializable-by",
                            LOCKS,
                            List.of(LOCKS, SNAPSHOTS),
                            "How 'serializable' is reached: by two-phase locking, where transactions wait; or by snapshots"
                                    + " whose conflicts are watched (SSI, as in PostgreSQL), where they are aborted.")
                    .needing(Requirement.choice("isolation", "serializable")),
            Setting.choice(
                            "timestamps",
                            "oracle",
                            List.of("oracle", CLOCKS),
                            "With several nodes or with shards, who gives snapshots and commits their times: one node for all, or"
                                    + " the clock of each coordinator, which then waits until the time is past on all clocks"
                                    + " (commit wait, as in Spanner).")
                    .needing(Requirement.SEVERAL_NODES, SNAPSHOT_ISOLATION),
            Setting.choice(
                            "snapshot-at",
                            "begin",
                            List.of("begin", "first-query"),
                            "When a transaction takes its snapshot: at once, or at its first read or write, as in PostgreSQL.")
                    .needing(SNAPSHOT_ISOLATION),
            Setting.flag(
                            "first-updater-wins",
                            "false",
                            "With snapshots, a write waits for the lock on its object, and is aborted if the object has changed since"
                                    + " the snapshot, as in PostgreSQL.")
                    .needing(SNAPSHOT_ISOLATION.or(SNAPSHOT_READS)),
            Setting.flag(
                            "early-aborts",
                            "false",
                            "With one node or one shard, SSI looks for conflicts at every statement and not only at the commit, as in PostgreSQL.")
                    .needing(Requirement.choice("serializable-by", SNAPSHOTS)),
            Setting.duration(
                    "statement",
                    "1ms",
                    "The time from the result of one statement to the next one: the client's round trip."),
            Setting.duration(
                    "lock-timeout",
                    "500ms",
                    "A transaction that waits this long for a lock or for a node is aborted."),
            Setting.flag(
                    "unlimited-lock-waits",
                    "false",
                    "With one node or one shard, 'lock-timeout' does not end the wait for a lock, as in PostgreSQL."),
            Setting.duration(
                    "deadlock-timeout",
                    "",
                    "A transaction looks for a deadlock when it has waited this long for a lock; without it at once."),
            Setting.choice(
                    "deadlock-victim",
                    "waiter",
                    List.of("waiter", "smallest"),
                    "Which transaction of a deadlock is aborted: the one that finds it, or the one with the fewest writes and locks, as in InnoDB."),
            Setting.choice(
                            "decisions",
                            "coordinator",
                            List.of("coordinator", REPLICATED),
                            "With several nodes, who keeps the decision on a transaction: its coordinator alone, or a majority"
                                    + " of the nodes.")
                    .needing(Requirement.SEVERAL_NODES),
            Setting.range(
                            "election-timeout",
                            "150ms..300ms",
                            "With shards, each of which is a Raft group: a follower that hears no leader for this long stands"
                                    + " for election.")
                    .needing(SHARDS),
            Setting.duration(
                            "heartbeat",
                            "50ms",
                            "With shards: the time between two heartbeats of a leader.")
                    .needing(SHARDS),
            Setting.flag(
                            "pre-vote",
                            "false",
                            "With shards: whether a node asks the others if they would vote for it before it begins a new term.")
                    .needing(SHARDS),
            Setting.flag(
                            "preferred-starts",
                            "false",
                            "With shards: whether the first node of each stands for election as soon as the run begins.")
                    .needing(SHARDS),
            Setting.duration(
                            "step-down-after",
                            "",
                            "With shards: how long after the last answers of a majority a leader steps down. Without it, a leader"
                                    + " checks once per election timeout.")
                    .needing(SHARDS),
            Setting.flag(
                    "deduplicate",
                    "true",
                    "Whether a transaction that a client repeats is committed only once."),
            Setting.range(
                            "failover-wait",
                            "",
                            "With shards: how long the lease of a failed leader still lasts, and delays its successor.")
                    .needing(SHARDS),
            Setting.choice(
                            "forward",
                            "none",
                            List.of("none", "relay"),
                            "With shards: whether a follower names its leader to a client, or passes the request on.")
                    .needing(SHARDS),
            Setting.number(
                    "initially",
                    "",
                    "The number that each object holds before it is written; without it nothing."),
            Setting.names(
                            "bugs",
                            Spelling.all(Bug.values()),
                            "Rules to break, for scenarios that show why they are needed.")
                    .eachNeeding(Bug.values(), TransactionsProtocol::requirement),
            GroupCommit.SETTING);

    /** The settings without which a bug has no effect. */
    private static Requirement requirement(Bug bug) {
        Requirement serializable = Requirement.choice("isolation", "serializable");
        Requirement bySnapshots =
                serializable.and(Requirement.choice("serializable-by", SNAPSHOTS));
        return switch (bug) {
            case NO_FIRST_COMMITTER_WINS, OWN_SNAPSHOTS ->
                Requirement.choice("isolation", "snapshot-isolation")
                        .or(bySnapshots)
                        .or(SNAPSHOT_READS);
            case SHORT_READ_LOCKS ->
                Requirement.choice("isolation", "repeatable-read")
                        .or(serializable.and(Requirement.choice("serializable-by", LOCKS)));
            case FORGET_COMMITTED_READERS -> bySnapshots;
            case NO_COMMIT_WAIT -> Requirement.choice("timestamps", CLOCKS);
            case FORGET_DECISION, FORGET_VOTE -> Requirement.SEVERAL_NODES;
        };
    }

    private final ReplicatedLog.Maker log;
    private final Protocol logProtocol;
    /**
     * Which node keeps which object. Cached for all nodes of a run, since it takes time to compute.
     */
    private @Nullable Shares shares;

    /** A database whose shards, if there are any, keep their data in such logs. */
    public TransactionsProtocol(ReplicatedLog.Maker log, Protocol logProtocol) {
        this.log = log;
        this.logProtocol = logProtocol;
    }

    @Override
    public String name() {
        return "transactions";
    }

    @Override
    public String summary() {
        return "A database with transactions: one node, or several that share the objects and commit in two phases;"
                + " the isolation level can be chosen.";
    }

    @Override
    public List<KeptPromises> promises() {
        return Promises.KEPT;
    }

    /** A transaction needs each of its participants. */
    @Override
    public Liveness liveness(Deployment deployment) {
        return Liveness.ALL_NODES;
    }

    @Override
    public List<Setting> settings() {
        return SETTINGS;
    }

    @Override
    public boolean transactions() {
        return true;
    }

    @Override
    public List<Class<? extends Message>> messages() {
        return List.of(TransactionMessage.class);
    }

    @Override
    public List<Class<? extends Timer>> timers() {
        return List.of(
                TransactionTimer.NextStatement.class,
                TransactionTimer.TimeIsPast.class,
                TransactionTimer.CommitWait.class,
                TransactionTimer.TooLate.class,
                TransactionTimer.Undecided.class,
                TransactionTimer.Abandoned.class,
                TransactionTimer.DeadlockTimeout.class);
    }

    /**
     * A client brings a transaction to the node that keeps its first object, which coordinates it.
     */
    @Override
    public Service service(Deployment deployment) {
        Shares keepers = Shares.of(deployment.nodes());
        return Service.BY_LEADER.servedBy(command -> keeperOfFirstKey(keepers, command));
    }

    private static NodeId keeperOfFirstKey(Shares keepers, Command command) {
        String key = command.key();
        int end = key.indexOf(' ');
        return keepers.keeper(end < 0 ? key : key.substring(0, end));
    }

    @Override
    public Protocol sharded(Shards shards) {
        List<NodeId> names = shards.all().stream().map(ReplicatedNode::name).toList();
        return new ShardedTransactions(this, shards, Shares.of(names), log, logProtocol);
    }

    /** A new object, since the protocol remembers the cluster of its run. */
    @Override
    public Protocol opened() {
        return new TransactionsProtocol(log, logProtocol);
    }

    @Override
    public Node create(NodeContext context) {
        Shares known = shares;
        if (known == null || !known.nodes().equals(context.nodes())) {
            known = Shares.of(context.nodes());
            shares = known;
        }
        return new TransactionsNode(context, known, false);
    }

    @Override
    public FinalState finalState(List<Node> nodes) {
        return DecidedState.finalState(
                nodes.stream().map(TransactionsNode.class::cast).toList());
    }
}
