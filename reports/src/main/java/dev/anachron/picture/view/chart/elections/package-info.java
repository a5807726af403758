/** Elections, and the times without a leader. */
@NullMarked
package dev.anachron.picture.view.chart.elections;

import org.jspecify.annotations.NullMarked;
