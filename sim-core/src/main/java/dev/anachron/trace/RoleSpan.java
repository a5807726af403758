package dev.anachron.trace;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

/** The time in which a node had a role: until its next one, or a crash. */
public final class RoleSpan extends Span<Noted> {
    private final Fact.Role role;

    RoleSpan(Noted began, Fact.Role role) {
        super(began, null);
        this.role = role;
    }

    public NodeId node() {
        return began().node();
    }

    public Fact.Role role() {
        return role;
    }

    public long epoch() {
        return role.epoch();
    }

    public boolean leads() {
        return role.leads();
    }
}
