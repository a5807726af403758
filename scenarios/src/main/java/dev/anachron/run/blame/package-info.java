/** Finds the faults and messages that a violation needs, by repeating its run without them. */
@NullMarked
package dev.anachron.run.blame;

import org.jspecify.annotations.NullMarked;
