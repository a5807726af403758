package dev.anachron.protocol.primarybackup;

import dev.anachron.base.Version;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node's log of entries, in memory. Positions begin at 1, and epochs never decrease from one
 * entry to the next.
 */
final class Log {
    private final List<Entry> entries = new ArrayList<>();

    long lastPosition() {
        return entries.size();
    }

    Version last() {
        return versionAt(lastPosition());
    }

    /**
     * The version at a position; the version before the first entry if the log has no such
     * position.
     */
    Version versionAt(long position) {
        return position < 1 || position > entries.size()
                ? Version.NONE
                : get(position).version();
    }

    Entry get(long position) {
        return entries.get((int) position - 1);
    }

    /** Whether the log has exactly this entry. It always has the one before the first. */
    boolean has(Version entry) {
        return versionAt(entry.position()).equals(entry);
    }

    /**
     * Whether the log has this entry, and not another one that got its version across a restart of
     * the primary.
     */
    boolean has(Version entry, @Nullable Incarnation author) {
        Incarnation ownAuthor = authorAt(entry.position());
        boolean reused = ownAuthor != null
                && author != null
                && (ownAuthor.precedes(author) || author.precedes(ownAuthor));
        return has(entry) && !reused;
    }

    /** Null if the log has no such position. */
    @Nullable
    Incarnation authorAt(long position) {
        return position < 1 || position > entries.size() ? null : get(position).author();
    }

    List<Entry> between(long first, long last) {
        return List.copyOf(entries.subList((int) first - 1, (int) last));
    }

    void append(Entry entry) {
        entries.add(entry);
    }

    /** Restores an entry from the disk. The log ends where an entry is missing. */
    void restore(Entry entry) {
        if (entry.position() == lastPosition() + 1) {
            append(entry);
        }
    }

    /** Removes the entry at this position and all that follow. */
    void truncate(long from) {
        if (from <= entries.size()) {
            entries.subList((int) from - 1, entries.size()).clear();
        }
    }

    /**
     * The position from which the primary should send again, if its entry at this position differs
     * from that of this log.
     */
    long resumeAt(long position) {
        if (position > lastPosition()) {
            return lastPosition() + 1;
        }
        long first = position;
        while (first > 1 && versionAt(first - 1).epoch() == versionAt(position).epoch()) {
            first--;
        }
        return first;
    }
}
