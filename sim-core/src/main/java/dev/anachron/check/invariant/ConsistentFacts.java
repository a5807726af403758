package dev.anachron.check.invariant;

import dev.anachron.check.Violation;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Promise;
import dev.anachron.trace.BrokenRule;
import dev.anachron.trace.FactContradictions;

import java.util.List;

/** The facts of each node describe one log. Otherwise the properties of logs cannot be judged. */
public final class ConsistentFacts extends Invariant {
    public ConsistentFacts() {
        super(
                Promise.CONSISTENT_FACTS,
                "The facts that a node notes about its log do not contradict each other.",
                FactContradictions.FACTS,
                "no node noted an entry of its log");
    }

    @Override
    boolean concerns(Fact fact) {
        return fact instanceof Fact.Append;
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
}
