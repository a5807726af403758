/** The map of consistency models with the verdicts of a run. */
@NullMarked
package dev.anachron.picture.view.chart.map;

import org.jspecify.annotations.NullMarked;
