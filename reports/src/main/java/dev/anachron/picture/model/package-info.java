/**
 * A still picture as data: marks and texts at their places. Every view makes one, and every
 * renderer paints one.
 *
 * <p>Every picture is a {@code Drawing}. Timelines do not go through a chart's {@code Figure}: they
 * must know how much room a caption has, and a figure has no size yet. JFreeChart is kept, since
 * painting without it would save little time.
 */
@NullMarked
package dev.anachron.picture.model;

import org.jspecify.annotations.NullMarked;
