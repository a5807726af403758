package dev.anachron.adapter.microraft;

import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.NopRaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A store that loses nothing. No test takes a snapshot. */
final class MemoryStore extends NopRaftStore {
    private final List<LogEntry> log = new ArrayList<>();
    private @Nullable RaftEndpointPersistentState self;
    private @Nullable RaftGroupMembersView members;
    private RaftTermPersistentState term = new DefaultRaftModelFactory()
            .createRaftTermPersistentStateBuilder()
            .setTerm(0)
            .build();

    Optional<RestoredRaftState> restored() {
        return self == null || members == null
                ? Optional.empty()
                : Optional.of(new RestoredRaftState(self, members, term, null, List.copyOf(log)));
    }

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState state) {
        self = state;
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView view) {
        members = view;
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState state) {
        term = state;
    }

    @Override
    public void persistLogEntries(List<LogEntry> entries) {
        log.addAll(entries);
    }

    @Override
    public void truncateLogEntriesFrom(long index) {
        log.removeIf(entry -> entry.getIndex() >= index);
    }
}
