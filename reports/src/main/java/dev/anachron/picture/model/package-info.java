/** A still picture as data: marks and texts at their places. Every view makes one, and every renderer paints one. */
@NullMarked
package dev.anachron.picture.model;

import org.jspecify.annotations.NullMarked;
