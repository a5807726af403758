package dev.anachron.explain.text;

import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.Step;

import java.util.List;
import java.util.Optional;

/** Sums up a story about reads of a value that had been deleted. */
record EmptyReadSummary(Notation say) implements Summary {
    @Override
    public Optional<String> outcome(List<Claim> claims) {
        Claims story = new Claims(claims);
        return story.first(Conclusion.Empty.class)
                .map(empty -> say.name(empty.operation().client()) + " found no value of "
                        + empty.operation().command().key());
    }

    @Override
    public Optional<String> cause(List<Claim> claims) {
        Claims story = new Claims(claims);
        String late = story.first(Step.Belated.class)
                .map(belated -> " after " + say.own(belated.operation())
                        + " came late and replaced a newer write")
                .orElse("");
        return story.first(Conclusion.Empty.class)
                .map(empty -> new FaultSummary(say)
                        .appendedTo(
                                say.name(empty.deletion().client()) + " deleted it" + late, story));
    }
}
