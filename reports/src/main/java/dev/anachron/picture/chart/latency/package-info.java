/** Latencies over time. */
@NullMarked
package dev.anachron.picture.chart.latency;

import org.jspecify.annotations.NullMarked;
