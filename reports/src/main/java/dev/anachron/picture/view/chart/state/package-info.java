/** The states of the nodes at the decisive moments. */
@NullMarked
package dev.anachron.picture.view.chart.state;

import org.jspecify.annotations.NullMarked;
