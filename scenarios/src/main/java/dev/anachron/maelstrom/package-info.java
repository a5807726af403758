/** The scenario that does what Maelstrom does for a command line of its own. */
@NullMarked
package dev.anachron.maelstrom;

import org.jspecify.annotations.NullMarked;
