package dev.anachron.protocol.raft;

import dev.anachron.protocol.raft.RaftMessage.AppendEntries;
import dev.anachron.protocol.raft.RaftMessage.AppendReply;
import dev.anachron.spi.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Merges two queued messages for one receiver: two AppendEntries into one, or two successful
 * replies into the later one (dissertation, section 10.2.2).
 */
final class Batching {
    private Batching() {}

    static @Nullable Message combine(Message first, Message second, int entriesAtMost) {
        if (first instanceof AppendEntries earlier
                && second instanceof AppendEntries next
                && earlier.term() == next.term()) {
            return entries(earlier, next, entriesAtMost);
        }
        if (first instanceof AppendReply earlier
                && second instanceof AppendReply next
                && earlier.term() == next.term()
                && earlier.success()
                && next.success()) {
            return new AppendReply(
                    next.term(),
                    true,
                    Math.max(earlier.index(), next.index()),
                    Math.max(earlier.round(), next.round()));
        }
        return null;
    }

    /** A leader never changes its entries within a term, so the two agree where they overlap. */
    private static @Nullable Message entries(
            AppendEntries earlier, AppendEntries next, int entriesAtMost) {
        long before = next.previous().position() - earlier.previous().position();
        if (before < 0
                || before > earlier.entries().size()
                || next.lastNewIndex() < earlier.lastNewIndex()
                || before + next.entries().size() > entriesAtMost) {
            return null;
        }
        if (before == 0) {
            return next;
        }
        List<LogEntry> entries = new ArrayList<>(earlier.entries().subList(0, (int) before));
        entries.addAll(next.entries());
        return new AppendEntries(
                next.term(),
                earlier.previous(),
                entries,
                next.leaderCommit(),
                next.round(),
                next.closedNanos());
    }
}
