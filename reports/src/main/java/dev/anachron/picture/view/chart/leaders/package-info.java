/** The times in which nodes believed that they led, with their terms. */
@NullMarked
package dev.anachron.picture.view.chart.leaders;

import org.jspecify.annotations.NullMarked;
