package dev.anachron.explain.text;

import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.GeneralsClaim;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.OralMessage;
import dev.anachron.spi.Fact;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Sums up a story about generals who decided wrongly. */
record GeneralsSummary(Notation say) implements Summary {
    @Override
    public Optional<String> outcome(List<Claim> claims) {
        Claims story = new Claims(claims);
        return story.first(GeneralsClaim.class)
                .flatMap(any -> story.first(Conclusion.Broken.class))
                .map(broken -> broken.facts().stream()
                        .map(new GeneralsSentences(say)::decision)
                        .collect(Collectors.joining(", but ")));
    }

    @Override
    public Optional<String> cause(List<Claim> claims) {
        Claims story = new Claims(claims);
        List<GeneralsClaim.Decided> decisions =
                story.all(GeneralsClaim.Decided.class).toList();
        List<NodeId> traitors = story.all(GeneralsClaim.Passed.class)
                .filter(one -> !one.isLoyal())
                .map(GeneralsClaim.Passed::general)
                .sorted()
                .toList();
        return decisions.stream().findFirst().map(first -> {
            String treason = traitors.isEmpty()
                    ? ""
                    : traitors.size() + " of the " + (voices(first) + 1) + " generals ("
                            + say.names(traitors) + ") altered or withheld orders, and ";
            return new FaultSummary(say)
                    .appendedTo(
                            treason
                                    + (first.deeper() && 3 * traitors.size() > voices(first)
                                            ? "oral messages work only if fewer than a third do so"
                                            : mistake(decisions)),
                            story);
        });
    }

    private String mistake(List<GeneralsClaim.Decided> decisions) {
        for (GeneralsClaim.Decided one : decisions) {
            Described own = ((Fact.Chosen) one.decision().fact()).value();
            String name = say.name(one.decision().node());
            if (one.late() > 0) {
                return new GeneralsSentences(say).late(one);
            } else if (one.deeper()) {
                return "the rounds of reports did not make up for the wrong or missing ones";
            } else if (majority(one).filter(plan -> !plan.equals(own)).isPresent()) {
                return name + " decided against the majority of its reports";
            }
        }
        return decisions.stream()
                .filter(one -> majority(one).isEmpty())
                .findFirst()
                .map(one -> say.name(one.decision().node())
                        + (obeyed(one) ? " obeyed the commander although it" : "")
                        + " had no majority for any order")
                .orElse(
                        decisions.size() > 1
                                ? "the lieutenants saw different majorities"
                                : "the wrong order had a majority");
    }

    private static boolean obeyed(GeneralsClaim.Decided decided) {
        Fact.Chosen chosen = (Fact.Chosen) decided.decision().fact();
        return chosen.command() != null
                && decided.reports().stream()
                        .map(report -> (OralMessage) report.message())
                        .anyMatch(order ->
                                order.path().size() == 1 && order.plan().equals(chosen.value()));
    }

    private static Optional<Described> majority(GeneralsClaim.Decided decided) {
        List<Described> plans = decided.reports().stream()
                .map(report -> GeneralsClaim.plan(report.message()))
                .toList();
        return plans.stream()
                .filter(plan -> 2 * plans.stream().filter(plan::equals).count() > voices(decided))
                .findFirst();
    }

    private static int voices(GeneralsClaim.Decided decided) {
        return decided.reports().size() + decided.silent().size();
    }
}
