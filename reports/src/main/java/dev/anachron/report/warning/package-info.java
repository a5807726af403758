/** The warnings that a reader needs before believing a result. {@link Warnings} collects them. */
@NullMarked
package dev.anachron.report.warning;

import org.jspecify.annotations.NullMarked;
