package dev.anachron.audit;

import dev.anachron.explain.OutageClaim;

/** Compares each {@link OutageClaim} with the trace. */
record OutageAuditor(Auditor auditor) {
    boolean isTrue(OutageClaim claim) {
        throw new AssertionError("no check for " + claim.getClass());
    }
}
