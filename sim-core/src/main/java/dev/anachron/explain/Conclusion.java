package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.check.Change;
import dev.anachron.check.lock.LostUpdate;
import dev.anachron.history.Operation;
import dev.anachron.trace.Storm;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last claim of a story, which states the damage, such as a lost write or a stale read. A
 * <i>change</i> is any write, addition or deletion.
 */
public sealed interface Conclusion extends Claim {
    /** A conclusion about one operation of a client. */
    sealed interface AboutOperation extends Conclusion, OfOperation {}

    /**
     * The run ended in a storm.
     *
     * @param served the operations that began during the storm and succeeded
     */
    record Stormed(long atNanos, Storm storm, long served) implements Conclusion {}

    /**
     * A change that was acknowledged or committed is lost.
     *
     * @param left the nodes that still have the change, and do not pass it on
     * @param remaining the final value of the object; null if the store does not report it
     */
    record Lost(
            long atNanos,
            Change change,
            List<NodeId> left,
            @Nullable Value remaining) implements Conclusion {}

    /**
     * An answer lacked a change that had been done before.
     *
     * @param sinceNanos when that change was acknowledged, or else committed
     */
    record Stale(
            long atNanos, Operation operation, Change change, long sinceNanos, boolean acknowledged)
            implements AboutOperation {}

    /**
     * A read contradicts an earlier one.
     *
     * @param older whether the read returned an older version
     * @param item an item that the earlier read had and this one lacks
     */
    record WentBack(
            long atNanos,
            Operation operation,
            Operation before,
            boolean older,
            @Nullable Value item)
            implements AboutOperation {}

    /** Each of two changes was answered by a node that had never received the other change. */
    record Apart(long atNanos, Operation operation, Operation other) implements AboutOperation {}

    /**
     * Two clients took one name: a client's read ({@code look}) found it free before the
     * {@code other} write was done, and then it wrote, too.
     */
    record BothTook(long atNanos, Operation operation, Operation look, Operation other)
            implements AboutOperation {}

    /** A read found an item whose removal had been acknowledged. */
    record Returned(long atNanos, Operation operation, Operation removal, Value item)
            implements AboutOperation {}

    /** One request took effect more than once. */
    record DoneAgain(long atNanos, Operation operation, int count) implements AboutOperation {}

    /** After its client had given up, one read did not find a write, and a later one did. */
    record TookEffectLate(long atNanos, Operation operation, Operation missed, Operation found)
            implements AboutOperation {}

    /**
     * Two reads differed, although the last change of their object had ended this long before both.
     */
    record Diverged(long atNanos, Operation operation, Operation other, long quietNanos)
            implements AboutOperation {}

    /** A read returned a value that no client had asked to write. */
    record Unwritten(long atNanos, Operation operation) implements AboutOperation {}

    /**
     * A read of a counter was below the sum of the additions that had been acknowledged before it.
     */
    record ShortSum(long atNanos, Operation operation, long least) implements AboutOperation {}

    /** A fault altered the answer on its way to the client. */
    record Altered(long atNanos, Operation operation) implements AboutOperation {}

    /**
     * No store with a single copy could have given this answer, and no more specific conclusion
     * fits.
     */
    record Unexplained(long atNanos, Operation operation) implements AboutOperation {}

    /**
     * A read found nothing where a value had been.
     *
     * @param deletion the last change before the read
     */
    record Empty(long atNanos, Operation operation, Operation deletion) implements AboutOperation {}

    /**
     * A write arrived after its lock had gone to another client, or an older write came after a
     * newer one.
     *
     * @param successor the client that had the lock after the late writer
     * @param both whether the successor had written, too
     */
    record SharedLock(
            long atNanos,
            Operation operation,
            @Nullable NodeId successor,
            boolean both,
            @Nullable LostUpdate update)
            implements AboutOperation {}

    /** Facts contradict an invariant; the last one broke it. */
    record Broken(long atNanos, List<Noted> facts) implements Conclusion {}

    /**
     * An extra remark: of all reads in the run, this one went back furthest behind an earlier read.
     */
    record Furthest(long atNanos, Operation operation, Operation before)
            implements AboutOperation {}

    /** An extra remark: of {@code count} stale reads in the run, this one had the oldest answer. */
    record Stalest(long atNanos, Operation operation, long staleNanos, long count)
            implements AboutOperation {}
}
