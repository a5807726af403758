/** Errors of clocks, and leases that depend on them. */
@NullMarked
package dev.anachron.picture.view.chart.clock;

import org.jspecify.annotations.NullMarked;
