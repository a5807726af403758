package dev.anachron.explain.text;

import dev.anachron.base.NodeId;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.GeneralsClaim;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Sums up a story about generals who decided wrongly. */
record GeneralsSummary(Notation say) implements Summary {
    @Override
    public Optional<String> outcome(List<Claim> claims) {
        Claims story = new Claims(claims);
        return story.first(GeneralsClaim.class)
                .flatMap(any -> story.first(Conclusion.Broken.class)
                        .map(Conclusion.Broken::facts)
                        .or(() -> story.first(ConsensusClaim.Disagreed.class)
                                .map(two -> List.of(two.first(), two.second()))))
                .map(decisions -> decisions.stream()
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
                    : traitors.size() + " of the " + (first.voices() + 1) + " generals ("
                            + say.names(traitors) + ") altered or withheld orders, and ";
            return new FaultSummary(say)
                    .appendedTo(
                            treason
                                    + (first.deeper() && 3 * traitors.size() > first.voices()
                                            ? "oral messages work only if fewer than a third do so"
                                            : mistake(decisions)),
                            story);
        });
    }

    private String mistake(List<GeneralsClaim.Decided> decisions) {
        GeneralsSentences words = new GeneralsSentences(say);
        return decisions.stream()
                .filter(one -> one.late() > 0)
                .findFirst()
                .map(words::late)
                .or(
                        () -> decisions.stream()
                                .filter(GeneralsClaim.Decided::deeper)
                                .findFirst()
                                .map(
                                        one ->
                                                "the rounds of reports did not make up for the wrong or missing ones"))
                .or(() -> decisions.stream()
                        .sorted(Comparator.comparing(one -> !one.obeyed()))
                        .flatMap(one -> words.rule(one).stream())
                        .findFirst())
                .orElse(
                        decisions.size() > 1
                                ? "the lieutenants saw different majorities"
                                : "the wrong order had a majority");
    }
}
