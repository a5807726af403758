package dev.anachron.check.staleness;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Effect;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds the commits of one object that a read missed, in a store without a leader.
 * {@link WriteOrder} says which write is newer.
 */
sealed class NoLeader extends ObjectCommits permits KeptSiblings {
    private static final int MAX_SCANNED = 8;

    private final WriteOrder order;

    // Only stale reads and siblings need these indexes.
    private final Map<Value, Executions> writesByValue = new LinkedHashMap<>();

    /** By index of the commits, the oldest version from there on. */
    private final List<Version> oldest = new ArrayList<>();

    /** By index of the commits, the earliest call time of a deletion from there on. */
    private final List<Long> firstDeletionNanos = new ArrayList<>();

    /** @param writes from the oldest to the newest, also those that were not committed */
    NoLeader(ObjectKind kind, List<WriteOrder.Write> writes, WriteOrder order, History object) {
        super(
                kind,
                writes.stream()
                        .filter(write -> write.committedNanos() != SimTime.NEVER)
                        .sorted(Comparator.comparingLong(WriteOrder.Write::committedNanos))
                        .map(NoLeader::commit)
                        .toList(),
                () -> ExecutionOrder.withoutLeader(writes, object));
        this.order = order;
    }

    static Commit commit(WriteOrder.Write write) {
        return new Commit(write.version(), write.committedNanos(), write.command());
    }

    final WriteOrder.Write write(Commit commit) {
        return Objects.requireNonNull(order.find(commit.entry()));
    }

    @Override
    Value left(Commit commit) {
        return left(write(commit));
    }

    private static Value left(WriteOrder.Write write) {
        return Objects.requireNonNullElse(
                Effect.ifDone(write.command()), Effect.found(write.what().value()));
    }

    /**
     * A change outlasts a removal that overlapped it if the read's version includes the removal, so
     * the store has merged both.
     */
    @Override
    boolean outlasts(Commit change, Commit removal, Operation read) {
        return write(change).committedNanos() >= write(removal).beganNanos()
                && removal.entry().compareTo(read.version()) <= 0;
    }

    /**
     * The version behind a read's value. With siblings, the read's own version may be that of a
     * hidden deletion or of a wrong clock.
     */
    @Override
    Version source(Operation read) {
        WriteOrder.Write carried = order.find(read.version());
        if (carried == null || left(carried).equals(Effect.found(read.value()))) {
            return order.seen(read);
        }
        Execution newest = null;
        for (Value sibling : Value.siblings(read.value())) {
            newest = Executions.later(newest, writesOf(Effect.found(sibling)).lastFor(read));
        }
        if (newest != null) {
            return newest.commit().entry();
        }
        return Value.isEmpty(read.value()) ? Version.NONE : read.version();
    }

    @Override
    boolean mayHaveEqualValue(Version source, Value value) {
        return (value.equals(Value.NIL) && !writesOf(value).isEmpty())
                || super.mayHaveEqualValue(source, value);
    }

    /** A read of nothing may also have seen a deletion that was still under way. */
    @Override
    Optional<Version> standIn(Commit missed, Operation read) {
        return super.standIn(missed, read)
                .or(() -> Optional.of(order.seenAfter(missed.entry(), read))
                        .filter(deletion -> read.version().equals(Version.NONE)
                                && order.precedes(missed.entry(), deletion)));
    }

    /** Looks only at commits since the version's write began, because earlier ones are older. */
    @Override
    Missed after(Version version, Operation read) {
        WriteOrder.Write seen = order.find(version);
        long sinceNanos = seen == null ? 0 : seen.beganNanos();
        int from = firstIndex(commits, commit -> commit.atNanos() >= sinceNanos);
        int to = Math.max(
                from, firstIndex(commits, commit -> commit.atNanos() >= read.invokedNanos()));
        // The index pays only for a read that may lack many writes. It knows no version that the
        // trace lacks.
        int allFrom = to;
        if (to - from > MAX_SCANNED && (seen != null || version.equals(Version.NONE))) {
            long committedNanos = seen == null ? -1 : seen.committedNanos();
            allFrom = Math.clamp(firstOfNewer(version, committedNanos), from, to);
        }
        List<Commit> overlapping = new ArrayList<>();
        for (Commit commit : commits.subList(from, allFrom)) {
            if (order.precedes(version, commit.entry())
                    && (seen == null
                            || !deletes(commit)
                            || !outlasts(commit(seen), commit, read))) {
                overlapping.add(commit);
            }
        }
        Missed first = Missed.inOrder(overlapping);
        return allFrom == to
                ? first
                : Missed.together(List.of(first, Missed.inOrder(commits.subList(allFrom, to))));
    }

    static boolean deletes(Commit commit) {
        return Value.NIL.equals(Effect.of(commit.command()));
    }

    /**
     * The first place from which all commits are newer than a write, and no deletion overlaps it.
     */
    private int firstOfNewer(Version version, long committedNanos) {
        if (oldest.isEmpty()) {
            Version least = null;
            long firstNanos = SimTime.NEVER;
            for (int i = commits.size() - 1; i >= 0; i--) {
                Commit commit = commits.get(i);
                least = least == null || order.precedes(commit.entry(), least)
                        ? commit.entry()
                        : least;
                if (deletes(commit)) {
                    firstNanos = Math.min(firstNanos, write(commit).beganNanos());
                }
                oldest.add(least);
                firstDeletionNanos.add(firstNanos);
            }
            Collections.reverse(oldest);
            Collections.reverse(firstDeletionNanos);
        }
        return Math.max(
                firstIndex(oldest, candidate -> order.precedes(version, candidate)),
                firstIndex(
                        firstDeletionNanos,
                        nanos -> nanos > committedNanos || nanos == SimTime.NEVER));
    }

    final Executions writesOf(Value value) {
        if (writesByValue.isEmpty()) {
            writesByValue.putAll(
                    Executions.by(execution -> left(execution.commit()), executions.get()));
        }
        return writesByValue.getOrDefault(value, Executions.NONE);
    }
}
