package dev.anachron.explain;

/** A claim about the statements, locks and commits of transactions. */
public non-sealed interface TransactionClaim extends Claim {}
