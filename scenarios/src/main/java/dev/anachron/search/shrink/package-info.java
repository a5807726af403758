/** Finds the smallest scenario that still breaks a promise. */
@NullMarked
package dev.anachron.search.shrink;

import org.jspecify.annotations.NullMarked;
