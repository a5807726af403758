/** Chooses the story for a verdict. Begin at {@link Explanation}. */
@NullMarked
package dev.anachron.explain.story;

import org.jspecify.annotations.NullMarked;
