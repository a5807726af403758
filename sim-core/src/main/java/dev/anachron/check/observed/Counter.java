package dev.anachron.check.observed;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A read of a counter misses additions if its sum is out of their {@linkplain SumBound bounds}. */
final class Counter implements DataType {
    private final Dossier run;
    private final List<Period> periods = new ArrayList<>();

    /**
     * The time from a write or deletion of the whole counter to the call of the next one.
     *
     * @param reset null for the time before the first
     * @param bounds empty if another write may have come after this one
     */
    private record Period(@Nullable Operation reset, long untilNanos, List<SumBound> bounds) {}

    Counter(Accesses accesses, Dossier run) {
        this.run = run;
        List<Operation> additions = new ArrayList<>();
        Operation reset = null;
        Operation earlier = null;
        for (Operation change : accesses.changes()) {
            if (change.command() instanceof Command.Add) {
                additions.add(change);
            } else {
                addPeriod(earlier, reset, change.invokedNanos(), additions);
                additions.removeIf(one -> one.precedes(change));
                earlier = Writes.lastToEnd(earlier, reset);
                reset = change;
            }
        }
        addPeriod(earlier, reset, SimTime.NEVER, additions);
    }

    private void addPeriod(
            @Nullable Operation earlier,
            @Nullable Operation reset,
            long untilNanos,
            List<Operation> additions) {
        boolean known = earlier == null || reset == null || earlier.precedes(reset);
        periods.add(new Period(
                reset,
                untilNanos,
                known
                        ? List.of(
                                new SumBound(1, reset, additions),
                                new SumBound(-1, reset, additions))
                        : List.of()));
    }

    private Period period(Operation read) {
        return periods.get(firstIndex(periods, one -> one.untilNanos > read.returnedNanos()));
    }

    @Override
    public @Nullable ObservedRead observe(Operation read) {
        if (!(read.value() instanceof Value.Int) && !Value.isEmpty(read.value())) {
            return null;
        }
        Period period = period(read);
        for (SumBound bound : period.bounds) {
            ObservedRead found = bound.observe(read);
            if (found.missed() > 0) {
                return bound.isAmbiguous(RequestLog.of(run)) ? null : found;
            }
        }
        return Accesses.isStart(period.reset) ? ObservedRead.of(read, List.of()) : null;
    }

    @Override
    public List<Operation> neverShown(
            Operation read, List<ObservedRead> later, Predicate<Operation> due) {
        int atMost = Integer.MAX_VALUE;
        for (int i = 0; i < later.size() && atMost > 0; i++) {
            atMost = Math.min(atMost, later.get(i).missed());
        }
        return period(read).bounds.stream()
                .flatMap(bound -> bound.lacked(read, due).stream())
                .limit(atMost)
                .toList();
    }
}
