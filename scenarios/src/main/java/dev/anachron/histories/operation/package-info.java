/** Translates recorded operations on single objects into commands. */
@NullMarked
package dev.anachron.histories.operation;

import org.jspecify.annotations.NullMarked;
