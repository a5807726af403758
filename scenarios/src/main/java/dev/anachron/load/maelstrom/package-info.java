/** The scenario that does what Maelstrom does for a command line of its own. */
@NullMarked
package dev.anachron.load.maelstrom;

import org.jspecify.annotations.NullMarked;
