package dev.anachron.check.measure;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.order.Effect;
import dev.anachron.history.Operation;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The final state of a counter.
 *
 * @param shown the result of its last read
 * @param acknowledged the least sum: of all additions that were acknowledged before this read, and of
 *     the subtractions that may have taken effect
 * @param asked the greatest sum: of all additions that may have taken effect, and of the subtractions
 *     that were acknowledged
 */
record Counted(long shown, long acknowledged, long asked) {
    /** The sum over all counters; {@code NaN} if none was read at the end. */
    static double of(Dossier run, ToLongFunction<Counted> number) {
        List<LastReads.Seen> all =
                LastReads.of(run).stream().filter(Counted::isCounter).toList();
        return LastReads.sumOfWorst(all, seen -> number.applyAsLong(of(seen)));
    }

    private static boolean isCounter(LastReads.Seen seen) {
        return seen.changes().stream().anyMatch(change -> change.command() instanceof Command.Add);
    }

    private static Counted of(LastReads.Seen seen) {
        long shown = number(seen.read().value());
        List<Operation> overwrites = seen.overwrites();
        // The sum starts from any write that no later one has certainly replaced.
        LongSummaryStatistics start = overwrites.stream()
                .filter(one -> overwrites.stream().noneMatch(later -> replaces(later, one, seen)))
                .mapToLong(one -> number(Effect.of(one)))
                .summaryStatistics();
        if (overwrites.stream().noneMatch(one -> one.ok() && one.precedes(seen.read()))) {
            start.accept(0);
        }
        List<Operation> perhaps = seen.perhapsDone()
                .filter(change ->
                        overwrites.stream().noneMatch(later -> replaces(later, change, seen)))
                .toList();
        return new Counted(
                shown,
                start.getMin() + sum(seen.done(), 1) + sum(perhaps.stream(), -1),
                start.getMax() + sum(perhaps.stream(), 1) + sum(seen.done(), -1));
    }

    private static boolean replaces(Operation overwrite, Operation change, LastReads.Seen seen) {
        return overwrite.ok() && change.precedes(overwrite) && overwrite.precedes(seen.read());
    }

    private static long number(@Nullable Value value) {
        return value instanceof Value.Int known ? known.number() : 0;
    }

    /** The sum of the additions with this sign. */
    private static long sum(Stream<Operation> changes, int sign) {
        return changes.filter(change -> change.command() instanceof Command.Add)
                .mapToLong(change -> ((Command.Add) change.command()).delta())
                .filter(delta -> Long.signum(delta) == sign)
                .sum();
    }
}
