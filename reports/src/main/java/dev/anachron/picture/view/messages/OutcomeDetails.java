package dev.anachron.picture.view.messages;

import dev.anachron.base.Interval;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.report.text.DescriptionParts;
import dev.anachron.spi.internal.AttemptId;
import dev.anachron.spi.internal.TransactionStep;
import dev.anachron.trace.JournalEntry;

import java.util.Set;

/** Says on a node's lane when a transaction of the diagram committed or aborted there. */
final class OutcomeDetails {
    private OutcomeDetails() {}

    static void addTo(LaneDetails details, MessageDiagram diagram, Interval time) {
        Set<DescriptionParts.Request> drawn = diagram.names().keySet();
        for (JournalEntry entry : diagram.judged().run().trace().journal()) {
            String outcome = switch (entry.step()) {
                case TransactionStep.Committed _, TransactionStep.Applied _ -> "committed";
                case TransactionStep.Aborted _, TransactionStep.RolledBack _ -> "aborted";
                case TransactionStep.Abandoned _ -> "aborted";
                default -> "";
            };
            AttemptId attempt = entry.attempt();
            if (!outcome.isEmpty()
                    && time.contains(entry.atNanos())
                    && drawn.contains(
                            new DescriptionParts.Request(attempt.client(), attempt.serial()))) {
                String who = drawn.size() > 1 ? attempt.client().owner() + " " : "";
                details.put(entry.node(), entry.atNanos(), Phrase.of(who + outcome));
            }
        }
    }
}
