/** The number of operations over time, by outcome. */
@NullMarked
package dev.anachron.picture.view.chart.throughput;

import org.jspecify.annotations.NullMarked;
