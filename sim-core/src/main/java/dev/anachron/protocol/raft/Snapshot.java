package dev.anachron.protocol.raft;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state after an entry of the log (section 7). It includes the sessions: without them a retry
 * would be executed again (section 8).
 *
 * @param last the last entry that it covers
 * @param members the configuration after that entry
 * @param state the state machine after that entry; immutable
 */
record Snapshot(Version last, List<NodeId> members, Replica.State state) implements Described {
    /** A forged copy with another value in one object; null if it has no objects. */
    @Nullable
    Snapshot forged(RandomStream random) {
        return state.store().size() == 0
                ? null
                : new Snapshot(
                        last,
                        members,
                        Replica.State.of(state.store().forged(random), state.sessions()));
    }

    @Override
    public void describe(Description to) {
        to.put("last", last)
                .put("members", LogEntry.Configuration.text(members))
                .value(state);
    }
}
