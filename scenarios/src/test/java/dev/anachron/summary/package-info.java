/** Tests of what a run shows: its table, its answer and its main violation. */
@NullMarked
package dev.anachron.summary;

import org.jspecify.annotations.NullMarked;
