/** The availability of the store for clients, over time. */
@NullMarked
package dev.anachron.picture.view.chart.availability;

import org.jspecify.annotations.NullMarked;
