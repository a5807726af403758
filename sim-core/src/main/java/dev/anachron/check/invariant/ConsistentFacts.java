package dev.anachron.check.invariant;

import dev.anachron.check.Verdict;
import dev.anachron.check.Violation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.BrokenRule;
import dev.anachron.trace.FactContradictions;

import java.util.List;

/** The facts of each node describe one log. Otherwise the properties of logs cannot be judged. */
public final class ConsistentFacts extends Invariant {
    public ConsistentFacts() {
        super(
                FactContradictions.PROMISE,
                "The facts that a node notes about its log do not contradict each other.");
    }

    @Override
    List<Class<? extends Fact>> watched() {
        return FactContradictions.FACTS;
    }

    @Override
    boolean concerns(Fact watched) {
        return watched instanceof Fact.Append;
    }

    @Override
    String nothingToSee() {
        return "no node noted an entry of its log";
    }

    @Override
    Watch watch() {
        FactContradictions contradictions = new FactContradictions();
        return (noted, replica) -> {
            contradictions.see(noted, replica);
            BrokenRule found = contradictions.of(List.of(noted.node()));
            return found == null ? null : StepRuleChecker.verdict(found).with(Violation.Plain.NONE);
        };
    }

    /** The verdict on a property that seems broken after this contradiction. */
    static Verdict undecided(BrokenRule contradiction) {
        return Verdict.unknown("Facts contradict each other: " + contradiction.reason());
    }
}
