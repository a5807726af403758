package dev.anachron.step;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.spi.Administer;
import dev.anachron.spi.ConsensusState;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import dev.anachron.spi.RoleKind;
import dev.anachron.trace.ByPosition;
import dev.anachron.trace.LogState;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The engine reports each step of one node here: its input, facts and messages. When the handler
 * ends, this class passes the facts to all checks. It also keeps the node's log, role and voters,
 * which several checks need.
 */
public final class NodeSteps {
    final NodeId id;
    final int index;
    final LogState log;
    private final ConsensusGroup group;

    ConsensusState state = ConsensusState.NONE;

    /** The latest role that the node noted, also before a crash. */
    @Nullable
    Noted role;

    /** Whether the node has said what its disk had kept, or never crashed. */
    boolean recovered = true;

    /** The time of the node's latest crash; negative for none. */
    long crashedNanos = -1;

    /** Whether the present handler sends something to another node. */
    boolean sends;

    private final List<Noted> facts = new ArrayList<>();
    private @Nullable NodeSteps sender;
    private long baseOnDisk;
    private List<List<NodeId>> reportedVoters = List.of();
    private boolean votersChanged;

    NodeSteps(NodeId id, int index, ConsensusGroup group) {
        this.id = id;
        this.index = index;
        this.group = group;
        this.log = group.logs.of(id);
    }

    public void started(ConsensusState view) {
        state = view;
    }

    public void crashed(long atNanos) {
        baseOnDisk = recovered ? log.base().position() : baseOnDisk;
        recovered &= log.lastIndex() == 0;
        crashedNanos = atNanos;
        facts.clear();
        sends = false;
        group.logs.take(new ProcessChanged(atNanos, id, ProcessChanged.Change.CRASHED));
    }

    /**
     * The node begins to handle a message.
     *
     * @param number the message's place in the order of sending
     */
    public void received(NodeId from, Message message, long number) {
        sender = group.nodes.get(from);
        if (message instanceof Request request) {
            group.reads.asked(request, number);
        } else if (sender == this) {
            group.reconfigured |= message instanceof Administer
                    && !(message instanceof Administer.TransferLeadership);
        } else if (sender != null) {
            group.reads.heard(this, sender, number);
        }
    }

    public void noted(Noted noted) {
        facts.add(noted);
    }

    private void take(Noted noted) {
        group.contradictions.see(noted, log);
        for (StepCheck check : group.checks) {
            check.noted(noted, this);
        }
        log.take(noted.fact());

        recovered |= noted.fact() instanceof Fact.Recover;
        // A pre-candidate may name the term that it would begin.
        if (noted.fact() instanceof Fact.Role taken && taken.kind() != RoleKind.PRE_CANDIDATE) {
            role = noted;
            group.latestEpoch = Math.max(group.latestEpoch, taken.epoch());
        }
    }

    public void sent(NodeId to) {
        sends = sends || (!to.equals(id) && group.nodes.containsKey(to));
    }

    /** All effects of a handler have been applied. */
    public void ended(long atNanos) {
        group.nowNanos = atNanos;
        for (int i = 0; i < facts.size(); i++) {
            take(facts.get(i));
        }
        group.epochs.checkState(this);
        if (sender != null && log.leads()) {
            group.acknowledgements.checkMatchIndex(this, sender);
        }
        if (!facts.isEmpty()) {
            followVoters();
            for (StepCheck check : group.checks) {
                check.ended(this);
            }
        }
        facts.clear();
        sends = false;
        sender = null;
    }

    private void followVoters() {
        List<List<NodeId>> before = reportedVoters;
        votersChanged = !state.voters().equals(before);
        if (votersChanged) {
            reportedVoters = state.voters().stream().map(List::copyOf).toList();
            if (log.leads()
                    && facts.size() == 1
                    && facts.getFirst().fact() instanceof Fact.Append) {
                group.membership.changed(this, facts.getFirst(), before, reportedVoters);
            }
        }
    }

    /**
     * The groups whose quorums the handler that has just ended needed; none if that is not known.
     */
    List<List<NodeId>> voters() {
        if (reportedVoters.isEmpty()) {
            return group.reconfigured ? List.of() : List.of(group.ids);
        }
        return votersChanged ? List.of() : reportedVoters;
    }

    /**
     * Whether the node's log or its snapshot has an entry. Until it has recovered, what it had at
     * its crash counts.
     */
    boolean stores(Version entry) {
        return has(log.log(), log.base().position(), entry)
                || (!recovered && has(log.disk(), baseOnDisk, entry));
    }

    private static boolean has(ByPosition<Fact.Append> entries, long base, Version entry) {
        Fact.Append stored = entries.get(entry.position());
        return entry.position() <= base || (stored != null && stored.entry().equals(entry));
    }

    /** The end of a clause that names a crash since this moment; empty if there was none. */
    String crashSince(long nanos) {
        return crashedNanos >= nanos ? ", before its crash at " + SimTime.moment(crashedNanos) : "";
    }
}
