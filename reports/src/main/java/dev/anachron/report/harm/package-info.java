/** Ranks what went wrong in a run, so that tables and answers name the gravest first. */
@NullMarked
package dev.anachron.report.harm;

import org.jspecify.annotations.NullMarked;
