/** Finds the wrong decisions in elections, logs and ballots. */
@NullMarked
package dev.anachron.explain.consensus;

import org.jspecify.annotations.NullMarked;
