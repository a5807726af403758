/** The elections of Raft that a scenario stages: each attempt, its votes, and the winners. */
@NullMarked
package dev.anachron.report.election;

import org.jspecify.annotations.NullMarked;
