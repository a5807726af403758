package dev.anachron.explain;

import java.util.List;
import java.util.Optional;

/** Sums up a story about copies of a change. */
record CopySummary(Notation say) implements Summary {
    @Override
    public Optional<String> outcome(List<Claim> story) {
        return Optional.empty();
    }

    @Override
    public Optional<String> cause(List<Claim> story) {
        return Optional.empty();
    }
}
