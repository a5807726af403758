/** Stories of locks, sessions and watches. */
@NullMarked
package dev.anachron.explain.coordination;

import org.jspecify.annotations.NullMarked;
