/** The charts of a sweep. */
@NullMarked
package dev.anachron.picture.view.sweep;

import org.jspecify.annotations.NullMarked;
