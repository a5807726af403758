package dev.anachron.explain.text;

import dev.anachron.explain.Claim;

import java.util.List;
import java.util.Optional;

/** Sums up a story in two clauses, which say only what its claims say. Each is empty for a story about something else. */
interface Summary {
    /** What happened to whom: {@code bob read the old x=1, 300 ms after x=2 was acknowledged}. */
    Optional<String> outcome(List<Claim> story);

    /** What follows "because": {@code n1 was cut off, and still answered as leader after n2 was elected}. */
    Optional<String> cause(List<Claim> story);
}
