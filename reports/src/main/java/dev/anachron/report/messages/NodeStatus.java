package dev.anachron.report.messages;

import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.ProcessChanged;

/**
 * How a party is doing, in every picture with lanes. A stopped node counts as stopped, even if it
 * leads.
 */
public enum NodeStatus {
    DOWN("down"),
    PAUSED("paused"),
    LEADS("leads"),
    /** The node leads although a later leader exists. */
    OUTVOTED("believes it leads"),
    /** The party runs in a role that does not lead, or in none. */
    RUNS("");

    private final String words;

    NodeStatus(String words) {
        this.words = words;
    }

    public static NodeStatus of(Span<ProcessChanged> stop) {
        return stop.began().change() == ProcessChanged.Change.PAUSED ? PAUSED : DOWN;
    }

    /** The status of a node after all events of this instant. */
    public static NodeStatus at(Dossier run, NodeId node, long nanos) {
        Span<ProcessChanged> stop = run.timeline().stop(node, nanos);
        RoleSpan role = run.timeline().role(node, nanos);
        if (stop != null || role == null || !role.leads()) {
            return stop == null ? RUNS : of(stop);
        }
        return run.timeline().outvotedNanos(role) <= nanos ? OUTVOTED : LEADS;
    }

    public boolean isStopped() {
        return this == DOWN || this == PAUSED;
    }

    public boolean leads() {
        return this == LEADS || this == OUTVOTED;
    }

    public String words() {
        return words;
    }

    /** The status as the node itself sees it: an outvoted leader still "leads". */
    public String ownWords() {
        return leads() ? LEADS.words : words;
    }
}
