/** The catalogue of charts. */
@NullMarked
package dev.anachron.picture.chart;

import org.jspecify.annotations.NullMarked;
