package dev.anachron.explain;

/** A claim about why clients had to wait, or leaders changed. */
public non-sealed interface OutageClaim extends Claim {}
