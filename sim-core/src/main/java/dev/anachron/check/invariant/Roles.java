package dev.anachron.check.invariant;

import dev.anachron.spi.Fact;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Noted;

/** Questions about the roles that nodes note, and their words in sentences. */
public final class Roles {

    private Roles() {}

    /** Whether a node starts to lead with this fact. */
    public static boolean leads(Fact fact) {
        return fact instanceof Fact.Role role && role.leads();
    }

    /** {@code leader in term 3}, {@code primary in epoch 2}. */
    public static String told(Fact.Role role) {
        return role.role() + " in " + reign(role);
    }

    /** {@code term 3}, {@code epoch 2}. */
    public static String reign(Fact.Role role) {
        return role.era() + " " + role.epoch();
    }

    /** This run's word for an epoch: {@code term}, {@code epoch} or {@code ballot}. */
    public static String era(Trace trace) {
        return trace.of(Noted.class)
                .filter(noted -> noted.fact() instanceof Fact.Role)
                .map(noted -> ((Fact.Role) noted.fact()).era())
                .findFirst()
                .orElse("term");
    }
}
