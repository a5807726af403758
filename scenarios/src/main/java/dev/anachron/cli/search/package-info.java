/** The commands that make many runs: sweep, merge, hunt, explore, shrink, blame and odds. */
@NullMarked
package dev.anachron.cli.search;

import org.jspecify.annotations.NullMarked;
