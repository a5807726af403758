/**
 * Judges histories whose answers do not tell which changes they saw. It chooses the serializations
 * that a model demands, and tries the shortcuts before the general search.
 */
@NullMarked
package dev.anachron.check.order.ambiguous;

import org.jspecify.annotations.NullMarked;
