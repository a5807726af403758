package dev.anachron.audit;

import dev.anachron.explain.ConsensusClaim;

/** Compares each {@link ConsensusClaim} with the trace. */
record ConsensusAuditor(Auditor auditor) {
    boolean isTrue(ConsensusClaim claim) {
        throw new AssertionError("no check for " + claim.getClass());
    }
}
