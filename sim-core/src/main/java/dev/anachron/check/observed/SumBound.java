package dev.anachron.check.observed;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.check.Effect;
import dev.anachron.check.Operations;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The least sum that a read of a counter may return, or the greatest, and the additions that a read
 * beyond this bound lacks. A sum does not name its parts, so the fewest additions that explain the
 * difference count. Amounts are multiplied by the sign, so both bounds use the same code.
 */
final class SumBound {
    private final int sign;
    private final long start;

    /** The changes that a read must show, in the order of their answers. */
    private final List<RunningSum> required;

    /** The changes in the other direction, which a read may show, in the order of their calls. */
    private final List<RunningSum> allowed;

    private final long largestAmount;

    /** @param sum the amounts of this change and of those before it */
    private record RunningSum(Operation change, long sum) {}

    /**
     * A bound from these additions.
     *
     * @param sign 1 for the least sum, -1 for the greatest
     * @param reset the write from which the sum starts; null for none
     */
    SumBound(int sign, @Nullable Operation reset, List<Operation> additions) {
        this.sign = sign;
        this.start = reset == null ? 0 : Operations.number(Effect.of(reset));
        this.required = runningSums(additions.stream()
                .filter(addition -> addition.ok()
                        && amount(addition) > 0
                        && (reset == null || reset.precedes(addition)))
                .sorted(Comparator.comparingLong(Operation::returnedNanos)));
        this.allowed = runningSums(additions.stream().filter(addition -> amount(addition) < 0));
        this.largestAmount =
                required.stream().mapToLong(step -> amount(step.change)).max().orElse(1);
    }

    private List<RunningSum> runningSums(Stream<Operation> changes) {
        List<RunningSum> steps = new ArrayList<>();
        changes.forEachOrdered(change ->
                steps.add(new RunningSum(change, sum(steps, steps.size()) + amount(change))));
        return steps;
    }

    /**
     * Whether a change in the other direction would explain a wrong sum, too, if it took effect
     * twice.
     */
    boolean isAmbiguous(RequestLog requests) {
        return !allowed.isEmpty()
                && requests.repeatsAddition(allowed.getFirst().change.command().key(), -sign);
    }

    /** What a read lacks by this bound. The latest additions count as missed. */
    ObservedRead observe(Operation read) {
        long shownSum = shownSum(read);
        int end = firstIndex(required, step -> step.change.returnedNanos() >= read.invokedNanos());
        int beyond = firstIndex(required, step -> step.sum > shownSum);
        Operation first = beyond < end ? required.get(beyond).change : null;
        long sum = sum(required, end);
        for (;
                end < required.size()
                        && required.get(end).change.returnedNanos() == read.invokedNanos();
                end++) {
            Operation change = required.get(end).change;
            sum += change.precedes(read) ? amount(change) : 0;
            first = first == null && sum > shownSum ? change : first;
        }
        return new ObservedRead(
                read, first, first == null ? 0 : (int) ((sum - shownSum - 1) / largestAmount + 1));
    }

    /** The fewest of these additions that explain the difference. */
    List<Operation> lacked(Operation read, Predicate<Operation> eligible) {
        List<Operation> candidates = required.stream()
                .map(RunningSum::change)
                .filter(operation -> operation.precedes(read) && eligible.test(operation))
                .sorted(Comparator.comparingLong(operation -> -amount(operation)))
                .toList();
        long unexplained = candidates.stream().mapToLong(this::amount).sum() - shownSum(read);
        int count = 0;
        while (unexplained > 0) {
            unexplained -= amount(candidates.get(count++));
        }
        return candidates.subList(0, count);
    }

    /** The most that the read can contain of the required changes. */
    private long shownSum(Operation read) {
        return Math.max(0, margin(read));
    }

    /** Whether a sum is beyond all that the changes since the start can give. */
    boolean isPassedBy(Operation read) {
        return margin(read) < 0;
    }

    private long margin(Operation read) {
        int called =
                firstIndex(allowed, step -> step.change.invokedNanos() >= read.returnedNanos());
        long allowedSum = sum(allowed, called);
        for (;
                called < allowed.size()
                        && allowed.get(called).change.invokedNanos() == read.returnedNanos();
                called++) {
            allowedSum += read.precedes(allowed.get(called).change)
                    ? 0
                    : amount(allowed.get(called).change);
        }
        return sign * (Operations.number(read.value()) - start) - allowedSum;
    }

    private static long sum(List<RunningSum> steps, int count) {
        return count == 0 ? 0 : steps.get(count - 1).sum;
    }

    private long amount(Operation addition) {
        return sign * Operations.delta(addition);
    }
}
