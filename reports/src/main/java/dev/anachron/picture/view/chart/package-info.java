/** The catalogue of charts. */
@NullMarked
package dev.anachron.picture.view.chart;

import org.jspecify.annotations.NullMarked;
