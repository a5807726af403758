/** Reads the sweep that a scenario describes: its seeds, and the values of its settings. */
@NullMarked
package dev.anachron.load.experiment;

import org.jspecify.annotations.NullMarked;
