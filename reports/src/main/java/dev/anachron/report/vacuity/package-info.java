/** Tells which effects the faults of a run had, and whether the run tested its promises. */
@NullMarked
package dev.anachron.report.vacuity;

import org.jspecify.annotations.NullMarked;
