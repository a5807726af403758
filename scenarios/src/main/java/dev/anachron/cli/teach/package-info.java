/** The commands {@code grade} and {@code site}. */
@NullMarked
package dev.anachron.cli.teach;

import org.jspecify.annotations.NullMarked;
