/** Messages between nodes and clients. */
@NullMarked
package dev.anachron.picture.view.chart.messages;

import org.jspecify.annotations.NullMarked;
