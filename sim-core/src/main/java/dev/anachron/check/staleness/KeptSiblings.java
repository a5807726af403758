package dev.anachron.check.staleness;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import dev.anachron.check.Effect;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the commits that a read missed, in a store that keeps concurrent writes side by side as
 * <i>siblings</i>. A read lacks each committed write that it does not show, unless a write that it
 * shows has replaced that one. The numbers of versions play no part, since they may come from
 * clocks.
 */
final class KeptSiblings extends NoLeader {
    /** By index of the commits, the earliest call time from there on. */
    private final long[] firstCallNanos;

    /** The deletions in the order in which they were made, also those that were not committed. */
    private final List<WriteOrder.Write> deletions;

    private final Map<Version, WriteOrder.Write> nextOfClient = new LinkedHashMap<>();

    /** @param writes in the order in which they were made */
    KeptSiblings(ObjectKind kind, List<WriteOrder.Write> writes, WriteOrder order, History object) {
        super(kind, writes, order, object);
        deletions = writes.stream().filter(write -> deletes(commit(write))).toList();
        Map<NodeId, WriteOrder.Write> lastOfClient = new LinkedHashMap<>();
        for (WriteOrder.Write write : writes.stream()
                .sorted(Comparator.comparingLong(WriteOrder.Write::beganNanos))
                .toList()) {
            WriteOrder.Write last = lastOfClient.put(owner(write), write);
            if (last != null) {
                nextOfClient.put(last.version(), write);
            }
        }
        firstCallNanos = new long[commits.size() + 1];
        firstCallNanos[commits.size()] = SimTime.NEVER;
        for (int i = commits.size() - 1; i >= 0; i--) {
            firstCallNanos[i] =
                    Math.min(firstCallNanos[i + 1], write(commits.get(i)).beganNanos());
        }
    }

    @Override
    boolean outlasts(Commit change, Commit removal, Operation read) {
        return !replaces(write(removal), write(change));
    }

    /**
     * Real time decides first. Of two overlapping writes, one replaces the other if it knew it, or
     * is its client's next.
     */
    private static boolean replaces(WriteOrder.Write newer, WriteOrder.Write older) {
        boolean knew = covers(newer, older)
                || (owner(newer).equals(owner(older)) && older.beganNanos() <= newer.beganNanos());
        return older.committedNanos() < newer.beganNanos()
                || (knew && older.beganNanos() <= newer.committedNanos());
    }

    private static boolean covers(WriteOrder.Write newer, WriteOrder.Write older) {
        VersionVector past = newer.what().past();
        return past != null && past.covers(older.version());
    }

    /** The connections of an open client are one writer. */
    private static NodeId owner(WriteOrder.Write write) {
        return write.what().client().owner();
    }

    /**
     * Whether {@code newer} covers a later write of the older one's client, which may have replaced
     * the older one without naming it.
     */
    private boolean replacesSuccessor(WriteOrder.Write newer, WriteOrder.Write older) {
        WriteOrder.Write next = nextOfClient.get(older.version());
        while (next != null && next.beganNanos() <= older.committedNanos()) {
            if (covers(newer, next)) {
                return true;
            }
            next = nextOfClient.get(next.version());
        }
        return false;
    }

    @Override
    Missed byVersion(Operation read) {
        List<Value> values =
                Value.siblings(read.value()).stream().map(Effect::found).toList();
        List<WriteOrder.Write> shown = new ArrayList<>();
        long calledNanos = 0;
        long endedNanos = -1;
        for (Value value : values) {
            Execution source = writesOf(value).lastFor(read);
            if (source != null) {
                WriteOrder.Write write = write(source.commit());
                shown.add(write);
                calledNanos = Math.max(calledNanos, write.beganNanos());
                // Only a deletion can hide behind a write that was never committed.
                endedNanos = Math.max(
                        endedNanos,
                        source.isCommitted() || !deletions.isEmpty()
                                ? write.committedNanos()
                                : source.executedNanos());
            } else if (!value.equals(Value.NIL)) {
                return super.byVersion(read);
            }
        }
        int from = committedBefore(calledNanos);
        int to = Math.max(from, committedBefore(read.invokedNanos()));
        int allFrom = firstCalledAfter(endedNanos, from, to);
        List<Commit> overlapping = new ArrayList<>(commits.subList(from, allFrom));
        overlapping.stream()
                .filter(commit -> values.contains(left(commit)))
                .forEach(commit -> shown.add(write(commit)));
        overlapping.removeIf(commit -> isReplaced(write(commit), shown, read));
        return Missed.together(
                List.of(Missed.inOrder(overlapping), Missed.inOrder(commits.subList(allFrom, to))));
    }

    private int committedBefore(long nanos) {
        return firstIndex(commits, commit -> commit.atNanos() >= nanos);
    }

    private int firstCalledAfter(long nanos, int from, int to) {
        return BinarySearch.first(from, to, place -> firstCallNanos[place] > nanos);
    }

    /**
     * Whether a shown sibling or a hidden deletion replaces the write. A deletion is invisible
     * beside siblings that it does not replace.
     */
    private boolean isReplaced(
            WriteOrder.Write write, List<WriteOrder.Write> shown, Operation read) {
        if (shown.stream()
                .anyMatch(
                        sibling -> replaces(sibling, write) || replacesSuccessor(sibling, write))) {
            return true;
        }
        long madeNanos = write.began().atNanos();
        long untilNanos = Math.max(madeNanos, read.returnedNanos());
        int from = firstIndex(deletions, deletion -> deletion.began().atNanos() >= madeNanos);
        int to = firstIndex(deletions, deletion -> deletion.began().atNanos() > untilNanos);
        return deletions.subList(from, to).stream()
                .anyMatch(hidden -> replaces(hidden, write)
                        && shown.stream().noneMatch(sibling -> replaces(hidden, sibling)));
    }
}
