package dev.anachron.page;

import dev.anachron.page.VariantView.Caption;
import dev.anachron.page.VariantView.Parties;
import dev.anachron.page.VariantView.Step;
import dev.anachron.page.VariantView.Why;
import dev.anachron.report.Judged;
import dev.anachron.report.Steps;
import dev.anachron.report.Steps.StepResult;
import dev.anachron.scenario.Scenario;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Adds the notes of a scenario's author to the story of a variant. */
final class Captions {
    /** No program can tell whether a text still holds after a change, so these words leave it open. */
    private static final String ORIGINAL = "Written for the original run: ";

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

    /** A step of the script tells its result, so it moves to the end of its operation, unless the next step comes before that. */
    private static List<Step> steps(List<StepResult> all, List<StepResult> story, Judged judged) {
        Deque<Step> steps = new ArrayDeque<>();
        for (StepResult told : all.reversed()) {
            long endNanos = told.operation() < 0 || told.result().isEmpty() || story.contains(told)
                    ? told.atNanos()
                    : Math.min(
                            judged.history().operation(told.operation()).returnedNanos(),
                            judged.dossier().endNanos());
            boolean fits = steps.isEmpty() || endNanos <= steps.getFirst().atNanos();
            steps.addFirst(step(told, fits ? endNanos : told.atNanos()));
        }
        return List.copyOf(steps);
    }

    /** The story of a scenario, with a warning if it is about another run. */
    static String story(Scenario scenario) {
        String story = scenario.story().strip();
        boolean changed =
                scenario.told().changed().size() == scenario.variants().size()
                        || scenario.told().changed().contains("");
        return changed && !story.isEmpty() ? ORIGINAL + story : story;
    }

    private static Step step(StepResult told, long atNanos) {
        return new Step(
                Step.time(atNanos, told.operation()),
                atNanos,
                told.operation(),
                new Caption(told.caption()),
                told.result(),
                Parties.of(told.parties()));
    }

    /** The story of a variant, with a warning if it may be false of this run. */
    static String story(Scenario scenario, Scenario.Variant variant) {
        String outdated = scenario.told().outdatedStories().get(variant.name());
        return outdated == null ? variant.story() : ORIGINAL + outdated;
    }
}
