package dev.anachron.protocol.raft;

import dev.anachron.base.Series;
import dev.anachron.base.Version;

import java.util.ArrayList;
import java.util.List;

/**
 * A server's log in memory, with the comparisons that Raft needs. Its entries follow its
 * <em>base</em>: the last entry that the latest snapshot covers (section 7), or an imaginary entry
 * of index 0 and term 0 before the first snapshot.
 */
final class RaftLog {
    private final List<LogEntry> entries = new ArrayList<>();
    private Version base = Version.NONE;

    /** The entry before the first one. The snapshot includes its effect. */
    Version base() {
        return base;
    }

    long lastIndex() {
        return base.position() + entries.size();
    }

    long lastTerm() {
        return termAt(lastIndex());
    }

    Version last() {
        return new Version(lastTerm(), lastIndex());
    }

    /** Whether there is an entry at this index, or was one before a snapshot removed it. */
    boolean has(long index) {
        return index <= lastIndex();
    }

    /** The term of the entry at this index; -1 when there is none, or when it is gone. */
    long termAt(long index) {
        if (index == base.position()) {
            return base.epoch();
        }
        return index > base.position() && has(index) ? get(index).term() : -1;
    }

    LogEntry get(long index) {
        return entries.get(offset(index));
    }

    private int offset(long index) {
        return (int) (index - base.position() - 1);
    }

    /** At most {@code limit} entries from an index on. */
    List<LogEntry> from(long index, int limit) {
        int first = Math.min(offset(index), entries.size());
        int end = Math.min(first + limit, entries.size());
        return Series.copyOf(entries, first, end);
    }

    void append(LogEntry entry) {
        entries.add(entry);
    }

    /** Puts back an entry from the disk. If the disk lost one, the log ends there. */
    void restore(LogEntry entry) {
        if (entry.index() == lastIndex() + 1) {
            append(entry);
        }
    }

    /** Removes the entry at this index and all that follow. */
    void truncate(long fromIndex) {
        if (has(fromIndex)) {
            entries.subList(offset(fromIndex), entries.size()).clear();
        }
    }

    /** Removes the entries up to this one, which is in the log. */
    void removeUpTo(Version last) {
        entries.subList(0, offset(last.position()) + 1).clear();
        base = last;
    }

    /** Removes every entry; the next one will follow this one. */
    void restartAfter(Version last) {
        entries.clear();
        base = last;
    }

    /** Whether the log has another entry at the index of this one (Figure 2, AppendEntries 3). */
    boolean conflictsWith(LogEntry other) {
        return other.index() > base.position()
                && has(other.index())
                && termAt(other.index()) != other.term();
    }

    /**
     * The index from which the leader should send again after a mismatch at {@code previous}
     * (section 5.3, at the end). It goes back by one term at a time instead of one entry. The logs
     * contain terms:
     *
     * <pre>
     *   index      1 2 3 4 5 6 7
     *   leader     1 1 4 4 5 5 6
     *   follower   1 1 2 2 2 2      "the entry before 7 is of term 2, not 5: try 3"
     *   leader sends from 3; the entry before it is of term 1 in both logs
     * </pre>
     */
    long retryFrom(long previous) {
        return has(previous) ? firstOfTermAt(previous) : lastIndex() + 1;
    }

    /**
     * The first index of the run of entries that have the same term as the one at {@code index}.
     */
    private long firstOfTermAt(long index) {
        long first = index;
        while (first > base.position() + 1 && termAt(first - 1) == termAt(index)) {
            first--;
        }
        return first;
    }

    /**
     * Whether a log that ends with {@code other} is at least as up-to-date as this one: the later
     * last term wins, then the longer log (section 5.4.1).
     */
    boolean isNoNewerThan(Version other) {
        return other.epoch() != lastTerm()
                ? other.epoch() > lastTerm()
                : other.position() >= lastIndex();
    }
}
