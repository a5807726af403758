package dev.anachron.check.invariant;

import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Promise;
import dev.anachron.trace.LogState;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Leader Append-Only: a leader never overwrites or removes entries of its log, it only appends. */
public final class LeaderAppendOnly extends Invariant {
    public LeaderAppendOnly() {
        super(
                Promise.LEADER_APPEND_ONLY,
                "A leader only appends to its log: it never removes or overwrites an entry.",
                List.of(Fact.Append.class, Fact.Truncate.class),
                "no node noted a change of its log");
    }

    @Override
    Watch watch() {
        return LeaderAppendOnly::see;
    }

    private static @Nullable Verdict see(Noted noted, LogState replica) {
        Fact.Role role = replica.role();
        if (role == null || !role.leads()) {
            return null;
        }
        String offence = null;
        if (noted.fact() instanceof Fact.Truncate truncate) {
            offence = "removed its entries from " + truncate.fromIndex() + " on";
        } else if (noted.fact() instanceof Fact.Append append
                && append.entry().position() != replica.lastIndex() + 1) {
            offence = "put " + append.entry() + " into its log, which ended at "
                    + replica.lastIndex();
        }
        return offence == null
                ? null
                : broken(
                        noted.node() + ", " + role.role() + " of " + Roles.reign(role) + ", "
                                + offence + " at " + SimTime.moment(noted.atNanos()) + ".",
                        Evidence.of(noted));
    }
}
