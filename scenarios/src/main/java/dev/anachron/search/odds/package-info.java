/** Finds the moment at which a violation was decided. */
@NullMarked
package dev.anachron.search.odds;

import org.jspecify.annotations.NullMarked;
