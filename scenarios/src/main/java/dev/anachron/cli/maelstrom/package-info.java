/** The command {@code maelstrom}, and what it prints. */
@NullMarked
package dev.anachron.cli.maelstrom;

import org.jspecify.annotations.NullMarked;
