package dev.anachron.adapter.microraft;

import dev.anachron.base.Described;
import dev.anachron.base.Phrase;
import dev.anachron.host.Journal;
import dev.anachron.host.LogWatcher;

import io.microraft.model.RaftModelFactory;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Saves MicroRaft's term, members, log and snapshots in the node's simulated journal, restores them
 * after a restart, and reports changes of the log to the checkers. Snapshots have one chunk, and
 * nothing is ever deleted.
 */
final class JournalStore implements RaftStore {
    private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

    private final Journal journal;
    private final LogWatcher log;

    private record Truncation(long fromIndex) {}

    JournalStore(Journal journal, LogWatcher log) {
        this.journal = journal;
        this.log = log;
    }

    /** Empty at the first start. */
    Optional<RestoredRaftState> restored() {
        NavigableMap<Long, LogEntry> entries = new TreeMap<>();
        for (Object record : journal.recovered()) {
            if (record instanceof LogEntry entry) {
                entries.put(entry.getIndex(), entry);
            } else if (record instanceof Truncation truncation) {
                entries.tailMap(truncation.fromIndex()).clear();
            }
        }
        Optional<RaftEndpointPersistentState> self = last(RaftEndpointPersistentState.class);
        Optional<RaftGroupMembersView> members = last(RaftGroupMembersView.class);
        if (self.isEmpty() || members.isEmpty()) {
            return Optional.empty();
        }
        Optional<SnapshotEntry> snapshot = last(SnapshotChunk.class).map(JournalStore::snapshot);
        long snapshotIndex = snapshot.map(SnapshotEntry::getIndex).orElse(0L);
        List<LogEntry> later =
                new ArrayList<>(entries.tailMap(snapshotIndex, false).values());
        later.forEach(entry -> log.found(entry.getIndex(), entry.getTerm(), content(entry)));
        log.recovered(snapshotIndex);
        RaftTermPersistentState term = last(RaftTermPersistentState.class)
                .orElseGet(() ->
                        MODELS.createRaftTermPersistentStateBuilder().setTerm(0).build());
        return Optional.of(new RestoredRaftState(
                self.get(), members.get(), term, snapshot.orElse(null), later));
    }

    private <T> Optional<T> last(Class<T> type) {
        return journal.recovered().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .reduce((earlier, later) -> later);
    }

    private static SnapshotEntry snapshot(SnapshotChunk chunk) {
        return MODELS.createSnapshotEntryBuilder()
                .setIndex(chunk.getIndex())
                .setTerm(chunk.getTerm())
                .setGroupMembersView(chunk.getGroupMembersView())
                .setSnapshotChunks(List.of(chunk))
                .build();
    }

    private static Described content(LogEntry entry) {
        return entry.getOperation() instanceof UpdateRaftGroupMembersOp change
                ? new Phrase("voters " + MicroRaftNode.TEXT.of(change.getVotingMembers()))
                : (Described) entry.getOperation();
    }

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState self) {
        journal.write(self);
        flush();
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
        journal.write(members);
        flush();
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState term) {
        journal.write(term);
        flush();
    }

    @Override
    public void persistLogEntries(List<LogEntry> entries) {
        for (LogEntry entry : entries) {
            journal.write(entry);
            log.appended(entry.getIndex(), entry.getTerm(), content(entry));
        }
    }

    @Override
    public void truncateLogEntriesFrom(long index) {
        journal.write(new Truncation(index));
        log.truncated(index);
    }

    @Override
    public void persistSnapshotChunk(SnapshotChunk chunk) {
        journal.write(chunk);
    }

    @Override
    public void truncateLogEntriesUntil(long index) {}

    @Override
    public void deleteSnapshotChunks(long index, int count) {}

    @Override
    public void flush() {
        journal.flush();
    }
}
