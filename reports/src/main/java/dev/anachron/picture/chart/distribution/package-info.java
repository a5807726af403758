/** Distributions of latencies, including rare ones. */
@NullMarked
package dev.anachron.picture.chart.distribution;

import org.jspecify.annotations.NullMarked;
