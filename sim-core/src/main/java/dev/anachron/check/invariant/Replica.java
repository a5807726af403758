package dev.anachron.check.invariant;

import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.trace.ByPosition;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;

import org.jspecify.annotations.Nullable;

/** The role and the log of one node, from the facts that it recorded. */
public final class Replica {
    /** Its role; null before the first one, and after a crash. */
    private Fact.@Nullable Role role;

    private boolean leads;
    private long term;
    private ByPosition<Fact.Append> log = new ByPosition<>();
    /** While the node is down, the entries that its disk may still hold. */
    private ByPosition<Fact.Append> disk = new ByPosition<>();

    /** The last entry that a snapshot includes. */
    private Version base = Version.NONE;

    private long committed;
    private long applied;
    /** Whether it has a log. After a restart, such a node applies its entries again. */
    private boolean hasLog;
    /** The last index in the state that a node without a log found on its disk; 0 if there is none. */
    private long resumed;

    /** Updates it with an event of this node. */
    public void take(TraceEvent event) {
        if (event instanceof ProcessChanged changed && changed.change() == Change.CRASHED) {
            crash();
        } else if (event instanceof Noted noted) {
            take(noted.fact());
        }
    }

    void take(Fact fact) {
        if (fact instanceof Fact.Role taken) {
            role = taken;
            leads = taken.leads();
            term = taken.epoch();
        } else if (fact instanceof Fact.Append append) {
            log.put(append.entry().position(), append);
            hasLog = true;
        } else if (fact instanceof Fact.Accepted) {
            hasLog = true;
        } else if (fact instanceof Fact.Truncate truncate) {
            log.removeFrom(truncate.fromIndex());
        } else if (fact instanceof Fact.Commit commit) {
            committed = Math.max(committed, commit.index());
        } else if (fact instanceof Fact.Apply apply) {
            applied = apply.entry().position();
        } else if (fact instanceof Fact.Recover recover) {
            log = disk.copy();
            log.removeFrom(recover.lastIndex() + 1);
            resumed = hasLog ? 0 : recover.lastIndex();
        } else if (fact instanceof Fact.Snapshot snapshot && snapshot.installed()) {
            install(snapshot.last());
        }
    }

    private void install(Version last) {
        log.removeUpTo(last.position());
        base = last;
        committed = Math.max(committed, last.position());
        applied = last.position();
    }

    private void crash() {
        role = null;
        leads = false;
        if (!log.isEmpty()) {
            disk = log; // a second crash before it recovered leaves the disk as it was
        }
        log = new ByPosition<>();
        base = Version.NONE;
        committed = 0;
        applied = 0;
        resumed = 0;
    }

    boolean leads() {
        return leads;
    }

    /** {@code leader of term 3}; empty without a role. */
    String reign() {
        return role == null ? "" : role.role() + " of " + Roles.reign(role);
    }

    public long term() {
        return term;
    }

    /** The last index of the log; 0 if it is empty. */
    public long lastIndex() {
        return log.isEmpty() ? base.position() : log.last();
    }

    /**
     * The last entry of the snapshot from which its state comes. The snapshot includes all entries
     * up to this one.
     */
    Version base() {
        return base;
    }

    /** The entry at an index; null if the log has none there. */
    public Fact.@Nullable Append entry(long index) {
        return log.get(index);
    }

    /** A copy of the log that later events do not change. */
    ByPosition<Fact.Append> snapshot() {
        return log.copy();
    }

    /** The index up to which it has recorded entries as committed, since its last start. */
    long committed() {
        return committed;
    }

    /** The last index that it applied since its last start. */
    long applied() {
        return applied;
    }

    /** The last index in its state, which may come from its disk. */
    long lastInState() {
        return applied == 0 ? resumed : applied;
    }
}
