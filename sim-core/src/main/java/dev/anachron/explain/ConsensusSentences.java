package dev.anachron.explain;

/** The sentences for each {@link ConsensusClaim}. */
record ConsensusSentences(Notation say) {
    String of(ConsensusClaim claim) {
        throw new IllegalArgumentException(claim.toString());
    }
}
