/** The general search for a {@link Serialization}, by backtracking, for objects of any type. */
@NullMarked
package dev.anachron.check.order.ambiguous.search;

import org.jspecify.annotations.NullMarked;
