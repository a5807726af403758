/** The operations of clients over time. */
@NullMarked
package dev.anachron.picture.view.chart.operations;

import org.jspecify.annotations.NullMarked;
