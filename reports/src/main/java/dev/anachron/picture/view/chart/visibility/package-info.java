/** The time until writes are visible. */
@NullMarked
package dev.anachron.picture.view.chart.visibility;

import org.jspecify.annotations.NullMarked;
