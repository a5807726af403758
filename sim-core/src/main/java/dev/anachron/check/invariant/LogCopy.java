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

/** One node's copy of a replicated log: its entries, and the state that they produced. */
final class LogCopy {
    /** The entries that produced a state, the latest first. Snapshots share their common part. */
    record Executed(Fact.Apply apply, @Nullable Executed before) {}

    final NodeId node;
    /** By last entry, the state in a snapshot. All nodes share this map. */
    private final Map<Version, Executed> snapshots;

    /** The snapshots that this node took or received. */
    private final Map<Version, Executed> own = new LinkedHashMap<>();

    /** Gets no snapshots, since the entries that one includes still show which changes the node has. */
    private final LogState noted = new LogState(true);

    private @Nullable Executed state;
    /** While a node without a log is down, the state that its disk may still hold. */
    private @Nullable Executed savedState;
    /** The last entry that the node executed, or that its snapshot includes. */
    private Version applied = Version.NONE;
    /** The end of the last snapshot that the node installed, if the changes in it are known. */
    private long restored;

    private boolean spoke;
    private boolean up = true;
    /**
     * Whether the node has recorded any fact since its last start. If not, another crash leaves the disk
     * as it was.
     */
    private boolean recovered;

    /** The entries that produced the node's final state, for the search for single changes. */
    private record Found(Set<Described> contents, ByPosition<Version> at) {}

    private @Nullable Found found;

    LogCopy(NodeId node, Map<Version, Executed> snapshots) {
        this.node = node;
        this.snapshots = snapshots;
    }

    void take(Change change) {
        if (change == Change.CRASHED) {
            up = false;
            noted.loseMemory(recovered);
            savedState = recovered ? state : savedState;
            state = null;
            applied = Version.NONE;
            restored = 0;
            recovered = false;
        } else if (change == Change.RESTARTED) {
            up = true;
        }
    }

    void take(Fact fact) {
        recovered = true;
        spoke |= fact instanceof Fact.Append || fact instanceof Fact.Apply;
        if (fact instanceof Fact.Snapshot snapshot) {
            take(snapshot);
            return;
        }
        noted.take(fact);
        if (fact instanceof Fact.Apply apply) {
            applied = apply.entry();
            if (apply.effective() && apply.command() != null && !apply.command().readsOnly()) {
                state = new Executed(apply, state);
            }
        } else if (fact instanceof Fact.Recover recover) {
            noted.disk().removeFrom(1); // its entries are in the log again
            if (noted.log().isEmpty()) {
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
            snapshots.put(last, upTo(last));
            own.put(last, upTo(last));
            return;
        }
        boolean fromDisk = applied.equals(Version.NONE) && own.containsKey(last);
        if (fromDisk || snapshots.containsKey(last)) {
            state = (fromDisk ? own : snapshots).get(last);
            own.put(last, state);
            restored = last.position();
            Fact.Append entry = noted.log().get(last.position());
            if (entry == null || !entry.entry().equals(last)) {
                noted.log().removeUpTo(last.position()); // another branch
            }
        } else {
            state = upTo(last); // it went back to an earlier state of its own
        }
        applied = last;
    }

    private @Nullable Executed upTo(Version last) {
        Executed earlier = state;
        while (earlier != null && earlier.apply().entry().position() > last.position()) {
            earlier = earlier.before();
        }
        return earlier;
    }

    private ByPosition<Fact.Append> log() {
        return up ? noted.log() : noted.disk();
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
        return !spoke;
    }

    /** The epoch that the node leads; 0 if it does not lead. */
    long leads() {
        return noted.leads() ? noted.term() : 0;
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
     * Whether the node will replace the entry by the leader's entry at this position. If both have the
     * same number, it will not notice the difference. A snapshot does not show the number of an
     * entry that changed nothing, such as a no-op, but this is not the number of a change.
     */
    boolean givesUp(Fact.Append change, LogCopy leading) {
        long position = change.entry().position();
        Version mine = at(position);
        Version other = leading.at(position);
        return (mine != null && other != null)
                ? !mine.equals(other)
                : (leading.length() < position || (mine != null && leading.restored >= position))
                        && leading.epoch() > change.entry().epoch();
    }

    /** The entry that the node has at a position, in its log or else in its state. */
    private @Nullable Version at(long position) {
        Fact.Append entry = log().get(position);
        return entry != null ? entry.entry() : executed().at().get(position);
    }

    private @Nullable Described contentAt(Fact.Append change) {
        Fact.Append entry = log().get(change.entry().position());
        return entry == null ? null : entry.content();
    }

    /**
     * The ballot in which the node accepted this content for the entry's position; -1 if it has another
     * content there.
     */
    long accepted(Fact.Append change) {
        Fact.Append entry = log().get(change.entry().position());
        return entry == null ? -1 : entry.entry().epoch();
    }

    boolean hasExecuted(Fact.Append change) {
        return executed().contents().contains(change.content());
    }

    private Found executed() {
        if (found == null) {
            found = new Found(new LinkedHashSet<>(), new ByPosition<>());
            for (Executed executed = state; executed != null; executed = executed.before()) {
                found.contents().add(executed.apply().content());
                found.at()
                        .putIfAbsent(
                                executed.apply().entry().position(),
                                executed.apply().entry());
            }
        }
        return found;
    }
}
