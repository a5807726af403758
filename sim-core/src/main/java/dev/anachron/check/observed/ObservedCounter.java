package dev.anachron.check.observed;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the additions that a read of a counter misses: its sum must lie within the {@linkplain
 * SumBound bounds} that the additions since the last write or deletion allow.
 */
final class ObservedCounter implements DataType {
    private final Dossier run;
    private final Writes acknowledged = new Writes();
    private final List<Period> periods = new ArrayList<>();

    /**
     * The time from a write or deletion of the whole counter to the call of the next one.
     *
     * @param reset null for the time before the first
     * @param next null for the time after the last
     * @param bounds empty if another write may have come after this one
     */
    private record Period(
            @Nullable Operation reset, @Nullable Operation next, List<SumBound> bounds) {}

    ObservedCounter(Accesses accesses, Dossier run) {
        this.run = run;
        List<Operation> additions = new ArrayList<>();
        Operation reset = null;
        Operation earlier = null;
        for (Operation change : accesses.changes()) {
            if (change.command() instanceof Command.Add) {
                additions.add(change);
                if (change.ok()) {
                    acknowledged.add(change);
                }
            } else {
                addPeriod(earlier, reset, change, additions);
                additions.removeIf(addition -> addition.precedes(change));
                earlier = Writes.lastToEnd(earlier, reset);
                reset = change;
            }
        }
        addPeriod(earlier, reset, null, additions);
    }

    private void addPeriod(
            @Nullable Operation earlier,
            @Nullable Operation reset,
            @Nullable Operation next,
            List<Operation> additions) {
        boolean orderIsKnown = earlier == null || reset == null || earlier.precedes(reset);
        periods.add(new Period(
                reset,
                next,
                orderIsKnown
                        ? List.of(
                                new SumBound(1, reset, additions),
                                new SumBound(-1, reset, additions))
                        : List.of()));
    }

    private Period period(Operation read) {
        int earliest = firstIndex(
                periods,
                period ->
                        period.next == null || period.next.invokedNanos() >= read.returnedNanos());
        return periods.subList(earliest, periods.size()).stream()
                .filter(period -> period.next == null || read.precedes(period.next))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public @Nullable ObservedRead observe(Operation read) {
        if (!(read.value() instanceof Value.Int) && !Value.isEmpty(read.value())) {
            return null;
        }
        Period period = period(read);
        if (hasNoValue(read, period)) {
            ObservedRead found = acknowledged.missedSince(period.reset, read);
            if (found.missed() > 0) {
                return found;
            }
        }
        for (SumBound bound : period.bounds) {
            ObservedRead found = bound.observe(read);
            if (found.missed() > 0) {
                return bound.isAmbiguous(RequestLog.of(run)) ? null : found;
            }
        }
        Operation reset = period.reset;
        if (reset == null || Accesses.isStart(reset)) {
            return ObservedRead.of(read, List.of());
        }
        boolean lacksReset = reset.precedes(read)
                && period.bounds.stream()
                        .anyMatch(bound ->
                                bound.isPassedBy(read) && !bound.isAmbiguous(RequestLog.of(run)));
        return lacksReset ? ObservedRead.of(read, List.of(reset)) : null;
    }

    /** A read that finds no value lacks all additions, even if they cancel out. */
    private static boolean hasNoValue(Operation read, Period period) {
        return read.value().equals(Value.NIL) && !period.bounds.isEmpty();
    }

    @Override
    public List<Operation> neverShown(
            Operation read, List<ObservedRead> later, Predicate<Operation> due) {
        int atMost = Integer.MAX_VALUE;
        for (int i = 0; i < later.size() && atMost > 0; i++) {
            atMost = Math.min(atMost, later.get(i).missed());
        }
        Period period = period(read);
        Stream<Operation> lacked = hasNoValue(read, period)
                ? acknowledged.between(period.reset, read).stream().filter(due)
                : period.bounds.stream().flatMap(bound -> bound.lacked(read, due).stream());
        return lacked.limit(atMost).toList();
    }
}
