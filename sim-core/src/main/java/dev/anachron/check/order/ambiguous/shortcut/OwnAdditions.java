package dev.anachron.check.order.ambiguous.shortcut;

import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.SessionStep;

import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Tries to prove read your writes for a counter without a search. Each sum that a client read must
 * consist of all its earlier acknowledged additions, plus any of those that overlap the read or
 * come from other clients.
 */
public final class OwnAdditions {
    /**
     * The least sum of the optional additions, which a read may or may not include; every sum up to
     * {@link #range} above it is possible, too.
     */
    private long leastSum;

    private long range;

    /** The client's additions that have begun, and those of them that were acknowledged. */
    private Sums invoked = Sums.NONE;

    private Sums acknowledged = Sums.NONE;

    /**
     * The sums of some additions. An addition "leaves no gap" if the possible sums remain a range.
     * With the sums 0 to 2, adding 3 gives 0 to 5, but adding 4 leaves a gap at 3.
     *
     * @param any whether there is one, so that the counter has a value
     * @param all the sum of all of them
     * @param down the sum of the negative ones that leave no gap
     * @param up the sum of the positive ones that leave no gap
     */
    private record Sums(boolean any, long all, long down, long up) {
        static final Sums NONE = new Sums(false, 0, 0, 0);

        Sums plus(long delta, boolean gapless) {
            long part = gapless ? delta : 0;
            return new Sums(true, all + delta, down + Math.min(part, 0), up + Math.max(part, 0));
        }
    }

    private OwnAdditions() {}

    /**
     * Whether clients only add to the object, and some choice of additions gives the sum of each
     * read. If not, a search may still find one.
     */
    public static boolean explainReads(History object) {
        List<Operation> additions = object.operations().stream()
                .filter(Operation::mayChange)
                .sorted(Comparator.comparingLong(
                        operation -> Math.abs(Operations.delta(operation))))
                .toList();
        return ObjectKind.of(additions) instanceof ObjectKind.Counter counter
                && counter.resets() == ObjectKind.Resets.NONE
                && SessionStep.byClient(object.operations()).values().stream()
                        .filter(steps ->
                                steps.stream().anyMatch(step -> step.operation().isRead()))
                        .allMatch(steps -> noReadFallsBehind(steps)
                                && new OwnAdditions().hasPossibleSums(steps, additions));
    }

    /**
     * Other clients' additions may make up for a lost one. So no read may have an older version, or
     * a smaller sum, than its client got for an addition.
     */
    private static boolean noReadFallsBehind(List<SessionStep> session) {
        Version newest = Version.NONE;
        long greatest = Long.MIN_VALUE;
        for (SessionStep step : session) {
            Operation operation = step.operation();
            if (step.answer() && !operation.isRead() && !operation.version().equals(Version.NONE)) {
                newest = newest.max(operation.version());
                greatest = operation.command().answers()
                        ? Math.max(greatest, Operations.sum(operation))
                        : greatest;
            } else if (!step.answer()
                    && operation.ok()
                    && operation.isRead()
                    && (operation.version().compareTo(newest) < 0
                            || Operations.sum(operation) < greatest)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Follows one client's steps. An addition is optional from its beginning, and due for the reads
     * that begin after its answer.
     */
    private boolean hasPossibleSums(List<SessionStep> session, List<Operation> smallestFirst) {
        for (Operation other : smallestFirst) {
            if (other.process() == Operation.BEFORE_ALL) {
                acknowledged = acknowledged.plus(Operations.delta(other), false);
            } else if (!other.sameClient(session.getFirst().operation())) {
                addOptional(Operations.delta(other));
            }
        }
        Map<Integer, Sums> acknowledgedBeforeRead = new LinkedHashMap<>();
        BitSet gapless = new BitSet();
        for (SessionStep step : session) {
            Operation operation = step.operation();
            long delta = operation.mayChange() ? Operations.delta(operation) : 0;
            if (operation.isRead() && !step.answer()) {
                acknowledgedBeforeRead.put(step.place(), acknowledged);
            } else if (operation.isRead()) {
                if (!isPossibleSum(
                        operation.value(),
                        Objects.requireNonNull(acknowledgedBeforeRead.remove(step.place())))) {
                    return false;
                }
            } else if (operation.mayChange() && step.answer()) {
                acknowledged = acknowledged.plus(delta, gapless.get(step.place()));
            } else if (operation.mayChange() && operation.ok()) {
                gapless.set(step.place(), leavesNoGap(delta));
                invoked = invoked.plus(delta, leavesNoGap(delta));
            } else {
                addOptional(delta);
            }
        }
        return true;
    }

    private boolean leavesNoGap(long delta) {
        return -range - 1 <= delta && delta <= range + 1;
    }

    /**
     * Widens the range of possible sums by an addition that a read may or may not include, unless
     * that leaves a gap.
     */
    private void addOptional(long delta) {
        if (leavesNoGap(delta)) {
            range += Math.abs(delta);
            leastSum += Math.min(delta, 0);
        }
    }

    /**
     * Whether the answer is the due additions plus optional ones, including the client's own that
     * overlap the read.
     */
    private boolean isPossibleSum(Value answer, Sums due) {
        long rest = Operations.number(answer) - due.all() - leastSum;
        return (answer instanceof Value.Int || (!due.any() && answer.equals(Value.NIL)))
                && invoked.down() - due.down() <= rest
                && rest <= range + invoked.up() - due.up();
    }
}
