package dev.anachron.explain.evidence;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.check.Change;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.ReplicaState;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node has a given log entry: the entry is in the node's log, or the node has
 * executed it or installed a snapshot with it.
 */
public final class EntryPresence implements Copies.Presence {
    private final Change change;
    private final Version entry;

    /**
     * The entry's content; null if unknown. It tells the entry from a later one that reuses its
     * index and epoch after a loss on a disk.
     */
    private final @Nullable Described content;

    private final Set<NodeId> executed = new TreeSet<>();
    private final Set<NodeId> executedBeforeRestart = new TreeSet<>();

    /** The last entries of the snapshots that include the entry. */
    private final Set<Version> snapshots = new TreeSet<>();

    private @Nullable Noted appended;
    private @Nullable Noted applied;

    /** The first execution of another entry at the same index. */
    public @Nullable Noted inPlace;

    EntryPresence(Change change, Trace trace) {
        this.change = change;
        this.entry = change.version();
        Operation operation = change.operation();
        List<Noted> earlierFacts = trace.of(Noted.class)
                .takeWhile(
                        noted -> operation == null || noted.atNanos() <= operation.returnedNanos())
                .filter(noted -> content(noted.fact()) != null)
                .toList();
        // Prefer executions: they name their command, while a stored copy may have been altered on
        // its way.
        List<Noted> executions = earlierFacts.stream()
                .filter(noted -> noted.fact() instanceof Fact.Apply)
                .toList();
        List<Noted> reliable =
                operation == null || executions.isEmpty() ? earlierFacts : executions;
        this.content = reliable.isEmpty()
                ? null
                : content((operation == null ? reliable.getFirst() : reliable.getLast()).fact());
    }

    /** Follows an entry whose content is known. */
    public EntryPresence(Fact.Append known) {
        this.change = new Change(known.entry(), null, null);
        this.entry = known.entry();
        this.content = known.content();
    }

    private @Nullable Described content(Fact fact) {
        if (fact instanceof Fact.Apply apply && apply.entry().equals(entry)) {
            return change.command() == null || change.command().equals(apply.command())
                    ? apply.content()
                    : null;
        }
        return fact instanceof Fact.Append append && append.entry().equals(entry)
                ? append.content()
                : null;
    }

    private boolean isEntry(Version version, Described other) {
        // Epoch 0 means that the ballot is unknown, so only position and content are compared.
        return (version.equals(entry)
                        || (entry.epoch() == 0
                                && content != null
                                && version.position() == entry.position()))
                && (content == null || content.equals(other));
    }

    @Override
    public void take(Noted noted, ReplicaState state, boolean had) {
        NodeId node = noted.node();
        switch (noted.fact()) {
            case Fact.Append append
            when appended == null && isEntry(append.entry(), append.content()) -> appended = noted;
            case Fact.Apply apply
            when apply.entry().position() == entry.position() -> {
                if (isEntry(apply.entry(), apply.content())
                        || (apply.content().equals(content)
                                && new Contents(apply.content()).client().isPresent())) {
                    executed.add(node);
                    applied = applied == null ? noted : applied;
                } else if (inPlace == null && made() != null) {
                    inPlace = noted;
                }
            }
            case Fact.Truncate truncate
            when truncate.fromIndex() <= entry.position() -> executed.remove(node);
            case Fact.Snapshot snapshot -> take(snapshot, node, had);
            case Fact.Recover recover
            when state.lastEntry().equals(Version.NONE)
                    && recover.lastIndex() >= entry.position()
                    && executedBeforeRestart.contains(node) -> {
                executed.add(node); // a node without a log has saved its state
            }
            default -> {}
        }
    }

    private void take(Fact.Snapshot snapshot, NodeId node, boolean had) {
        if (!snapshot.installed() && had && snapshot.last().position() >= entry.position()) {
            snapshots.add(snapshot.last());
        } else if (snapshot.installed()
                && (snapshots.contains(snapshot.last()) || snapshot.last().equals(entry))) {
            executed.add(node);
        } else if (snapshot.installed()) {
            executed.remove(node);
        }
    }

    public boolean isLogged(ReplicaState state) {
        Fact.Append logged = state.entry(entry.position());
        return logged != null && isEntry(logged.entry(), logged.content());
    }

    @Override
    public boolean has(ReplicaState state) {
        return state.entry(entry.position()) == null
                ? executed.contains(state.node())
                : isLogged(state) || (appended == null && executed.contains(state.node()));
    }

    @Override
    public void restart(NodeId node) {
        if (executed.remove(node)) {
            executedBeforeRestart.add(node);
        }
    }

    @Override
    public @Nullable Noted made() {
        return applied == null ? appended : applied;
    }
}
