package dev.anachron.explain;

/** The sentences for each {@link OutageClaim}. */
record OutageSentences(Notation say) {
    String of(OutageClaim claim) {
        throw new IllegalArgumentException(claim.toString());
    }
}
