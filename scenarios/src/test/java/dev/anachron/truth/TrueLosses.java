package dev.anachron.truth;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import dev.anachron.truth.Contents.Copies;
import dev.anachron.truth.Contents.Copy;
import dev.anachron.truth.Contents.Log;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides from the nodes' contents which acknowledged writes are lost. */
final class TrueLosses {
    private final NodeStates states;
    private final Changes changes;

    /** By object, the copies of all nodes together, from each moment on. */
    private final Map<String, NavigableMap<Long, List<Copy>>> copies = new TreeMap<>();

    TrueLosses(NodeStates states) {
        this.states = states;
        this.changes = new Changes(states.run);
    }

    /** The writes that no primary of the last epoch has in its log. */
    List<Operation> ofLog() {
        List<Log> primaries =
                states.atTheEnd().map(Log.class::cast).filter(Log::leads).toList();
        long lastEpoch = primaries.stream().mapToLong(Log::epoch).max().orElseThrow();
        List<Contents.Entry> served = primaries.stream()
                .filter(log -> log.epoch() == lastEpoch)
                .flatMap(log -> log.entries().stream())
                .toList();
        return changes.acknowledged()
                .filter(write -> !changes.isIn(served, write))
                .toList();
    }

    /** The lost writes of registers, and the lost insertions and removals of a set. */
    List<Operation> ofCopies() {
        return changes.acknowledged().filter(this::isLost).toList();
    }

    /** How many more additions were acknowledged than the sum has in the end. */
    long additionsAtLeast() {
        return changes.acknowledged().count() - finalSum();
    }

    /** An addition without an answer may be in the sum in place of an acknowledged one. */
    long additionsAtMost() {
        return changes.all().size() - finalSum();
    }

    private long finalSum() {
        return finalCopies(changes.all().getFirst())
                .mapToLong(copy -> ((Value.Int) copy.value()).number())
                .max()
                .orElse(0);
    }

    private boolean isLost(Operation change) {
        return switch (change.command()) {
            case Command.Write write ->
                vanishes(
                        change,
                        copy -> copy.value().equals(write.value()),
                        copy -> changes.replaces(copy, change),
                        SimTime.NEVER);
            case Command.Insert insert ->
                vanishes(change, copy -> copy.has(insert.item()), _ -> false, removedAt(insert));
            case Command.Remove remove -> isUndone(change, remove.item());
            default -> throw new IllegalArgumentException(change.text());
        };
    }

    /**
     * Whether no node has a change or a replacement at some moment, and the change never comes
     * back. A message that is under way can bring it back to a replica.
     */
    private boolean vanishes(
            Operation change, Predicate<Copy> shows, Predicate<Copy> replaces, long untilNanos) {
        NavigableMap<Long, List<Copy>> all = copiesOf(change);
        long fromNanos = all.floorKey(changes.answeredNanos(change));
        boolean vanished = false;
        for (Map.Entry<Long, List<Copy>> moment : all.tailMap(fromNanos).entrySet()) {
            List<Copy> held = moment.getValue();
            if (held.stream().anyMatch(shows.and(copy -> !copy.isHint()))) {
                vanished = false;
            } else if (moment.getKey() < untilNanos
                    && held.stream().noneMatch(shows.or(replaces))) {
                vanished = true;
            }
        }
        return vanished;
    }

    private long removedAt(Command.Insert insert) {
        return changes.of(new Command.Remove(insert.key(), insert.item()))
                .map(Operation::invokedNanos)
                .orElse(SimTime.NEVER);
    }

    /**
     * Whether the item of a removal is there in the end, or no copy had dropped it at the answer.
     */
    private boolean isUndone(Operation removal, Value item) {
        List<Copy> atTheAnswer =
                copiesOf(removal).floorEntry(changes.answeredNanos(removal)).getValue();
        return finalCopies(removal).anyMatch(copy -> copy.has(item))
                || (!atTheAnswer.isEmpty()
                        && atTheAnswer.stream().allMatch(copy -> copy.has(item)));
    }

    /**
     * Whether the merged set is the same with and without a change. That is so for an insertion
     * whose item is removed later, and for a removal at a node that lacks the item.
     */
    boolean leavesNoTraceInAMerge(Operation change) {
        return switch (change.command()) {
            case Command.Insert insert -> removedAt(insert) != SimTime.NEVER;
            case Command.Remove remove -> !foundItsItem(change, remove);
            default -> false;
        };
    }

    private boolean foundItsItem(Operation removal, Command.Remove remove) {
        Contents before = states.at(
                Objects.requireNonNull(removal.servedBy()), changes.arrivedNanos(removal) - 1);
        return ((Copies) before)
                .of(remove.key()).stream().anyMatch(copy -> copy.has(remove.item()));
    }

    private Stream<Copy> finalCopies(Operation change) {
        return copiesOf(change).lastEntry().getValue().stream();
    }

    private NavigableMap<Long, List<Copy>> copiesOf(Operation change) {
        return copies.computeIfAbsent(change.command().key(), states::copiesOf);
    }
}
