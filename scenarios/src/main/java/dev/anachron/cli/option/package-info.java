/** The options that several commands share. */
@NullMarked
package dev.anachron.cli.option;

import org.jspecify.annotations.NullMarked;
