package dev.anachron.client;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.spi.ConsistencyLevel;

import java.util.List;

/**
 * The settings of a client.
 *
 * @param id its name
 * @param sees the nodes that it can reach, at least one
 * @param pace the times of its operations
 * @param levels the levels of its operations
 * @param policy decides which node it asks for a read, and for a write if every node accepts writes
 * @param rules the guarantees for its session
 * @param retryNanos the time without an answer after which it asks the next node
 * @param timeoutNanos the time after which it gives an operation up as {@code info}
 * @param insistence whether it waits for answers, and pauses between attempts
 * @param active when its workload begins and ends
 */
public record ClientSettings(
        NodeId id,
        List<NodeId> sees,
        Pace pace,
        Levels levels,
        ReadPolicy policy,
        SessionRules rules,
        long retryNanos,
        long timeoutNanos,
        Insistence insistence,
        Active active) {
    /**
     * A client that is always active, waits for each answer, and does not pause between two
     * attempts.
     */
    public ClientSettings(
            NodeId id,
            List<NodeId> sees,
            Pace pace,
            Levels levels,
            ReadPolicy policy,
            SessionRules rules,
            long retryNanos,
            long timeoutNanos) {
        this(
                id,
                sees,
                pace,
                levels,
                policy,
                rules,
                retryNanos,
                timeoutNanos,
                Insistence.USUAL,
                Active.ALWAYS);
    }

    /** Another client that behaves like this one. */
    public ClientSettings named(NodeId other) {
        return named(other, sees);
    }

    /** Another client that behaves like this one, at these nodes. */
    public ClientSettings named(NodeId other, List<NodeId> nodes) {
        return new ClientSettings(
                other,
                nodes,
                pace,
                levels,
                policy,
                rules,
                retryNanos,
                timeoutNanos,
                insistence,
                active);
    }

    /** This client with another timeout. If it does not retry before its timeout, that stays so. */
    public ClientSettings timingOutAfter(long nanos) {
        long retry = retryNanos == timeoutNanos ? nanos : retryNanos;
        return new ClientSettings(
                id, sees, pace, levels, policy, rules, retry, nanos, insistence, active);
    }

    /** This client with a workload that ends at this moment, or sooner. */
    public ClientSettings endingBy(long nanos) {
        return nanos >= active.untilNanos()
                ? this
                : new ClientSettings(
                        id,
                        sees,
                        pace,
                        levels,
                        policy,
                        rules,
                        retryNanos,
                        timeoutNanos,
                        insistence,
                        new Active(active.fromNanos(), nanos));
    }

    /** The time in which a workload begins operations. */
    public record Active(long fromNanos, long untilNanos) {
        public static final Active ALWAYS = new Active(0, SimTime.NEVER);
    }

    /** The levels of reads and of all other operations. */
    public record Levels(ConsistencyLevel reads, ConsistencyLevel writes) {
        ConsistencyLevel of(Command command) {
            return command.readsOnly() ? reads : writes;
        }
    }

    /** When a client issues the next operation. */
    public sealed interface Pace {
        /**
         * At random instants with this average number per second. If the client still waits for an
         * answer, it skips the instant, gives up the old operation or uses a further connection, as
         * {@link Insistence} sets.
         */
        record Rate(double perSecond) implements Pace {}

        /** This long after the last operation ended. */
        record Think(long nanos) implements Pace {}

        /** Only the operations of the script. */
        record Scripted() implements Pace {}
    }
}
