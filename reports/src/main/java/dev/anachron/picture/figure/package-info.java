/** A chart as data, with axes and series, and its layout as a drawing. */
@NullMarked
package dev.anachron.picture.figure;

import org.jspecify.annotations.NullMarked;
