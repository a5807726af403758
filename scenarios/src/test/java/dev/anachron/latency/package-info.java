/** Latency, load and availability against formulas. */
@NullMarked
package dev.anachron.latency;

import org.jspecify.annotations.NullMarked;
