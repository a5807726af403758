package dev.anachron.trace;

import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;

/**
 * The step in which a node broke a rule.
 *
 * @param reason a sentence for people
 * @param step a clause about what the node did, without the time
 * @param facts those that show it, the oldest first
 */
public record BrokenRule(long atNanos, String reason, String step, List<Noted> facts) {
    public BrokenRule {
        facts = List.copyOf(facts);
    }

    BrokenRule asKeptIn(Events events) {
        return new BrokenRule(
                atNanos, reason, step, facts.stream().map(events::asKept).toList());
    }
}
