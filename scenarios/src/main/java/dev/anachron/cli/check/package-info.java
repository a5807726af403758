/** The command {@code check}, and what it prints. */
@NullMarked
package dev.anachron.cli.check;

import org.jspecify.annotations.NullMarked;
