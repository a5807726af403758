/** Trade-offs between properties. */
@NullMarked
package dev.anachron.picture.chart.tradeoff;

import org.jspecify.annotations.NullMarked;
