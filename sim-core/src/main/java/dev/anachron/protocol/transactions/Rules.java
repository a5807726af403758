package dev.anachron.protocol.transactions;

import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;

import java.util.List;

/**
 * Answers what the chosen isolation level and bugs mean for a node: what it locks, when it takes
 * snapshots, and what a commit checks. Levels with locks are those of Berenson and others, "A
 * critique of ANSI SQL isolation levels" (1995), table 2; levels with snapshots follow its section
 * 4.2, and PostgreSQL's README-SSI.
 */
final class Rules {
    /** The levels that a scenario can choose. */
    enum Isolation {
        READ_UNCOMMITTED,
        READ_COMMITTED,
        REPEATABLE_READ,
        SNAPSHOT_READS,
        SNAPSHOT_ISOLATION,
        SERIALIZABLE
    }

    private static final String LOCKS = "locks";

    private final Isolation isolation;
    private final boolean locking;
    private final List<String> bugs;
    private final Value initially;
    private final boolean replicated;
    private final boolean alone;
    private final boolean shard;
    private final boolean clocks;
    private final boolean firstUpdaterWins;
    private final boolean snapshotAtBegin;
    private final boolean earlyAborts;
    private final boolean unlimitedLockWaits;

    /**
     * The rules for these settings.
     *
     * @param alone whether one node, or one replicated shard, keeps all objects
     * @param shard whether the node is a replicated shard
     */
    Rules(Settings settings, boolean alone, boolean shard) {
        this.shard = shard;
        this.alone = alone;
        this.clocks = (!alone || shard)
                && settings.has("timestamps")
                && settings.choice("timestamps").equals(TransactionsProtocol.CLOCKS);
        this.isolation = Spelling.constant(Isolation.class, settings.choice("isolation"));
        this.locking = settings.choice("serializable-by").equals(LOCKS);
        this.firstUpdaterWins = settings.flag("first-updater-wins");
        this.snapshotAtBegin = settings.choice("snapshot-at").equals("begin");
        this.unlimitedLockWaits = settings.flag("unlimited-lock-waits");
        this.earlyAborts = settings.flag("early-aborts");
        this.bugs = settings.names("bugs");
        this.initially =
                settings.has("initially") ? Value.of(settings.number("initially")) : Value.NIL;
        this.replicated = settings.choice("decisions").equals(TransactionsProtocol.REPLICATED);
    }

    private boolean has(Bug bug) {
        return bugs.contains(Spelling.of(bug));
    }

    /** Whether a transaction reads the state that was committed at one moment. */
    boolean snapshots() {
        return isolation == Isolation.SNAPSHOT_ISOLATION
                || writesNewest()
                || (isolation == Isolation.SERIALIZABLE && !locking);
    }

    /**
     * MySQL's manual, 17.7.2.3: whether the snapshot is only for reads, and writes work on the
     * newest version.
     */
    boolean writesNewest() {
        return isolation == Isolation.SNAPSHOT_READS;
    }

    /** Whether a transaction takes its snapshot before this statement, unless it has one. */
    boolean needsSnapshot(Statement statement) {
        boolean reads =
                statement instanceof Statement.Read || statement instanceof Statement.ReadAll;
        return writesNewest() ? reads : snapshotAtBegin || reads || statement.writes();
    }

    /** Only a timeout ends a deadlock between nodes, or the wait for a lost message. */
    boolean statementsTimeOut() {
        return !(alone && unlimitedLockWaits);
    }

    /** Whether all parts of a snapshot have the same time. */
    boolean commonSnapshots() {
        return !has(Bug.OWN_SNAPSHOTS);
    }

    /**
     * Whether writes lock their objects until the transaction ends; if not, the commit compares.
     */
    boolean writesLock() {
        return !snapshots() || firstUpdaterWins || writesNewest();
    }

    /** Whether reads lock their objects. */
    boolean readsLock() {
        return isolation == Isolation.REPEATABLE_READ
                || (isolation == Isolation.SERIALIZABLE && locking);
    }

    /**
     * Whether a read by a condition also locks objects that do not exist yet, which prevents
     * phantoms.
     */
    boolean conditionsLock() {
        return isolation == Isolation.SERIALIZABLE && locking;
    }

    /** Well-formed, two-phase: nothing is unlocked before the end. */
    boolean keepsReadLocks() {
        return !has(Bug.SHORT_READ_LOCKS);
    }

    /** Whether reads return uncommitted values. */
    boolean readsDirt() {
        return isolation == Isolation.READ_UNCOMMITTED;
    }

    /**
     * Section 4.2: whether only one of two transactions may commit if they overlap and write the
     * same object.
     */
    boolean checksWrites() {
        return snapshots()
                && (firstUpdaterWins || !writesNewest())
                && !has(Bug.NO_FIRST_COMMITTER_WINS);
    }

    /** README-SSI: whether a commit looks for two rw conflicts in a row. */
    boolean checksConflicts() {
        return snapshots() && isolation == Isolation.SERIALIZABLE && !checksReads();
    }

    /** Whether every statement looks for such conflicts, too, as in PostgreSQL's predicate.c. */
    boolean abortsEarly() {
        return earlyAborts && checksConflicts();
    }

    /**
     * Whether a commit compares what the transaction has read with the newest versions. Of several
     * nodes, none sees all rw conflicts, so a transaction that writes may not have missed any
     * (Yabandeh and Gómez Ferro, "A critique of snapshot isolation", 2012, section 4). The same
     * holds with clocks, since others go on during a commit wait.
     */
    boolean checksReads() {
        return snapshots() && isolation == Isolation.SERIALIZABLE && (!alone || clocks);
    }

    /** Whether snapshots and commits get their times from the clocks of their coordinators. */
    boolean usesClocks() {
        return clocks && snapshots() && !writesNewest();
    }

    /** Spanner, section 4.2.1: whether a commit waits until its time is past on all clocks. */
    boolean waitsForClocks() {
        return usesClocks() && !has(Bug.NO_COMMIT_WAIT);
    }

    /**
     * Spanner, section 4.2.1: whether the commit wait runs while the shard replicates the decision.
     */
    boolean overlapsCommitWait() {
        return waitsForClocks() && shard && !replicated;
    }

    /**
     * README-SSI: the reads of a committed transaction matter as long as a transaction runs that
     * overlaps with it.
     */
    boolean remembersCommittedReaders() {
        return !has(Bug.FORGET_COMMITTED_READERS);
    }

    /** Whether a majority of the nodes stores decisions, not only the coordinator. */
    boolean replicates() {
        return replicated;
    }

    /** Whether a coordinator logs its decision before it sends it. */
    boolean logsDecisions() {
        return !has(Bug.FORGET_DECISION);
    }

    /** Whether a participant logs its vote before it sends it. */
    boolean logsVotes() {
        return !has(Bug.FORGET_VOTE);
    }

    /** The value of an object before its first write. */
    Value initially() {
        return initially;
    }
}
