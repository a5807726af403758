package dev.anachron.search.explore;

import dev.anachron.trace.TraceEvent.Insight;

import java.util.List;

/** The facts that nodes note in one step. Equal sets are one object. */
record Notes(int number, List<Insight> events) {}
