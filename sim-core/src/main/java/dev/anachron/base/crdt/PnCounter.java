package dev.anachron.base.crdt;

import dev.anachron.base.Description;
import dev.anachron.base.Value;

import org.jspecify.annotations.Nullable;

/**
 * A counter that grows and shrinks (RR-7506, section 3.1), made of two that only grow. With a
 * single one, the maximum of two counts would undo a subtraction.
 *
 * <p>A deletion records the counts that its replica has seen. They are subtracted once, however
 * many replicas delete them, and additions that it did not know stay.
 *
 * @param changes how often each replica has added, since a sum of 0 does not show that
 * @param deleted the counts that deletions have seen; null before the first one
 */
public record PnCounter(
        GCounter additions,
        GCounter subtractions,
        GCounter changes,
        @Nullable PnCounter deleted) implements Crdt<PnCounter> {
    public static final PnCounter ZERO =
            new PnCounter(GCounter.ZERO, GCounter.ZERO, GCounter.ZERO, null);

    /** A negative amount is subtracted. */
    public PnCounter plus(long replica, long amount) {
        GCounter more = changes.plus(replica, 1);
        return amount >= 0
                ? new PnCounter(additions.plus(replica, amount), subtractions, more, deleted)
                : new PnCounter(additions, subtractions.plus(replica, -amount), more, deleted);
    }

    /** Only the counts of one replica. */
    public PnCounter of(long replica) {
        return new PnCounter(
                additions.of(replica), subtractions.of(replica), changes.of(replica), deleted);
    }

    /**
     * Deletes the counts of an earlier state. As an operation, it must be applied after their
     * additions.
     */
    public PnCounter without(PnCounter seen) {
        PnCounter counts = new PnCounter(seen.additions, seen.subtractions, seen.changes, null);
        return new PnCounter(additions, subtractions, changes, merged(deleted, counts));
    }

    @Override
    public PnCounter merge(PnCounter other) {
        return new PnCounter(
                additions.merge(other.additions),
                subtractions.merge(other.subtractions),
                changes.merge(other.changes),
                merged(deleted, other.deleted));
    }

    private static @Nullable PnCounter merged(
            @Nullable PnCounter counter, @Nullable PnCounter other) {
        return counter == null ? other : other == null ? counter : counter.merge(other);
    }

    public long sum() {
        return additions.sum() - subtractions.sum() - (deleted == null ? 0 : deleted.sum());
    }

    /** The sum; nothing if all additions are deleted. */
    @Override
    public Value value() {
        return deleted != null && deleted.changes.equals(changes) ? Value.NIL : Value.of(sum());
    }

    @Override
    public void describe(Description to) {
        to.value(additions);
        if (!subtractions.counts().isEmpty()) {
            to.word("minus").value(subtractions);
        }
        if (deleted != null) {
            to.word("deleted").value(deleted);
        }
    }
}
