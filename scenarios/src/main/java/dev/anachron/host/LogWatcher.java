package dev.anachron.host;

import dev.anachron.base.Described;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns what a hosted library does with its replicated log into facts: appended and removed
 * entries, roles and commits. An adapter calls it. With these facts, checkers judge logs and
 * elections, and hunts aim their faults.
 */
public final class LogWatcher {
    private final Outbox out;
    private final Supplier<@Nullable Status> library;
    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private @Nullable Status status;
    private long commitIndex;

    /**
     * What the library says of its node.
     *
     * @param role such as {@code leader}, {@code candidate} or {@code follower}
     */
    public record Status(String role, long term, long commitIndex, long lastApplied) {}

    record Entry(Version version, Described content) {}

    LogWatcher(Outbox out, Supplier<@Nullable Status> library) {
        this.out = out;
        this.library = library;
    }

    /** The library has put an entry into its log. */
    public void appended(long index, long term, Described content) {
        observeRole();
        Version version = new Version(term, index);
        entries.put(index, new Entry(version, content));
        out.note(new Fact.Append(version, content));
    }

    /**
     * The library has removed this entry and all later ones. Checkers take that for durable at the
     * end of the task, so report it in the task that flushes it.
     */
    public void truncated(long fromIndex) {
        observeRole();
        entries.tailMap(fromIndex).clear();
        out.note(new Fact.Truncate(fromIndex));
    }

    /**
     * After a restart, the disk had this entry. Call it for each one, and then {@link #recovered}.
     */
    public void found(long index, long term, Described content) {
        entries.put(index, new Entry(new Version(term, index), content));
    }

    /**
     * After a restart, all entries were found.
     *
     * @param snapshotIndex the last entry in the snapshot on the disk; 0 if there is none
     */
    public void recovered(long snapshotIndex) {
        out.note(new Fact.Recover(
                Math.max(snapshotIndex, entries.isEmpty() ? 0 : entries.lastKey())));
    }

    @Nullable
    Entry find(long index) {
        return entries.get(index);
    }

    /** The index of the next change of a client; the end of the log if there is none. */
    long nextChangeAfter(long index) {
        long next = index + 1;
        while (entries.containsKey(next) && !(entry(next).content() instanceof Registers.Change)) {
            next++;
        }
        return next;
    }

    Entry entry(long index) {
        Entry entry = entries.get(index);
        if (entry == null) {
            throw new IllegalStateException("entry " + index
                    + " is applied, but the adapter has not reported it as appended or found");
        }
        return entry;
    }

    private void observeRole() {
        Status before = status;
        status = library.get();
        if (status != null
                && (before == null
                        || before.term() != status.term()
                        || !before.role().equals(status.role()))) {
            out.note(new Fact.Role(status.role(), status.term()));
        }
    }

    void observe() {
        observeRole();
        if (status != null && status.commitIndex() > commitIndex) {
            commitIndex = status.commitIndex();
            out.note(new Fact.Commit(commitIndex));
        }
    }

    long lastApplied() {
        return status == null ? 0 : status.lastApplied();
    }

    @Nullable
    NodeState state() {
        if (status == null) {
            return null;
        }
        return new NodeState(
                status.role(),
                status.term(),
                new Fact.Role(status.role(), status.term()).leads(),
                new NodeState.Fields()
                        .epoch("term", status.term())
                        .put("commit", commitIndex)
                        .list());
    }
}
