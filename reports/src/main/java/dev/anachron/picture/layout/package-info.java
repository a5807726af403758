/** Gives marks and texts their places, for all views. */
@NullMarked
package dev.anachron.picture.layout;

import org.jspecify.annotations.NullMarked;
