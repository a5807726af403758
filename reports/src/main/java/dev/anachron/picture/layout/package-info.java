/**
 * Gives marks and texts their places, for all views.
 *
 * <p>Pictures measure their labels with a built-in table of character widths, so all machines lay
 * them out alike.
 */
@NullMarked
package dev.anachron.picture.layout;

import org.jspecify.annotations.NullMarked;
