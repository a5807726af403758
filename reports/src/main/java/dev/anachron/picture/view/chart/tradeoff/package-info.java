/** Trade-offs between properties. */
@NullMarked
package dev.anachron.picture.view.chart.tradeoff;

import org.jspecify.annotations.NullMarked;
