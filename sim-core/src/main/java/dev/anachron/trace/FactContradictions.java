package dev.anachron.trace;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first fact of each node that contradicts its earlier ones. For example, a node applies
 * an entry that it never appended. That is a mistake in how the protocol notes facts, and from then
 * on the node's log is unknown.
 */
public final class FactContradictions {

    /** The kinds of facts that it reads. */
    public static final List<Class<? extends Fact>> FACTS = List.of(
            Fact.Append.class,
            Fact.Apply.class,
            Fact.Commit.class,
            Fact.Role.class,
            Fact.Voted.class,
            Fact.Truncate.class,
            Fact.Recover.class);

    private final Map<NodeId, BrokenRule> found = new LinkedHashMap<>();

    /**
     * By node, a recovery that is checked only at its next fact, since a snapshot may still follow
     * and account for the start of the log.
     */
    private final Map<NodeId, Noted> recovering = new LinkedHashMap<>();

    /** The nodes that have ever noted what they recovered. */
    private final Set<NodeId> recovered = new LinkedHashSet<>();

    /** The epoch in which each node starts with an empty disk. */
    private final Map<NodeId, Long> firstEpochs = new LinkedHashMap<>();

    /**
     * Whether any node has appended an entry. Protocols without a log apply entries, too, and are
     * not checked.
     */
    private boolean hasLogs;

    /** Takes a fact, with the state of its node before it. */
    public void see(Noted noted, LogState before) {
        Fact fact = noted.fact();
        hasLogs |= fact instanceof Fact.Append;
        if (fact instanceof Fact.Role role
                && before.role() == null
                && role.epoch() > firstEpochs.computeIfAbsent(noted.node(), _ -> role.epoch())
                && before.lastIndex() == 0
                && !before.disk().isEmpty()
                && !recovered.contains(noted.node())) {
            recovering.put(
                    noted.node(), noted); // the node knows its term, so its disk is not empty
        }
        if (!hasLogs
                || !FACTS.contains(fact.getClass())
                || (fact instanceof Fact.Role role && !role.leads())) {
            return;
        }
        Noted recovery = recovering.isEmpty() ? null : recovering.remove(noted.node());
        if (fact instanceof Fact.Recover) {
            recovering.put(noted.node(), noted);
            recovered.add(noted.node());
        } else if (recovery != null && recovery.fact() instanceof Fact.Recover recover) {
            checkRecovery(recovery, recover.lastIndex(), before);
        } else if (recovery != null
                && !(fact instanceof Fact.Append && noted.atNanos() == recovery.atNanos())) {
            add(
                    recovery,
                    "a role in its old term",
                    "it had restarted with nothing, since it noted no Recover");
        }
        if (fact instanceof Fact.Append append) {
            checkAppend(noted, append.entry(), before);
        } else if (fact instanceof Fact.Apply apply) {
            checkApply(noted, apply.entry(), before);
        }
    }

    private void checkRecovery(Noted recovery, long last, LogState log) {
        for (long index = log.base().position() + 1; index <= last; index++) {
            if (log.entry(index) == null) {
                add(
                        recovery,
                        "Recover(" + last + ")",
                        "it had neither an entry " + index + " nor a snapshot of it");
                return;
            }
        }
    }

    private void checkAppend(Noted noted, Version entry, LogState log) {
        Fact.Append existing = log.entry(entry.position());
        if (entry.position() < 1) {
            add(noted, "Append(" + entry + ")", "the next position was " + (log.lastIndex() + 1));
        } else if (existing != null
                && !existing.entry().equals(entry)
                && log.lastIndex() > entry.position()) {
            add(
                    noted,
                    "Append(" + entry + ")",
                    "its log went on to " + log.lastEntry() + ", with no Truncate");
        } else if (entry.position() > log.base().position() + 1
                && log.entry(entry.position() - 1) == null) {
            add(noted, "Append(" + entry + ")", "its log had no entry " + (entry.position() - 1));
        }
    }

    private void checkApply(Noted noted, Version entry, LogState log) {
        Fact.Append existing = log.entry(entry.position());
        if (entry.position() > log.base().position()
                && (existing == null || !existing.entry().equals(entry))) {
            add(
                    noted,
                    "Apply(" + entry + ")",
                    "its log had " + (existing == null ? "no entry" : existing.entry()) + " there");
        } else if (entry.position() > 1 && log.lastInState() == 0 && !log.disk().isEmpty()) {
            add(
                    noted,
                    "Apply(" + entry + ")",
                    "it had applied nothing since its restart, and had no Snapshot for its state");
        }
    }

    private void add(Noted noted, String fact, String earlier) {
        found.putIfAbsent(
                noted.node(),
                new BrokenRule(
                        noted.atNanos(),
                        noted.node() + " noted " + fact + " at " + SimTime.moment(noted.atNanos())
                                + ", but by its earlier facts " + earlier + ".",
                        noted.node() + " noted " + fact,
                        List.of(noted)));
    }

    public boolean hasLogs() {
        return hasLogs;
    }

    /** The first contradiction of any of these nodes; null for none. */
    public @Nullable BrokenRule of(Collection<NodeId> nodes) {
        for (Map.Entry<NodeId, BrokenRule> broken : found.entrySet()) {
            if (nodes.contains(broken.getKey())) {
                return broken.getValue();
            }
        }
        return null;
    }
}
