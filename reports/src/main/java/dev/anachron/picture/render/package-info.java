/** Paints drawings as SVG and PNG. */
@NullMarked
package dev.anachron.picture.render;

import org.jspecify.annotations.NullMarked;
