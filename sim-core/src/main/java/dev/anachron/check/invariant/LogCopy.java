package dev.anachron.check.invariant;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.trace.ByPosition;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One node's copy of a replicated log: its entries, and the state that they produced. */
final class LogCopy {
    /** An entry, whether the node appended it or accepted it. */
    record Entry(Version version, Described content) {}

    /** The entries that produced a state, the latest first. Snapshots share their common part. */
    record Executed(Fact.Apply apply, @Nullable Executed before) {}

    final NodeId node;
    /** By last entry, the state in a snapshot. All nodes share this map. */
    private final Map<Version, Executed> snapshots;

    /** The snapshots that this node took or received. */
    private final Map<Version, Executed> own = new LinkedHashMap<>();

    private ByPosition<Entry> log = new ByPosition<>();
    /** While the node is down, the entries that its disk may still hold. */
    private ByPosition<Entry> disk = new ByPosition<>();

    private @Nullable Executed state;
    /** While a node without a log is down, the state that its disk may still hold. */
    private @Nullable Executed savedState;
    /** The last entry that it executed, or that its snapshot includes. */
    private Version applied = Version.NONE;
    /** The end of the last snapshot that it installed, if the changes in it are known. */
    private long restored;

    private boolean spoke;
    private boolean up = true;
    /**
     * Whether it has recorded any fact since its last start. If not, another crash leaves the disk
     * as it was.
     */
    private boolean recovered;

    /** The epoch that it leads; 0 when it does not lead. */
    private long leads;

    /** The entries that produced its final state, for the search for single changes. */
    private record Found(Set<Described> contents, ByPosition<Version> at) {}

    private @Nullable Found found;

    LogCopy(NodeId node, Map<Version, Executed> snapshots) {
        this.node = node;
        this.snapshots = snapshots;
    }

    void take(Change change) {
        if (change == Change.CRASHED) {
            up = false;
            leads = 0;
            savedState = recovered ? state : savedState;
            state = null;
            applied = Version.NONE;
            restored = 0;
            if (recovered) {
                disk = log;
                log = new ByPosition<>();
            }
            recovered = false;
        } else if (change == Change.RESTARTED) {
            up = true;
        }
    }

    void take(Fact fact) {
        recovered = true;
        spoke |= fact instanceof Fact.Append || fact instanceof Fact.Apply;
        if (fact instanceof Fact.Append append) {
            log.put(append.entry().position(), new Entry(append.entry(), append.content()));
        } else if (fact instanceof Fact.Accepted accepted) {
            log.put(
                    accepted.proposal().position(),
                    new Entry(accepted.proposal(), accepted.value()));
        } else if (fact instanceof Fact.Apply apply) {
            applied = apply.entry();
            if (apply.effective() && apply.command() != null && !apply.command().readsOnly()) {
                state = new Executed(apply, state);
            }
        } else if (fact instanceof Fact.Truncate truncate) {
            log.removeFrom(truncate.fromIndex());
        } else if (fact instanceof Fact.Role role) {
            leads = Roles.leads(role) ? role.epoch() : 0;
        } else if (fact instanceof Fact.Recover recover) {
            log = disk;
            disk = new ByPosition<>();
            log.removeFrom(recover.lastIndex() + 1);
            if (log.last() == 0) {
                recoverState(recover.lastIndex());
            }
        } else if (fact instanceof Fact.Snapshot snapshot) {
            take(snapshot);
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
            Entry there = log.get(last.position());
            if (there == null || !there.version().equals(last)) {
                log.removeUpTo(last.position()); // another branch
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

    private ByPosition<Entry> log() {
        return up ? log : disk;
    }

    /** The epoch of its last entry, or the one that it leads. */
    long epoch() {
        Entry last = log().get(log().last());
        long entry = last == null ? 0 : last.version().epoch();
        return Math.max(leads, Math.max(entry, applied.epoch()));
    }

    long length() {
        return Math.max(log().last(), applied.position());
    }

    /** Whether it recorded no entry. */
    boolean isSilent() {
        return !spoke;
    }

    /** The epoch that it leads; 0 if it does not lead. */
    long leads() {
        return leads;
    }

    /** Whether its log has the change, or its state if the log no longer has this entry. */
    boolean has(Entry change) {
        Described there = contentAt(change);
        return there == null ? hasExecuted(change) : there.equals(change.content());
    }

    /** Whether it has another entry in place of this one. */
    boolean hasAnother(Entry change) {
        return applied.position() >= change.version().position() && !hasExecuted(change);
    }

    /**
     * Whether it will replace the entry by the leader's entry at this position. If both have the
     * same number, it will not notice the difference. A snapshot does not show the number of an
     * entry that changed nothing, such as a no-op, but this is not the number of a change.
     */
    boolean givesUp(Entry change, LogCopy leading) {
        long position = change.version().position();
        Version mine = at(position);
        Version other = leading.at(position);
        return (mine != null && other != null)
                ? !mine.equals(other)
                : (leading.length() < position || (mine != null && leading.restored >= position))
                        && leading.epoch() > change.version().epoch();
    }

    /** The entry that it has at a position, in its log or else in its state. */
    private @Nullable Version at(long position) {
        Entry there = log().get(position);
        return there != null ? there.version() : executed().at().get(position);
    }

    private @Nullable Described contentAt(Entry change) {
        Entry there = log().get(change.version().position());
        return there == null ? null : there.content();
    }

    /**
     * The ballot in which it accepted this content for the entry's position; -1 if it has another
     * content there.
     */
    long accepted(Entry change) {
        Entry there = log().get(change.version().position());
        return there == null ? -1 : there.version().epoch();
    }

    boolean hasExecuted(Entry change) {
        return executed().contents().contains(change.content());
    }

    private Found executed() {
        if (found == null) {
            found = new Found(new LinkedHashSet<>(), new ByPosition<>());
            for (Executed one = state; one != null; one = one.before()) {
                found.contents().add(one.apply().content());
                found.at()
                        .putIfAbsent(one.apply().entry().position(), one.apply().entry());
            }
        }
        return found;
    }
}
