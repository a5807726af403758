/** The availability of the store for clients, over time. */
@NullMarked
package dev.anachron.picture.chart.availability;

import org.jspecify.annotations.NullMarked;
