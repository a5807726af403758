package dev.anachron.adapter.jgroupsraft;

import dev.anachron.adapter.jgroupsraft.Commands.Entry;
import dev.anachron.host.Journal;
import dev.anachron.host.LogWatcher;
import dev.anachron.spi.Settings;
import java.util.ArrayList;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.protocols.raft.InMemoryLog;
import org.jgroups.protocols.raft.Log;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.LogEntry;
import org.jspecify.annotations.Nullable;

/**
 * The library's log, kept in the node's simulated journal; it also reports each change to the
 * checkers. It writes and flushes when the library's {@code FileBasedLog} does with
 * {@code log_use_fsync}, and has no snapshots.
 */
final class JournalLog extends InMemoryLog {
    private final Journal journal;
    private final LogWatcher watcher;
    private final Commands commands;
    private final Settings settings;
    private final List<LogEntry> entries = new ArrayList<>();

    private record Term(long term) {}

    private record Vote(@Nullable Address member) {}

    private record Commit(long index) {}

    private record Truncation(int fromIndex) {}

    JournalLog(Journal journal, LogWatcher watcher, Commands commands, Settings settings) {
        this.journal = journal;
        this.watcher = watcher;
        this.commands = commands;
        this.settings = settings;
        journal.recovered().forEach(this::replay);
        if (!journal.recovered().isEmpty()) {
            for (int index = 1; index <= entries.size(); index++) {
                Entry entry = commands.decode(entries.get(index - 1));
                watcher.found(index, entry.term(), entry.command());
            }
            watcher.recovered(0);
        }
    }

    private void replay(Object record) {
        if (record instanceof Entry entry) {
            entries.add(commands.encode(entry));
        } else if (record instanceof Truncation truncation) {
            entries.subList(truncation.fromIndex() - 1, entries.size()).clear();
        } else if (record instanceof Term term) {
            super.currentTerm(term.term());
        } else if (record instanceof Vote vote) {
            super.votedFor(vote.member());
        } else if (record instanceof Commit commit) {
            super.commitIndex(commit.index());
        }
    }

    private Log write(Object record) {
        journal.write(record);
        replay(record);
        return this;
    }

    @Override
    public Log currentTerm(long term) {
        write(new Term(settings.flag("keep-term") ? Math.max(term, currentTerm()) : term));
        journal.flush();
        return this;
    }

    @Override
    public Log votedFor(@Nullable Address member) {
        write(new Vote(member));
        if (settings.flag("flush-votes")) {
            journal.flush();
        }
        return this;
    }

    @Override
    public Log commitIndex(long index) {
        return index == commitIndex() ? this : write(new Commit(index));
    }

    /**
     * Like {@code FileBasedLog}, it replaces the saved term by that of the entries, even by a lower
     * one.
     */
    @Override
    public long append(long index, LogEntries added) {
        if (index != entries.size() + 1) {
            throw new IllegalStateException("entry " + index + " cannot follow " + entries.size());
        }
        long term = 0;
        for (LogEntry one : added) {
            Entry entry = commands.decode(one);
            write(entry);
            watcher.appended(entries.size(), entry.term(), entry.command());
            term = Math.max(term, entry.term());
        }
        journal.flush();
        if (term != currentTerm()) {
            currentTerm(term);
        }
        return entries.size();
    }

    /** Like {@code FileBasedLog}, it replaces the saved term by that of the last entry left. */
    @Override
    public void deleteAllEntriesStartingFrom(long index) {
        write(new Truncation(Math.toIntExact(index)));
        watcher.truncated(index);
        currentTerm(entries.isEmpty() ? 0 : entries.get(entries.size() - 1).term());
    }

    @Override
    public @Nullable LogEntry get(long index) {
        return index < 1 || index > entries.size() ? null : entries.get((int) index - 1);
    }

    @Override
    public long lastAppended() {
        return entries.size();
    }

    @Override
    public long sizeInBytes() {
        return 0;
    }
}
