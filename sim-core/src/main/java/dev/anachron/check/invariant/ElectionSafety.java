package dev.anachron.check.invariant;

import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Promise;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Election Safety: at most one node is elected leader in a term. */
public final class ElectionSafety extends Invariant {
    public ElectionSafety() {
        super(
                Promise.ELECTION_SAFETY,
                "At most one node becomes leader in a term.",
                List.of(Fact.Role.class),
                "no node became leader");
    }

    /** A node that does not lead cannot break this. */
    @Override
    boolean concerns(Fact fact) {
        return Roles.leads(fact);
    }

    @Override
    Watch watch() {
        SortedMap<Long, Noted> leaders = new TreeMap<>();
        return (noted, replica) -> see(noted, leaders);
    }

    private static @Nullable Verdict see(Noted noted, SortedMap<Long, Noted> leaders) {
        if (!(noted.fact() instanceof Fact.Role role) || !role.leads()) {
            return null;
        }
        Noted first = leaders.putIfAbsent(role.epoch(), noted);
        if (first == null || first.node().equals(noted.node())) {
            return null;
        }
        return broken(
                noted.node() + " became " + Roles.told(role) + " at "
                        + SimTime.moment(noted.atNanos()) + ", but " + first.node() + " had become "
                        + role.role() + " in that " + role.era() + " at "
                        + SimTime.moment(first.atNanos()) + ".",
                Evidence.of(first),
                Evidence.of(noted));
    }
}
