/** Measures which share of mechanical mistakes in Raft, Paxos and ZAB a hunt finds. */
@NullMarked
package dev.anachron.bench.mutation;

import org.jspecify.annotations.NullMarked;
