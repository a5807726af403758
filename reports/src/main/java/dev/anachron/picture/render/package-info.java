/**
 * Figures as files. {@link dev.anachron.picture.render.Layout} decides the position of every element;
 * {@link dev.anachron.picture.render.Svg} and {@link dev.anachron.picture.render.Png} only paint the result, so
 * both show the same.
 */
@NullMarked
package dev.anachron.picture.render;

import org.jspecify.annotations.NullMarked;
