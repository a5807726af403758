package dev.anachron.explain;

/** A claim about how nodes elected, proposed, accepted and committed. */
public non-sealed interface ConsensusClaim extends Claim {}
