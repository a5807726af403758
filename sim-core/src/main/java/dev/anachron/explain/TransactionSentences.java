package dev.anachron.explain;

/** The sentences for each {@link TransactionClaim}. */
record TransactionSentences(Notation say) {
    String of(TransactionClaim claim) {
        throw new IllegalArgumentException(claim.toString());
    }
}
