package dev.anachron.spi;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a protocol tells clients about its cluster: which nodes to ask, and which consistency levels
 * it offers. A protocol takes {@link #BY_LEADER} or {@link #BY_ANY_NODE} and changes what differs:
 * {@code Service.BY_LEADER.reading(STRONG, EVENTUAL).writing(STRONG)}.
 *
 * @param writers the nodes that take writes
 * @param reads the levels at which a client may read; the first is the default
 * @param writes the levels at which a client may write; the first is the default
 * @param heedsTokens whether a node compares the version that a read demands with the one it has
 *     applied
 * @param keepsLocks whether it serves commands about locks
 * @param answers how many equal answers a client waits for: f + 1 if f nodes may lie
 * @param homes which node serves a command, where nodes have different tasks
 * @param leaders who leads in an epoch, where that is fixed beforehand
 * @param replicaReads the levels of reads that need no leader; by default eventual, session,
 *     bounded and quorum
 * @param dottedVersions whether the store uses dotted version vectors, so that one client's
 *     overlapping requests can share the versions that they have seen
 * @param sums whether an addition returns the new sum
 */
public record Service(
        Writers writers,
        List<ConsistencyLevel> reads,
        List<ConsistencyLevel> writes,
        boolean heedsTokens,
        boolean keepsLocks,
        int answers,
        Homes homes,
        Leaders leaders,
        List<ConsistencyLevel> replicaReads,
        boolean dottedVersions,
        boolean sums) {
    /** The nodes that take writes. */
    public enum Writers {
        /** The leader; a client looks for it. */
        LEADER,
        /** The leader, but every node passes writes on to it. */
        LEADER_THROUGH_ANY,
        /** Every node: there is no leader. */
        ANY
    }

    /** Which node serves a command. */
    @FunctionalInterface
    public interface Homes {
        /** Null when the client has to find out. */
        @Nullable
        NodeId of(Command command);
    }

    /** Which node leads in an epoch. */
    @FunctionalInterface
    public interface Leaders {
        /** Null when that is not fixed beforehand. */
        @Nullable
        NodeId in(long epoch);
    }

    /** A leader takes writes, and every operation is as strong as the protocol's settings say. */
    public static final Service BY_LEADER = by(Writers.LEADER);

    /** Every node takes writes. */
    public static final Service BY_ANY_NODE = by(Writers.ANY);

    public Service {
        replicaReads = List.copyOf(replicaReads);
        reads = List.copyOf(reads);
        writes = List.copyOf(writes);
    }

    private static Service by(Writers writers) {
        List<ConsistencyLevel> strong = List.of(ConsistencyLevel.STRONG);
        List<ConsistencyLevel> atReplicas = List.of(
                ConsistencyLevel.EVENTUAL,
                ConsistencyLevel.SESSION,
                ConsistencyLevel.BOUNDED,
                ConsistencyLevel.QUORUM);
        return new Service(
                writers,
                strong,
                strong,
                false,
                false,
                1,
                command -> null,
                epoch -> null,
                atReplicas,
                false,
                true);
    }

    /** This interface with a leader, to which every node forwards writes. */
    public Service forwardingWrites() {
        return new Service(
                Writers.LEADER_THROUGH_ANY,
                reads,
                writes,
                heedsTokens,
                keepsLocks,
                answers,
                homes,
                leaders,
                replicaReads,
                dottedVersions,
                sums);
    }

    /** With these levels for reads. */
    public Service reading(ConsistencyLevel... levels) {
        return new Service(
                writers,
                List.of(levels),
                writes,
                heedsTokens,
                keepsLocks,
                answers,
                homes,
                leaders,
                replicaReads,
                dottedVersions,
                sums);
    }

    /** With replicas that answer reads at these levels, so that clients ask the nearest one. */
    public Service readingAtReplicas(ConsistencyLevel... levels) {
        return new Service(
                writers,
                reads,
                writes,
                heedsTokens,
                keepsLocks,
                answers,
                homes,
                leaders,
                List.of(levels),
                dottedVersions,
                sums);
    }

    /** With these levels for writes. */
    public Service writing(ConsistencyLevel... levels) {
        return new Service(
                writers,
                reads,
                List.of(levels),
                heedsTokens,
                keepsLocks,
                answers,
                homes,
                leaders,
                replicaReads,
                dottedVersions,
                sums);
    }

    /** With nodes that heed the version which a read demands. */
    public Service heedingTokens() {
        return new Service(
                writers,
                reads,
                writes,
                true,
                keepsLocks,
                answers,
                homes,
                leaders,
                replicaReads,
                dottedVersions,
                sums);
    }

    /** With locks, and a node for each command. */
    public Service keepingLocks(Homes byCommand) {
        return new Service(
                writers,
                reads,
                writes,
                heedsTokens,
                true,
                answers,
                byCommand,
                leaders,
                replicaReads,
                dottedVersions,
                sums);
    }

    /** With a node for each command. */
    public Service servedBy(Homes byCommand) {
        return new Service(
                writers,
                reads,
                writes,
                heedsTokens,
                keepsLocks,
                answers,
                byCommand,
                leaders,
                replicaReads,
                dottedVersions,
                sums);
    }

    /** For clients that believe an answer when this many nodes give it. */
    public Service believing(int equalAnswers) {
        return new Service(
                writers,
                reads,
                writes,
                heedsTokens,
                keepsLocks,
                equalAnswers,
                homes,
                leaders,
                replicaReads,
                dottedVersions,
                sums);
    }

    /** With leaders that are fixed beforehand. */
    public Service ledBy(Leaders byEpoch) {
        return new Service(
                writers,
                reads,
                writes,
                heedsTokens,
                keepsLocks,
                answers,
                homes,
                byEpoch,
                replicaReads,
                dottedVersions,
                sums);
    }

    /** With dotted version vectors. */
    public Service withDottedVersions() {
        return new Service(
                writers,
                reads,
                writes,
                heedsTokens,
                keepsLocks,
                answers,
                homes,
                leaders,
                replicaReads,
                true,
                sums);
    }

    /** With additions that return nothing. */
    public Service withoutSums() {
        return new Service(
                writers,
                reads,
                writes,
                heedsTokens,
                keepsLocks,
                answers,
                homes,
                leaders,
                replicaReads,
                dottedVersions,
                false);
    }

    /** The command as this store offers it. */
    public Command offered(Command command) {
        return !sums && command instanceof Command.Add add
                ? new Command.Add(add.key(), add.delta(), false)
                : command;
    }

    /** Whether there is no leader. */
    public boolean leaderless() {
        return writers == Writers.ANY;
    }

    /**
     * Whether the service offers the level {@code session} without a log, so that a session
     * remembers a version of each object.
     */
    public boolean hasSessionsPerObject() {
        return leaderless() && !heedsTokens && reads.contains(ConsistencyLevel.SESSION);
    }

    /** Whether a client may send a read of this level to any node. */
    public boolean readsAnywhere(ConsistencyLevel level) {
        return writesAnywhere() || replicaReads.contains(level);
    }

    /** Whether a client may send a write to any node. */
    public boolean writesAnywhere() {
        return writers != Writers.LEADER;
    }
}
