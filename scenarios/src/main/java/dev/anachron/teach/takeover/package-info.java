/** A reader takes over a run: the actions that are possible at a moment, the verdicts until then, and "Break it" exercises. */
@NullMarked
package dev.anachron.teach.takeover;

import org.jspecify.annotations.NullMarked;
