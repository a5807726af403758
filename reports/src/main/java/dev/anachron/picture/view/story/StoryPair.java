package dev.anachron.picture.view.story;

import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.TransactionClaim.OfTransaction;
import dev.anachron.explain.transaction.TransactionStories;
import dev.anachron.history.Operation;
import dev.anachron.picture.layout.TimeSpan;
import dev.anachron.picture.model.Drawing;
import dev.anachron.report.Judged;
import dev.anachron.report.contrast.Rivals;
import dev.anachron.report.measure.OfferedLoad;
import dev.anachron.report.story.Stories;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.spi.RoleKind;
import dev.anachron.subject.Trait;
import dev.anachron.trace.States;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Draws the same event in two variants, one that failed and one that avoids the failure (the cure):
 * two outages, or two schedules of transactions.
 */
public sealed interface StoryPair {
    /**
     * Draws the failure, and then the cure. Rows are at most this high, but never lower than their
     * texts need.
     */
    List<Drawing> draw(double width, double maxRowHeight);

    /** The pair for two variants; empty if no comparable pictures of the same event exist. */
    static Optional<StoryPair> of(Rivals two, RunSummary summary) {
        List<Claim> bad = story(two.failure(), summary);
        return two.failure().hasTransactions() || two.cure().hasTransactions()
                ? Schedules.of(two, bad)
                : Outages.of(two, bad, story(two.cure(), summary));
    }

    private static List<Claim> story(Judged judged, RunSummary summary) {
        return Optional.ofNullable(summary.variant(judged).explained())
                .map(new Stories(judged)::claims)
                .orElse(List.of());
    }

    /**
     * Two runs of the same transactions of a script. A workload's transactions differ between runs.
     */
    record Schedules(Rivals two, List<Claim> bad, List<Claim> good) implements StoryPair {
        private static Optional<StoryPair> of(Rivals two, List<Claim> bad) {
            if (OfferedLoad.hasWorkload(two.failure()) || OfferedLoad.hasWorkload(two.cure())) {
                return Optional.empty();
            }
            List<Operation> same = new ArrayList<>();
            transactions(bad)
                    .forEach(transaction -> two.cure().operations().stream()
                            .filter(candidate -> candidate
                                            .client()
                                            .owner()
                                            .equals(transaction.client().owner())
                                    && candidate.command().equals(transaction.command())
                                    && !same.contains(candidate))
                            .min(Comparator.comparingLong(candidate -> Math.abs(
                                    candidate.invokedNanos() - transaction.invokedNanos())))
                            .ifPresent(same::add));
            List<Claim> good =
                    TransactionStories.ofTransactions(same, two.cure().dossier());
            return !same.isEmpty()
                            && same.size() == transactions(bad).size()
                            && transactions(good).containsAll(same)
                    ? Optional.of(new Schedules(two, bad, good))
                    : Optional.empty();
        }

        private static List<Operation> transactions(List<Claim> story) {
            return new Claims(story)
                    .all(OfTransaction.class)
                    .map(OfTransaction::operation)
                    .distinct()
                    .toList();
        }

        @Override
        public List<Drawing> draw(double width, double maxRowHeight) {
            return List.of(
                    new TransactionDiagram(two.failure(), bad).wide(width, maxRowHeight),
                    new TransactionDiagram(two.cure(), good).wide(width, maxRowHeight));
        }
    }

    /** Two runs that show the same clients during the same time. */
    record Outages(Rivals two, List<OutageScene> scenes) implements StoryPair {
        private static Optional<StoryPair> of(Rivals two, List<Claim> bad, List<Claim> good) {
            return OutageScene.ofStory(two.failure(), bad)
                    .or(() -> Optional.of(two.failure().dossier())
                            .filter(run -> two.subject().has(Trait.OF_WHOLE_RUN))
                            .map(OutageScene::ofWholeRun))
                    // Without faults, leaders and candidates, nothing would show why clients
                    // waited.
                    .filter(first -> !first.part().timeline().faults().isEmpty()
                            || first.part().timeline().roles().stream()
                                    .anyMatch(role -> role.leads()
                                            || (role.role().stands()
                                                    && role.role().kind() != RoleKind.PROPOSER)))
                    .flatMap(first -> of(
                            two,
                            first,
                            OutageScene.ofStory(two.cure(), good)
                                    .filter(first::isSameEvent)
                                    .orElseGet(() -> first.in(two.cure().dossier()))));
        }

        private static Optional<StoryPair> of(Rivals two, OutageScene first, OutageScene second) {
            TimeSpan axis = new TimeSpan(
                    Math.min(first.shown().fromNanos(), second.shown().fromNanos()),
                    Math.max(first.shown().toNanos(), second.shown().toNanos()));
            List<OutageScene> both = List.of(first.on(axis), second.on(axis));
            // After the end of its run, a variant would seem to have stalled or to have no outage.
            return both.stream()
                            .allMatch(scene -> scene.part().trace().endNanos()
                                    >= first.time().toNanos())
                    ? Optional.of(new Outages(two, both))
                    : Optional.empty();
        }

        @Override
        public List<Drawing> draw(double width, double maxRowHeight) {
            List<States> states =
                    List.of(two.failure().run().states(), two.cure().run().states());
            return Stream.of(0, 1)
                    .map(i -> new OutageDiagram(
                            scenes.get(i), states.get(i), width, maxRowHeight, scenes))
                    .map(diagram -> diagram.draw("diagram wide"))
                    .toList();
        }
    }
}
