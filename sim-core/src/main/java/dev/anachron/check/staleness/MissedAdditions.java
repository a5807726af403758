package dev.anachron.check.staleness;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Value;
import dev.anachron.check.Operations;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Finds the committed additions that a read of a counter missed. A read must show the committed
 * sum, and may show any other addition that has begun. A sum does not name its parts, so the latest
 * additions that explain the difference count as missed.
 */
final class MissedAdditions {
    /** With more possible sums, only the least and the greatest are compared. */
    private static final int MOST_SUMS = 256;

    /** The most additions that may or may not be in a sum for which all combinations are tried. */
    private static final int MOST_UNDECIDED = 8;

    private final Direction increments;
    private final Direction decrements;
    private final Sums committed;
    private final Sums neverCommitted;

    /** The committed additions including those of 0, which a read of nil also lacks. */
    private final Sums withZeros;

    /** Additions sorted by a time, such as that of their commit, with their running sums. */
    private static final class Sums {
        final List<Execution> additions;
        final List<Commit> commits;
        final ToLongFunction<Execution> moment;
        final long[] sums;

        Sums(Stream<Execution> some, ToLongFunction<Execution> moment) {
            this.moment = moment;
            additions = some.sorted(Comparator.comparingLong(moment)).toList();
            commits = additions.stream().map(Execution::commit).toList();
            sums = new long[additions.size() + 1];
            for (int i = 0; i < additions.size(); i++) {
                sums[i + 1] = sums[i] + delta(additions.get(i));
            }
        }

        int countBefore(long nanos) {
            return firstIndex(additions, execution -> moment.applyAsLong(execution) >= nanos);
        }

        /**
         * The additions that a read may show although they belong to the instant in which it ended.
         */
        Stream<Execution> lastInstant(Operation read) {
            return additions
                    .subList(
                            countBefore(read.returnedNanos()),
                            countBefore(read.returnedNanos() + 1))
                    .stream()
                    .filter(execution -> execution.mayBeShownBy(read));
        }
    }

    /** The additions, or the subtractions, by their amounts. */
    private static final class Direction {
        final int sign;
        final Sums committed;
        final Sums begun;
        final long largest;

        Direction(int sign, List<Execution> all) {
            this.sign = sign;
            List<Execution> withSign = all.stream()
                    .filter(execution -> sign * delta(execution) > 0)
                    .toList();
            committed = new Sums(
                    withSign.stream().filter(Execution::isCommitted), Execution::committedNanos);
            begun = new Sums(withSign.stream(), Execution::beganNanos);
            largest = withSign.stream()
                    .mapToLong(execution -> sign * delta(execution))
                    .max()
                    .orElse(1);
        }

        /** The sum of the additions that a read may show. */
        long begunSum(Operation read) {
            return begun.sums[begun.countBefore(read.returnedNanos())]
                    + begun.lastInstant(read).mapToLong(MissedAdditions::delta).sum();
        }

        long begunCount(Operation read) {
            return begun.countBefore(read.returnedNanos())
                    + begun.lastInstant(read).count();
        }

        /** What a read lacks even if it shows all that has begun in the other direction. */
        Missed missed(Operation read, Direction other) {
            long shown = Math.max(0, sign * (Operations.sum(read) - other.begunSum(read)));
            int due = committed.countBefore(read.invokedNanos());
            long lacking = sign * committed.sums[due] - shown;
            if (lacking <= 0) {
                return Missed.NOTHING;
            }
            int first =
                    BinarySearch.first(0, due, place -> sign * committed.sums[place + 1] > shown);
            return Missed.inOrder(
                    committed.commits.subList(first, due), (int) ((lacking - 1) / largest + 1));
        }
    }

    MissedAdditions(List<Execution> changes) {
        List<Execution> all =
                changes.stream().filter(execution -> delta(execution) != 0).toList();
        increments = new Direction(1, all);
        decrements = new Direction(-1, all);
        committed =
                new Sums(all.stream().filter(Execution::isCommitted), Execution::committedNanos);
        withZeros = new Sums(
                changes.stream().filter(Execution::isCommitted), Execution::committedNanos);
        neverCommitted = new Sums(
                all.stream().filter(execution -> !execution.isCommitted()), Execution::beganNanos);
    }

    private static long delta(Execution addition) {
        return Operations.delta(addition.command());
    }

    Missed by(Operation read) {
        if (read.value().equals(Value.NIL)) {
            return Missed.inOrder(
                    withZeros.commits.subList(0, withZeros.countBefore(read.invokedNanos())));
        }
        Missed missed = increments.missed(read, decrements);
        missed = missed.count() > 0 ? missed : decrements.missed(read, increments);
        return missed.count() > 0 ? missed : withinBounds(read);
    }

    /**
     * Examines a sum between the least and the greatest possible one. If 5 is committed and 10 is
     * under way, a sum of 10 lacks the 5.
     */
    private Missed withinBounds(Operation read) {
        int due = committed.countBefore(read.invokedNanos());
        long undecided = increments.begunCount(read) + decrements.begunCount(read) - due;
        long sum = Operations.sum(read);
        if (sum == committed.sums[due] || undecided > MOST_UNDECIDED) {
            return Missed.NOTHING;
        }
        List<Execution> optional = new ArrayList<>(neverCommitted.additions.subList(
                0, neverCommitted.countBefore(read.returnedNanos() + 1)));
        optional.removeIf(execution -> !execution.mayBeShownBy(read));
        for (int i = due; optional.size() < undecided; i++) {
            if (committed.additions.get(i).mayBeShownBy(read)) {
                optional.add(committed.additions.get(i));
            }
        }
        SortedSet<Long> possible = new TreeSet<>(List.of(committed.sums[due]));
        optional.forEach(execution -> addEachWith(delta(execution), possible));
        int first = due;
        while (!possible.contains(sum) && first > 0 && possible.size() <= MOST_SUMS) {
            addEachWith(-delta(committed.additions.get(--first)), possible);
        }
        // No missed addition explains a sum that is too great, or forged.
        return first == due || !possible.contains(sum)
                ? Missed.NOTHING
                : Missed.inOrder(committed.commits.subList(first, due), 1);
    }

    private static void addEachWith(long delta, SortedSet<Long> sums) {
        sums.addAll(sums.stream().map(sum -> sum + delta).toList());
    }
}
