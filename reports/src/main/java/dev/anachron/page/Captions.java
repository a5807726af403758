package dev.anachron.page;

import dev.anachron.page.VariantView.Caption;
import dev.anachron.page.VariantView.Parties;
import dev.anachron.page.VariantView.Step;
import dev.anachron.page.VariantView.Why;
import dev.anachron.report.Judged;
import dev.anachron.report.script.Steps;
import dev.anachron.report.script.Steps.StepResult;
import dev.anachron.scenario.Scenario;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Adds the notes of a scenario's author to the story of a variant, and marks the author's stories
 * if they were written for another set-up.
 */
final class Captions {
    /** The prefix of a story whose scenario was changed, and which may therefore be false. */
    private static final String OUTDATED_PREFIX = "Written for the original run: ";

    private Captions() {}

    /** The story with the notes between its steps; the notes alone if there is no story. */
    static Why among(Why why, Judged judged) {
        List<StepResult> story = why.steps().stream()
                .map(step -> new StepResult(
                        step.atNanos(),
                        step.operation(),
                        "",
                        step.text(),
                        step.parties().ids()))
                .toList();
        return new Why(
                why.title().isEmpty() ? "Step by step" : why.title(),
                why.heading(),
                steps(Steps.among(story, judged), story, judged));
    }

    /**
     * The steps for the page. A script's step shows its result, so it moves to the end of its
     * operation, unless the next step is earlier.
     */
    private static List<Step> steps(List<StepResult> all, List<StepResult> story, Judged judged) {
        Deque<Step> steps = new ArrayDeque<>();
        for (StepResult result : all.reversed()) {
            long endNanos = result.operation() < 0
                            || result.result().isEmpty()
                            || story.contains(result)
                    ? result.atNanos()
                    : Math.min(
                            judged.history().operation(result.operation()).returnedNanos(),
                            judged.dossier().endNanos());
            boolean fits = steps.isEmpty() || endNanos <= steps.getFirst().atNanos();
            steps.addFirst(step(result, fits ? endNanos : result.atNanos()));
        }
        return List.copyOf(steps);
    }

    /** The story of a scenario, with a warning if it is about another run. */
    static String story(Scenario scenario) {
        String story = scenario.story().strip();
        boolean changed =
                scenario.told().changed().size() == scenario.variants().size()
                        || scenario.told().changed().contains("");
        return changed && !story.isEmpty() ? OUTDATED_PREFIX + story : story;
    }

    private static Step step(StepResult result, long atNanos) {
        return new Step(
                Step.time(atNanos, result.operation()),
                atNanos,
                result.operation(),
                new Caption(result.caption()),
                result.result(),
                Parties.of(result.parties()));
    }

    /** The story of a variant, with a warning if it may be false of this run. */
    static String story(Scenario scenario, Scenario.Variant variant) {
        String outdated = scenario.told().outdatedStories().get(variant.name());
        return outdated == null ? variant.story() : OUTDATED_PREFIX + outdated;
    }
}
