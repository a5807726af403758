/** The promise of a generator of ids. */
@NullMarked
package dev.anachron.check.ids;

import org.jspecify.annotations.NullMarked;
