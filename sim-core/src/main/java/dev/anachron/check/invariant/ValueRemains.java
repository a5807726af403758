package dev.anachron.check.invariant;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.Effect;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.check.lost.SetItems;
import dev.anachron.check.observed.RequestLog;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.spi.FinalState;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tells {@link Durability} whether a change survives, by comparing it with the store's final
 * values. Versions alone do not always show that: a merge of CRDTs can drop a change although the
 * replica has a later version, and a cached copy expires.
 */
final class ValueRemains implements Remains {
    private final FinalState state;
    private final Dossier part;
    private final Remains byVersions;
    private final BitSet lost = new BitSet();

    /**
     * Compares the changes of each object with its final values.
     *
     * @param byVersions also knows changes that were lost and overwritten later, which no value
     *     shows
     */
    ValueRemains(FinalState state, Dossier part, Remains byVersions) {
        this.state = state;
        this.part = part;
        this.byVersions = byVersions;
        for (History ofObject : part.byObject()) {
            markLosses(ofObject);
        }
    }

    @Override
    public boolean has(Operation change) {
        return !lost.get(change.id()) && hasVersion(change);
    }

    private boolean hasVersion(Operation change) {
        return byVersions.isUnknown() || byVersions.has(change);
    }

    @Override
    public String without(Operation change) {
        String key = change.command().key();
        return hasVersion(change)
                ? ", and in the end the replicas together have " + key + " = "
                        + Value.brief(state.values(key).getFirst())
                        + (change.command() instanceof Command.Remove
                                ? ", with the item."
                                : change.command() instanceof Command.Add
                                        ? ", which lacks it or another addition."
                                        : ", without it.")
                : byVersions.without(change);
    }

    @Override
    public boolean isUnknown() {
        return false;
    }

    /**
     * Marks the lost changes of one object. It skips a counter or collection that was overwritten
     * or deleted, whose value proves nothing.
     */
    private void markLosses(History ofObject) {
        List<Operation> changes =
                ofObject.operations().stream().filter(Operation::mayChange).toList();
        ObjectKind kind = part.kind(ofObject);
        if (changes.isEmpty() || kind.resets() != ObjectKind.Resets.NONE) {
            return;
        }
        List<Value> values = state.values(changes.getFirst().command().key());
        switch (kind) {
            case ObjectKind.Counter _ -> markLostAdditions(changes, values);
            case ObjectKind.ItemSet _ -> {
                markLostInsertions(changes, values);
                UndoneRemovals.of(ofObject, values, part.trace())
                        .forEach(removal -> lost.set(removal.id()));
            }
            case ObjectKind.ItemList _, ObjectKind.Text _ -> markLostAppends(changes, values);
            case ObjectKind.Register _ -> markLostWrites(changes, values);
            case ObjectKind.Queue _, ObjectKind.Mixed _, ObjectKind.Other _ -> {}
        }
    }

    /** A write is lost if only values remain whose writes had ended before it began. */
    private void markLostWrites(List<Operation> changes, List<Value> values) {
        List<Operation> remaining = changes.stream()
                .filter(change -> values.contains(Effect.of(change)))
                .toList();
        Operation latest = null;
        for (Operation write : remaining) {
            latest = latest == null || write.latestEffectNanos() >= latest.latestEffectNanos()
                    ? write
                    : latest;
        }
        for (Operation change : changes) {
            if (latest == null || latest.precedes(change)) {
                lost.set(change.id());
            }
        }
    }

    /**
     * An item is lost if it is missing, and all requests to remove it had ended before its
     * insertion began.
     */
    private void markLostInsertions(List<Operation> changes, List<Value> values) {
        Map<Value, Operation> lastRemovals = new LinkedHashMap<>();
        for (Operation change : changes) {
            if (change.command() instanceof Command.Remove remove) {
                lastRemovals.merge(
                        remove.item(),
                        change,
                        (left, right) -> left.latestEffectNanos() > right.latestEffectNanos()
                                ? left
                                : right);
            }
        }
        for (Operation change : changes) {
            if (change.command() instanceof Command.Insert insert
                    && values.stream().noneMatch(value -> SetItems.has(value, insert.item()))) {
                Operation removal = lastRemovals.get(insert.item());
                lost.set(change.id(), removal == null || removal.precedes(change));
            }
        }
    }

    private void markLostAppends(List<Operation> changes, List<Value> values) {
        for (Operation change : changes) {
            Value item = ((Command.Append) change.command()).item();
            lost.set(
                    change.id(),
                    values.stream().noneMatch(value -> Value.hasAppended(value, item)));
        }
    }

    /**
     * A sum does not name its parts, so the fewest additions count as lost that explain the
     * difference.
     */
    private void markLostAdditions(List<Operation> changes, List<Value> values) {
        if (values.stream().allMatch(Value.NIL::equals)) {
            changes.forEach(change -> lost.set(change.id()));
            return;
        }
        for (int sign : new int[] {1, -1}) {
            long leastSum = 0;
            List<Operation> candidates = new ArrayList<>();
            for (Operation change : changes) {
                long amount = sign * Operations.delta(change);
                if (change.ok() && hasVersion(change)) {
                    leastSum += amount;
                    if (amount > 0) {
                        candidates.add(change);
                    }
                } else {
                    leastSum += Math.min(0, amount);
                }
            }
            long sum = values.stream()
                    .mapToLong(
                            value -> value instanceof Value.Int known ? sign * known.number() : 0)
                    .max()
                    .orElse(0);
            if (sum < leastSum && !candidates.isEmpty() && !mayCountTwice(changes, -sign)) {
                markLostWorth(leastSum - sum, candidates);
            }
        }
    }

    private void markLostWorth(long difference, List<Operation> candidates) {
        candidates.sort(Comparator.comparingLong(
                        (Operation operation) -> -Math.abs(Operations.delta(operation)))
                .thenComparingLong(this::nanosUntilCrash));
        long unexplained = difference;
        Operation smallestKept = null;
        for (Operation candidate : candidates) {
            if (Math.abs(Operations.delta(candidate)) <= unexplained) {
                lost.set(candidate.id());
                unexplained -= Math.abs(Operations.delta(candidate));
            } else {
                smallestKept = candidate;
            }
        }
        if (unexplained > 0 && smallestKept != null) {
            lost.set(smallestKept.id());
        }
    }

    /**
     * Of equal additions, the one that had least time to reach other nodes is most likely the lost
     * one.
     */
    private long nanosUntilCrash(Operation addition) {
        return Stream.ofNullable(addition.servedBy())
                .flatMap(node -> part.timeline().crashes(node, addition.invokedNanos()))
                .mapToLong(crash -> crash.fromNanos() - addition.invokedNanos())
                .findFirst()
                .orElse(SimTime.NEVER);
    }

    /**
     * Whether an addition with this sign arrived twice, which would explain the difference as well
     * as a loss.
     */
    private boolean mayCountTwice(List<Operation> changes, int sign) {
        String key = changes.getFirst().command().key();

        return changes.stream().anyMatch(change -> sign * Operations.delta(change) > 0)
                && RequestLog.of(part).repeatsAddition(key, sign);
    }
}
