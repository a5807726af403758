package dev.anachron.check.invariant;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.trace.ByPosition;
import dev.anachron.trace.LogState;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds one node's log and state from its facts and crashes, so that {@link LogRemains} can ask
 * whether the node still has a change at the end of the run.
 */
final class LogCopy {
    /** The entries that produced a state, the latest first. Snapshots share their common part. */
    record Executed(Fact.Apply apply, @Nullable Executed before) {}

    final NodeId node;
    /** By last entry, the state in a snapshot. All nodes share this map. */
    private final Map<Version, Executed> snapshots;

    /** The snapshots that this node took or received. */
    private final Map<Version, Executed> ownSnapshots = new LinkedHashMap<>();

    /**
     * The node's log. It is not told of snapshots, since the entries that they replace still show
     * which changes the node has.
     */
    private final LogState logState = new LogState(true);

    private @Nullable Executed state;
    /** While a node without a log is down, the state that its disk may still hold. */
    private @Nullable Executed savedState;
    /** The last entry that the node executed, or that its snapshot includes. */
    private Version applied = Version.NONE;
    /** The end of the last snapshot that the node installed, if the changes in it are known. */
    private long installedUpTo;

    private boolean notedEntry;
    private boolean up = true;
    /**
     * Whether the node has recorded any fact since its last start. If not, another crash leaves the
     * disk as it was.
     */
    private boolean notedSinceStart;

    /** The entries that produced the node's final state, for the search for single changes. */
    private record Found(Set<Described> contents, ByPosition<Version> at) {}

    private @Nullable Found executedIndex;

    LogCopy(NodeId node, Map<Version, Executed> snapshots) {
        this.node = node;
        this.snapshots = snapshots;
    }

    void take(Change change) {
        if (change == Change.CRASHED) {
            up = false;
            logState.loseMemory(notedSinceStart);
            savedState = notedSinceStart ? state : savedState;
            state = null;
            applied = Version.NONE;
            installedUpTo = 0;
            notedSinceStart = false;
        } else if (change == Change.RESTARTED) {
            up = true;
        }
    }

    void take(Fact fact) {
        notedSinceStart = true;
        notedEntry |= fact instanceof Fact.Append || fact instanceof Fact.Apply;
        if (fact instanceof Fact.Snapshot snapshot) {
            take(snapshot);
            return;
        }
        logState.take(fact);
        if (fact instanceof Fact.Apply apply) {
            applied = apply.entry();
            if (apply.effective() && apply.command() != null && !apply.command().readsOnly()) {
                state = new Executed(apply, state);
            }
        } else if (fact instanceof Fact.Recover recover) {
            logState.disk().removeFrom(1); // its entries are in the log again
            if (logState.log().isEmpty()) {
                recoverState(recover.lastIndex());
            }
        }
    }

    private void recoverState(long last) {
        state = savedState;
        while (state != null && state.apply().entry().position() > last) {
            state = state.before();
        }
        applied = state == null ? Version.NONE : state.apply().entry();
    }

    private void take(Fact.Snapshot snapshot) {
        Version last = snapshot.last();
        if (!snapshot.installed()) {
            snapshots.put(last, stateUpTo(last));
            ownSnapshots.put(last, stateUpTo(last));
            return;
        }
        boolean fromDisk = applied.equals(Version.NONE) && ownSnapshots.containsKey(last);
        if (fromDisk || snapshots.containsKey(last)) {
            state = (fromDisk ? ownSnapshots : snapshots).get(last);
            ownSnapshots.put(last, state);
            installedUpTo = last.position();
            Fact.Append entry = logState.log().get(last.position());
            if (entry == null || !entry.entry().equals(last)) {
                logState.log().removeUpTo(last.position()); // another branch
            }
        } else {
            state = stateUpTo(last); // it went back to an earlier state of its own
        }
        applied = last;
    }

    private @Nullable Executed stateUpTo(Version last) {
        Executed earlier = state;
        while (earlier != null && earlier.apply().entry().position() > last.position()) {
            earlier = earlier.before();
        }
        return earlier;
    }

    private ByPosition<Fact.Append> log() {
        return up ? logState.log() : logState.disk();
    }

    /** The epoch of the node's last entry, or the one that it leads. */
    long epoch() {
        Fact.Append last = log().get(log().last());
        long epoch = last == null ? 0 : last.entry().epoch();
        return Math.max(leads(), Math.max(epoch, applied.epoch()));
    }

    long length() {
        return Math.max(log().last(), applied.position());
    }

    /** Whether the node recorded no entry. */
    boolean isSilent() {
        return !notedEntry;
    }

    /** The epoch that the node leads; 0 if it does not lead. */
    long leads() {
        return logState.leads() ? logState.term() : 0;
    }

    /** Whether the node's log has the change, or its state if the log no longer has this entry. */
    boolean has(Fact.Append change) {
        Described entry = contentAt(change);
        return entry == null ? hasExecuted(change) : entry.equals(change.content());
    }

    /** Whether the node has another entry in place of this one. */
    boolean hasAnother(Fact.Append change) {
        return applied.position() >= change.entry().position() && !hasExecuted(change);
    }

    /**
     * Whether the node will replace the entry by the leader's entry at this position. It will not
     * if both have the same version. If a version is unknown, the leader wins if it has a later
     * epoch and a shorter log, or a snapshot that covers the position.
     */
    boolean givesUp(Fact.Append change, LogCopy leading) {
        long position = change.entry().position();
        Version ownEntry = entryAt(position);
        Version other = leading.entryAt(position);
        return (ownEntry != null && other != null)
                ? !ownEntry.equals(other)
                : (leading.length() < position
                                || (ownEntry != null && leading.installedUpTo >= position))
                        && leading.epoch() > change.entry().epoch();
    }

    /** The entry that the node has at a position, in its log or else in its state. */
    private @Nullable Version entryAt(long position) {
        Fact.Append entry = log().get(position);
        return entry != null ? entry.entry() : executed().at().get(position);
    }

    private @Nullable Described contentAt(Fact.Append change) {
        Fact.Append entry = log().get(change.entry().position());
        return entry == null ? null : entry.content();
    }

    /**
     * The ballot in which the node accepted this content for the entry's position; -1 if it has
     * another content there.
     */
    long accepted(Fact.Append change) {
        Fact.Append entry = log().get(change.entry().position());
        return entry == null ? -1 : entry.entry().epoch();
    }

    boolean hasExecuted(Fact.Append change) {
        return executed().contents().contains(change.content());
    }

    private Found executed() {
        if (executedIndex == null) {
            executedIndex = new Found(new LinkedHashSet<>(), new ByPosition<>());
            for (Executed executed = state; executed != null; executed = executed.before()) {
                executedIndex.contents().add(executed.apply().content());
                executedIndex
                        .at()
                        .putIfAbsent(
                                executed.apply().entry().position(),
                                executed.apply().entry());
            }
        }
        return executedIndex;
    }
}
