/** The cluster at the decisive moments. */
@NullMarked
package dev.anachron.picture.view.chart.cluster;

import org.jspecify.annotations.NullMarked;
