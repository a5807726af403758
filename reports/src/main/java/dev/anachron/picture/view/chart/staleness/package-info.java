/** The staleness of reads. */
@NullMarked
package dev.anachron.picture.view.chart.staleness;

import org.jspecify.annotations.NullMarked;
