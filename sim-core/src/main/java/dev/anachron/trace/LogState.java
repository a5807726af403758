package dev.anachron.trace;

import dev.anachron.base.Version;
import dev.anachron.spi.Fact;

import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the role, log, commit index and applied state of one node from the facts that it has
 * noted so far, also across crashes.
 */
public class LogState {
    private final boolean logsAccepted;

    /** The node's role; null before the first one, and after a crash. */
    private Fact.@Nullable Role role;

    private long term;
    private ByPosition<Fact.Append> log = new ByPosition<>();
    private ByPosition<Fact.Append> disk = new ByPosition<>();
    private Version base = Version.NONE;
    private Version applied = Version.NONE;
    private long committed;

    /** Whether the node has a log. After a restart, such a node applies its entries again. */
    private boolean hasLog;

    /**
     * The last index in the state that a node without a log found on its disk; 0 if there is none.
     */
    private long resumed;

    /**
     * The entries that installed snapshots have replaced. They return at a restart if those were
     * not saved.
     */
    private transient ByPosition<Fact.Append> replaced = new ByPosition<>();

    /**
     * A node that has noted nothing.
     *
     * @param logsAccepted whether accepted values count as entries, although they may leave gaps
     *     and replace each other
     */
    public LogState(boolean logsAccepted) {
        this.logsAccepted = logsAccepted;
    }

    /** Takes the node's next fact. */
    public void take(Fact fact) {
        switch (fact) {
            case Fact.Role taken -> {
                role = taken;
                term = taken.epoch();
            }
            case Fact.Append append
            when append.entry().position() > 0 -> {
                log.put(append.entry().position(), append);
                hasLog = true;
            }
            case Fact.Accepted accepted -> {
                if (logsAccepted) {
                    Version entry = accepted.proposal();
                    log.put(entry.position(), new Fact.Append(entry, accepted.value()));
                }
                hasLog = true;
            }
            case Fact.Truncate truncate -> log.removeFrom(truncate.fromIndex());
            case Fact.Commit commit -> committed = Math.max(committed, commit.index());
            case Fact.Apply apply -> applied = apply.entry();
            case Fact.Recover recover -> {
                log = disk.copy();
                copyUpTo(replaced.last(), replaced, log);
                replaced = new ByPosition<>();
                log.removeFrom(recover.lastIndex() + 1);
                resumed = hasLog ? 0 : recover.lastIndex();
            }
            case Fact.Snapshot snapshot
            when snapshot.installed() -> {
                copyUpTo(snapshot.last().position(), log, replaced);
                base = snapshot.last();
                applied = base;
                log.removeUpTo(base.position());
                committed = Math.max(committed, base.position());
            }
            default -> {}
        }
    }

    private void copyUpTo(long last, ByPosition<Fact.Append> from, ByPosition<Fact.Append> to) {
        for (long index = base.position() + 1; index <= Math.min(last, from.last()); index++) {
            Fact.Append entry = from.get(index);
            if (entry != null) {
                to.putIfAbsent(index, entry);
            }
        }
    }

    /**
     * Forgets everything, until the node notes what its disk had.
     *
     * @param recovered false for a second crash before it recovered, which leaves the disk as it
     *     was
     */
    public void loseMemory(boolean recovered) {
        role = null;
        disk = recovered ? log : disk;
        log = new ByPosition<>();
        base = Version.NONE;
        applied = Version.NONE;
        committed = 0;
        resumed = 0;
    }

    public Fact.@Nullable Role role() {
        return role;
    }

    public boolean leads() {
        return role != null && role.leads();
    }

    /** The epoch of its latest role, also after a crash. */
    public long term() {
        return term;
    }

    /** The log itself, which later facts change. */
    public ByPosition<Fact.Append> log() {
        return log;
    }

    /** While the node is down, the entries that its disk may still hold. */
    public ByPosition<Fact.Append> disk() {
        return disk;
    }

    /** The entry at an index; null if the log has none there. */
    public Fact.@Nullable Append entry(long index) {
        return log.get(index);
    }

    /** The last entry of its log, or else of its snapshot; {@link Version#NONE} for none. */
    public Version lastEntry() {
        Fact.Append last = log.get(log.last());
        return last == null ? base : last.entry();
    }

    public long lastIndex() {
        return lastEntry().position();
    }

    /** The last entry of the snapshot from which its state comes. */
    public Version base() {
        return base;
    }

    /** The index up to which it has noted entries as committed, since its last start. */
    public long committed() {
        return committed;
    }

    /** The last entry that it executed since its last start; {@link Version#NONE} for none. */
    public Version applied() {
        return applied;
    }

    /** The last index in its state, which may come from its disk. */
    public long lastInState() {
        return applied.position() == 0 ? resumed : applied.position();
    }
}
