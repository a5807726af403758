package dev.anachron.audit;

import dev.anachron.explain.TransactionClaim;

/** Compares each {@link TransactionClaim} with the trace. */
record TransactionAuditor(Auditor auditor) {
    boolean isTrue(TransactionClaim claim) {
        throw new AssertionError("no check for " + claim.getClass());
    }
}
