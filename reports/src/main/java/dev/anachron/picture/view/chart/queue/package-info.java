/** The chart of requests that wait for nodes. */
@NullMarked
package dev.anachron.picture.view.chart.queue;

import org.jspecify.annotations.NullMarked;
