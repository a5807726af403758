/** The probability of a violation, moment by moment. */
@NullMarked
package dev.anachron.picture.view.chart.odds;

import org.jspecify.annotations.NullMarked;
