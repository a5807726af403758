package dev.anachron.protocol.multiprimary;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact.Stored.Holding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An object with {@link Conflicts#REPLAY}. Changes are executed when the value is read, from the
 * last checkpoint before the earliest new one. So the many late changes after a partition cost one
 * replay together.
 */
final class ReplayLog implements ObjectState {
    /**
     * The latest 32 checkpoints are kept, and of the older ones only every 32nd, since values may
     * be large.
     */
    private static final int RECENT = 32;

    private static final Checkpoint START = new Checkpoint(0, Version.NONE, Value.NIL);

    private final NavigableMap<Version, Change> changes = new TreeMap<>();

    /**
     * A client that got no answer may have asked another primary, too. Only the earlier change
     * counts.
     */
    private final Map<RequestId, Change> byRequest = new LinkedHashMap<>();

    private final List<Checkpoint> checkpoints = new ArrayList<>();
    private @Nullable Change last;

    private record RequestId(NodeId client, long serial) {}

    /** The value after this many changes, of which the last has this version. */
    private record Checkpoint(int count, Version version, Value value) {}

    @Override
    public @Nullable Holding take(Change change) {
        RequestId request = new RequestId(change.client(), change.serial());
        Change sameRequest = byRequest.get(request);
        if (sameRequest != null) {
            if (!change.isOlderThan(sameRequest)) {
                return null;
            }
            changes.remove(sameRequest.version());
        }
        byRequest.put(request, change);
        changes.put(change.version(), change);
        last = changes.get(changes.lastKey());
        while (!checkpoints.isEmpty() && latest().version.compareTo(change.version()) >= 0) {
            checkpoints.removeLast();
        }
        // A change that replaces the whole value comes from a primary with another rule, during an
        // upgrade. It does not include the earlier changes.
        return changes.lastKey().equals(change.version()) && !change.whole()
                ? Holding.TAKEN
                : Holding.BESIDE;
    }

    @Override
    public @Nullable Change last() {
        return last;
    }

    @Override
    public Value value() {
        if (latest().count < changes.size()) {
            (checkpoints.isEmpty() ? changes : changes.tailMap(latest().version, false))
                    .values()
                    .forEach(this::execute);
        }
        return latest().value;
    }

    private void execute(Change change) {
        Checkpoint before = latest();
        checkpoints.add(new Checkpoint(
                before.count + 1,
                change.version(),
                Conflicts.executed(change.command(), before.value)));
        int old = checkpoints.size() - 1 - RECENT;
        if (old >= 0 && checkpoints.get(old).count % RECENT != 0) {
            checkpoints.remove(old);
        }
    }

    private Checkpoint latest() {
        return checkpoints.isEmpty() ? START : checkpoints.getLast();
    }
}
