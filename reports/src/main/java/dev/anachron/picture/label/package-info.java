/** Places the texts of all still pictures, by their size. */
@NullMarked
package dev.anachron.picture.label;

import org.jspecify.annotations.NullMarked;
