/** The commands that repeat, compare, convert and test results. */
@NullMarked
package dev.anachron.cli.result;

import org.jspecify.annotations.NullMarked;
