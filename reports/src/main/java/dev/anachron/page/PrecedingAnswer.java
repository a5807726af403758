package dev.anachron.page;

import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.page.VariantView.Step;
import dev.anachron.page.VariantView.Why;
import dev.anachron.picture.view.timeline.CloseUp;
import dev.anachron.report.Judged;
import dev.anachron.report.violation.Focus;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/** Adds a first step to a story: the same client before the fault, when it got a correct answer. */
final class PrecedingAnswer {
    private PrecedingAnswer() {}

    /** The story with such a step, if there was a correct answer before. */
    static Why with(Judged judged, Focus focus, Why why) {
        Operation wrong = focus.wrong();
        if (wrong == null || why.steps().isEmpty()) {
            return why;
        }
        Run run = judged.run();
        long begins = why.steps().getFirst().atNanos();
        SortedSet<Integer> marked = CloseUp.highlights(judged.dossier(), focus).marked();
        return run.history().operations().stream()
                .filter(operation -> operation.ok() && operation.returnedNanos() < begins)
                .filter(operation ->
                        operation.client().owner().equals(wrong.client().owner()))
                .filter(operation -> operation.isRead() == wrong.isRead()
                        && !operation.command().locks())
                .filter(operation ->
                        operation.command().key().equals(wrong.command().key()))
                .filter(operation -> !marked.contains(operation.id()))
                .reduce((earlier, later) -> later)
                .filter(operation -> !(operation.isRead() && Value.isEmpty(operation.value())))
                .map(operation -> {
                    List<Step> steps = new ArrayList<>(List.of(step(operation)));
                    steps.addAll(why.steps());
                    return new Why(why.title(), why.heading(), List.copyOf(steps));
                })
                .orElse(why);
    }

    private static Step step(Operation operation) {
        String node = operation.servedBy() == null ? "" : " from " + operation.servedBy();

        String text = "All is well: " + operation.client().owner() + " got an answer" + node
                + " after "
                + SimTime.length(operation.latencyNanos())
                + (operation.isRead() ? ", with the value " + Value.brief(operation.value()) : "")
                + ".";
        return Step.of(operation.returnedNanos(), operation.id(), text, List.of());
    }
}
