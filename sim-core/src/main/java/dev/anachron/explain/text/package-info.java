/** Puts claims into words. Begin at {@link Narrator}. */
@NullMarked
package dev.anachron.explain.text;

import org.jspecify.annotations.NullMarked;
