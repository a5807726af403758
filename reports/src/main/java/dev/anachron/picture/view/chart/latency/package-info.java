/**
 * Latencies over time.
 */
@NullMarked
package dev.anachron.picture.view.chart.latency;

import org.jspecify.annotations.NullMarked;
