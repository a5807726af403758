/** The answer of a search over many runs, and the reasons to doubt it. */
@NullMarked
package dev.anachron.report.search;

import org.jspecify.annotations.NullMarked;
