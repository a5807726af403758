package dev.anachron.check.invariant;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.TraceChecker;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Promise;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Invoked;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Validity: every decided value was proposed. A decided command must be one that a client had sent
 * by then.
 */
public final class Validity extends TraceChecker {
    public Validity() {
        super(Promise.VALIDITY, "Only what a client has asked for is decided.");
    }

    @Override
    public Verdict check(Dossier part) {
        if (!part.trace().events().hasNoted(Fact.Chosen.class)) {
            return Verdict.untested("Nothing to judge: " + Agreement.NO_DECISION + ".");
        }
        Set<Command> proposed = new LinkedHashSet<>();
        long decisions = 0;
        for (TraceEvent event : part.trace().events()) {
            if (event instanceof Invoked invoked) {
                proposed.add(invoked.command());
            } else if (event instanceof Noted noted && noted.fact() instanceof Fact.Chosen chosen) {
                decisions += 1 + noted.omitted();
                if (chosen.command() != null && !proposed.contains(chosen.command())) {
                    return Verdict.invalid(
                            noted.node() + " decided " + Agreement.decisionText(chosen) + " at "
                                    + SimTime.moment(noted.atNanos())
                                    + ", which no client had asked for.",
                            List.of(Evidence.of(noted)));
                }
            }
        }
        return Verdict.validFor(decisions, "decision", "was asked for.");
    }
}
