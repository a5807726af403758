/** Searches for a scenario in which a cluster fails. */
@NullMarked
package dev.anachron.search.hunt;

import org.jspecify.annotations.NullMarked;
