/** Errors of clocks, and leases that depend on them. */
@NullMarked
package dev.anachron.picture.chart.clock;

import org.jspecify.annotations.NullMarked;
