/** The staleness of reads. */
@NullMarked
package dev.anachron.picture.chart.staleness;

import org.jspecify.annotations.NullMarked;
