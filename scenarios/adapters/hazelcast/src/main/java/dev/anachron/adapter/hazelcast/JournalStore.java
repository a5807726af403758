package dev.anachron.adapter.hazelcast;

import com.hazelcast.cp.internal.raft.impl.RaftEndpoint;
import com.hazelcast.cp.internal.raft.impl.command.UpdateRaftGroupMembersCmd;
import com.hazelcast.cp.internal.raft.impl.log.LogEntry;
import com.hazelcast.cp.internal.raft.impl.log.SnapshotEntry;
import com.hazelcast.cp.internal.raft.impl.persistence.RaftStateStore;
import com.hazelcast.cp.internal.raft.impl.persistence.RestoredRaftState;
import dev.anachron.base.Described;
import dev.anachron.base.Phrase;
import dev.anachron.host.Journal;
import dev.anachron.host.LogWatcher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Saves Hazelcast's term, vote, log and snapshots in the node's simulated journal, restores them
 * after a restart, and reports changes of the log to the checkers. It flushes only what the Javadoc
 * of {@link RaftStateStore} demands.
 */
final class JournalStore implements RaftStateStore {
    private final Journal journal;
    private final LogWatcher log;

    /** Kept apart from the journal, so that saving a term does not flush the log too. */
    private final List<Object> unflushed = new ArrayList<>();

    private record InitialMembers(RaftEndpoint self, List<RaftEndpoint> members) {}

    private record Term(int term, @Nullable RaftEndpoint votedFor) {}

    private record Truncation(long fromIndex) {}

    private record Deletion() {}

    JournalStore(Journal journal, LogWatcher log) {
        this.journal = journal;
        this.log = log;
    }

    /** Empty at the first start. */
    Optional<RestoredRaftState> restored() {
        return last(InitialMembers.class).map(this::restored);
    }

    private RestoredRaftState restored(InitialMembers initial) {
        NavigableMap<Long, LogEntry> entries = new TreeMap<>();
        SnapshotEntry snapshot = null;
        for (Object record : journal.recovered()) {
            if (record instanceof SnapshotEntry later) {
                snapshot = later;
            } else if (record instanceof LogEntry entry) {
                entries.put(entry.index(), entry);
            } else if (record instanceof Truncation truncation) {
                entries.tailMap(truncation.fromIndex()).clear();
            }
        }
        long snapshotIndex = snapshot == null ? 0 : snapshot.index();
        entries.headMap(snapshotIndex, true).clear();
        entries.values().forEach(entry -> log.found(entry.index(), entry.term(), content(entry)));
        log.recovered(snapshotIndex);
        Term term = last(Term.class).orElse(new Term(0, null));
        return new RestoredRaftState(
                initial.self(),
                initial.members(),
                term.term(),
                term.votedFor(),
                snapshot,
                entries.values().toArray(LogEntry[]::new));
    }

    /** As {@code RaftService} does after a node has stepped down. */
    void delete() {
        save(new Deletion());
    }

    boolean wasDeleted() {
        return last(Deletion.class).isPresent();
    }

    private <T> Optional<T> last(Class<T> type) {
        return journal.recovered().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .reduce((earlier, later) -> later);
    }

    private static Described content(LogEntry entry) {
        return entry.operation() instanceof UpdateRaftGroupMembersCmd change
                ? new Phrase("members " + change.getMembers())
                : (Described) entry.operation();
    }

    private void save(Object record) {
        journal.write(record);
        journal.flush();
    }

    @Override
    public void persistInitialMembers(RaftEndpoint self, Collection<RaftEndpoint> members) {
        save(new InitialMembers(self, List.copyOf(members)));
    }

    @Override
    public void persistTerm(int term, @Nullable RaftEndpoint votedFor) {
        save(new Term(term, votedFor));
    }

    @Override
    public void persistEntry(LogEntry entry) {
        unflushed.add(entry);
        log.appended(entry.index(), entry.term(), content(entry));
    }

    @Override
    public void persistSnapshot(SnapshotEntry snapshot) {
        unflushed.add(snapshot);
    }

    @Override
    public void deleteEntriesFrom(long index) {
        unflushed.add(new Truncation(index));
    }

    @Override
    public void flushLogs() {
        unflushed.forEach(journal::write);
        journal.flush();
        // A crash before the flush would bring back entries that the checkers took for deleted.
        for (Object record : unflushed) {
            if (record instanceof Truncation truncation) {
                log.truncated(truncation.fromIndex());
            }
        }
        unflushed.clear();
    }

    @Override
    public void open() {}

    @Override
    public void close() {}
}
