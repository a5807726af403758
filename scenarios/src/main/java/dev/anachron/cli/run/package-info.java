/** The command {@code run}, and what it prints. */
@NullMarked
package dev.anachron.cli.run;

import org.jspecify.annotations.NullMarked;
