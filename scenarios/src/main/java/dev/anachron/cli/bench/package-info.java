/** The measurements of {@code anachron bench}. */
@NullMarked
package dev.anachron.cli.bench;

import org.jspecify.annotations.NullMarked;
