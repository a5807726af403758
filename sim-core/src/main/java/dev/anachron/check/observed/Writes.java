package dev.anachron.check.observed;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Indexes some changes of one object by time. It tells which of them a read may show last, and
 * which were acknowledged between an earlier operation and the read.
 */
public final class Writes {
    /** The changes, in the order of their calls. */
    private final List<Entry> all = new ArrayList<>(1);

    /** @param lastToEnd among this change and those that were called before it */
    private record Entry(Operation change, Operation lastToEnd) {}

    /** Changes must come in the order of their calls. */
    public void add(Operation change) {
        Operation before = all.isEmpty() ? change : all.getLast().lastToEnd;
        all.add(new Entry(
                change, before.latestEffectNanos() > change.latestEffectNanos() ? before : change));
    }

    public @Nullable Operation first() {
        return all.isEmpty() ? null : all.getFirst().change;
    }

    /** Of the changes that a read may show, the one that can have taken effect last. */
    public @Nullable Operation lastFor(Operation read) {
        int called = calledBy(read.returnedNanos());
        if (called == 0 || !read.precedes(all.get(called - 1).lastToEnd)) {
            return called == 0 ? null : all.get(called - 1).lastToEnd;
        }
        // That change is the client's next request, begun in the instant of the read's answer, so
        // the read cannot show it.
        int earlier = calledBy(read.returnedNanos() - 1);
        Operation last = earlier == 0 ? null : all.get(earlier - 1).lastToEnd;
        for (Entry entry : all.subList(earlier, called)) {
            last = read.precedes(entry.change) ? last : lastToEnd(last, entry.change);
        }
        return last;
    }

    int size() {
        return all.size();
    }

    boolean hasCallDuring(Operation read) {
        return calledBy(read.returnedNanos()) > calledBy(read.invokedNanos() - 1);
    }

    /** The number of changes that were called up to a moment. */
    private int calledBy(long nanos) {
        if (all.isEmpty() || all.getLast().change.invokedNanos() <= nanos) {
            return all.size();
        }
        return firstIndex(all, entry -> entry.change.invokedNanos() > nanos);
    }

    static @Nullable Operation lastToEnd(@Nullable Operation left, @Nullable Operation right) {
        return left == null
                        || (right != null
                                && (right.latestEffectNanos() > left.latestEffectNanos()
                                        || left.precedes(right)))
                ? right
                : left;
    }

    /**
     * The changes that began after an operation had ended, and were acknowledged before a read
     * began. Null is the start.
     */
    List<Operation> between(@Nullable Operation earlier, Operation read) {
        List<Operation> found = new ArrayList<>();
        for (int i = firstAfter(earlier), end = calledBy(read.invokedNanos()); i < end; i++) {
            if (isBetween(i, earlier, read)) {
                found.add(all.get(i).change);
            }
        }
        return found;
    }

    /**
     * The number and the first of the changes of {@link #between}. It looks only at both ends,
     * since a cut-off replica misses more with every read.
     */
    ObservedRead missedSince(@Nullable Operation earlier, Operation read) {
        Operation first = null;
        int count = 0;
        int from = firstAfter(earlier);
        for (;
                from < all.size()
                        && all.get(from).change.invokedNanos()
                                <= (first == null ? read.invokedNanos() : first.returnedNanos());
                from++) {
            Operation change = all.get(from).change;
            if (isBetween(from, earlier, read)) {
                count++;
                first = first == null || change.returnedNanos() < first.returnedNanos()
                        ? change
                        : first;
            }
        }
        int end = first == null ? from : calledBy(read.invokedNanos());
        for (;
                end > from && all.get(end - 1).lastToEnd.latestEffectNanos() >= read.invokedNanos();
                end--) {
            count += isBetween(end - 1, earlier, read) ? 1 : 0;
        }
        return new ObservedRead(read, first, count + end - from);
    }

    private int firstAfter(@Nullable Operation earlier) {
        return earlier == null ? 0 : calledBy(earlier.latestEffectNanos() - 1);
    }

    private boolean isBetween(int index, @Nullable Operation earlier, Operation read) {
        Operation change = all.get(index).change;
        return change.precedes(read) && (earlier == null || earlier.precedes(change));
    }
}
