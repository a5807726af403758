package dev.anachron.picture.view.story;

import dev.anachron.explain.Claim;
import dev.anachron.explain.TransactionClaim.OfTransaction;
import dev.anachron.explain.transaction.TransactionStories;
import dev.anachron.picture.layout.TimeSpan;
import dev.anachron.picture.model.Drawing;
import dev.anachron.report.Judged;
import dev.anachron.report.OfferedLoad;
import dev.anachron.report.Rivals;
import dev.anachron.report.RunSummary;
import dev.anachron.report.Subjects;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The pictures of a failure and its cure that show the same event: two outages, or two schedules. */
public sealed interface StoryPair {
    /** The failure first. Rows are at most this high, but never lower than their texts need. */
    List<Drawing> draw(double width, double row);

    /** There is no pair for other kinds of pictures, whose cure would show another event. */
    static Optional<StoryPair> of(Rivals two, RunSummary summary) {
        List<Claim> bad = story(two.failure(), summary);
        List<Claim> good = story(two.cure(), summary);
        return two.failure().hasTransactions() || two.cure().hasTransactions()
                ? Schedules.of(two, bad, good)
                : Outages.of(two, bad, good);
    }

    private static List<Claim> story(Judged judged, RunSummary summary) {
        return Optional.ofNullable(summary.variant(judged).explained())
                .map(judged::claims)
                .orElse(List.of());
    }

    /** The same transactions of a script. */
    record Schedules(Rivals two, List<Claim> bad, List<Claim> good) implements StoryPair {
        private static Optional<StoryPair> of(Rivals two, List<Claim> bad, List<Claim> good) {
            if (OfferedLoad.hasWorkload(two.failure()) || OfferedLoad.hasWorkload(two.cure())) {
                return Optional.empty();
            }
            return stories(two.failure(), bad)
                    .findFirst()
                    .flatMap(first -> stories(two.cure(), good)
                            .filter(second -> transactions(second).containsAll(transactions(first)))
                            .findFirst()
                            .map(second -> new Schedules(two, first, second)));
        }

        private static Stream<List<Claim>> stories(Judged judged, List<Claim> own) {
            return Stream.of(own, TransactionStories.ofScript(judged.dossier()))
                    .filter(story -> !transactions(story).isEmpty());
        }

        private static List<List<Object>> transactions(List<Claim> story) {
            return story.stream()
                    .filter(OfTransaction.class::isInstance)
                    .map(claim -> ((OfTransaction) claim).operation())
                    .map(one -> List.<Object>of(one.client().owner(), one.command()))
                    .toList();
        }

        @Override
        public List<Drawing> draw(double width, double row) {
            return List.of(
                    new TransactionDiagram(two.failure(), bad).wide(width, row),
                    new TransactionDiagram(two.cure(), good).wide(width, row));
        }
    }

    /** The same clients during the same time. */
    record Outages(List<OutageScene> scenes) implements StoryPair {
        private static Optional<StoryPair> of(Rivals two, List<Claim> bad, List<Claim> good) {
            return OutageScene.told(two.failure(), bad)
                    .or(() -> Optional.of(two.failure().dossier())
                            .filter(run -> Subjects.isOfWholeRun(two.subject()))
                            .map(OutageScene::ofWholeRun))
                    .flatMap(first -> of(
                            first,
                            OutageScene.told(two.cure(), good)
                                    .filter(first::isSameEvent)
                                    .orElseGet(() -> first.in(two.cure().dossier()))));
        }

        private static Optional<StoryPair> of(OutageScene first, OutageScene second) {
            TimeSpan axis = new TimeSpan(
                    Math.min(first.shown().fromNanos(), second.shown().fromNanos()),
                    Math.max(first.shown().toNanos(), second.shown().toNanos()));
            List<OutageScene> both = List.of(first.on(axis), second.on(axis));
            // After the end of its run, a variant would seem to have stalled or to have no outage.
            return both.stream()
                            .allMatch(one -> one.part().trace().endNanos()
                                    >= first.time().toNanos())
                    ? Optional.of(new Outages(both))
                    : Optional.empty();
        }

        @Override
        public List<Drawing> draw(double width, double row) {
            return scenes.stream()
                    .map(one -> new OutageDiagram(one, width, row, scenes).draw("diagram wide"))
                    .toList();
        }
    }
}
